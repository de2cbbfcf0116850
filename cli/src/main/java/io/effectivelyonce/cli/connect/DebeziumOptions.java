package io.effectivelyonce.cli.connect;

import io.effectivelyonce.core.config.RawOptions;
import java.util.Locale;
import java.util.Map;

/**
 * Reads a Debezium connector's options and supplies their defaults, because Debezium's own option definitions aren't
 * available to the CLI.
 */
public record DebeziumOptions(Map<String, String> options) {
    /** Returns the mode in lower case. The default and {@code resume_at_slot} take the snapshots of {@code initial}. */
    public String snapshotMode() {
        String mode = RawOptions.text(options, "snapshot.mode").toLowerCase(Locale.ROOT);
        return mode.isEmpty() || resumesAtSlot() ? "initial" : mode;
    }

    /** Returns whether the connector uses the mode of debezium-resume. Its name alone has no effect. */
    public boolean resumesAtSlot() {
        return RawOptions.text(options, "snapshot.mode").equalsIgnoreCase("custom")
                && RawOptions.text(options, "snapshot.mode.custom.name").equalsIgnoreCase("resume_at_slot");
    }

    public String slot() {
        return options.getOrDefault("slot.name", "debezium");
    }

    public String heartbeatTopic() {
        String prefix = options.getOrDefault("topic.heartbeat.prefix", "__debezium-heartbeat");
        return options.getOrDefault("topic.heartbeat.name", prefix + "." + RawOptions.text(options, "topic.prefix"));
    }
}
