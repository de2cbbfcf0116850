package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import java.util.Map;

/**
 * Requires a sink's configuration to state whether it reads records from aborted transactions. A worker delivers those
 * records by default, and a sink can see neither the worker's setting nor whether a record was aborted.
 */
public final class IsolationLevel {
    public static final String OPTION = "consumer.override.isolation.level";
    public static final String READ_COMMITTED = "read_committed";

    private IsolationLevel() {}

    public static void check(Map<String, String> props, OptionRules rules) {
        if (RawOptions.text(props, OPTION).isEmpty() && !Risk.WORKER_ISOLATION_LEVEL.isAcceptedIn(props)) {
            rules.report(
                    OPTION,
                    OPTION + " is required, because by default Connect gives a sink the records of aborted Kafka"
                            + " transactions; set " + OPTION + "=" + READ_COMMITTED + ". If the worker forbids that"
                            + " option and has consumer.isolation.level=" + READ_COMMITTED + ", "
                            + Risk.WORKER_ISOLATION_LEVEL.howToAccept() + " instead");
        }
    }
}
