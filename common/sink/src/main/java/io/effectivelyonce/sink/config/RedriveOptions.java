package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.OptionGroup;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Defines the option that makes a sink redrive records from a dead letter queue. */
public final class RedriveOptions {
    public static final String REDRIVE = "redrive.dead.letters";

    private RedriveOptions() {}

    public static void define(OptionGroup group) {
        group.flag(
                REDRIVE,
                Importance.LOW,
                "Whether the connector's topics are DLQs to redrive. Each dead letter is then processed with its"
                        + " original topic, partition and offset.");
    }

    /** Returns whether a task's configuration enables the option. */
    public static boolean isEnabled(Map<String, String> config) {
        return "true".equalsIgnoreCase(config.getOrDefault(REDRIVE, "false").trim());
    }
}
