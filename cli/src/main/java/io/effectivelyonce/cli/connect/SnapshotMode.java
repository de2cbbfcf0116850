package io.effectivelyonce.cli.connect;

import io.effectivelyonce.core.config.RawOptions;
import java.util.Locale;
import java.util.Map;

/** Reads the snapshot mode from the options of a Debezium connector. */
public final class SnapshotMode {
    private SnapshotMode() {}

    /** Returns the mode in lower case. The default and {@code resume_at_slot} take the snapshots of {@code initial}. */
    public static String of(Map<String, String> options) {
        String mode = RawOptions.text(options, "snapshot.mode").toLowerCase(Locale.ROOT);
        return mode.isEmpty() || resumesAtSlot(options) ? "initial" : mode;
    }

    /** Returns whether the connector uses the mode of debezium-resume. Its name alone has no effect. */
    public static boolean resumesAtSlot(Map<String, String> options) {
        return RawOptions.text(options, "snapshot.mode").equalsIgnoreCase("custom")
                && RawOptions.text(options, "snapshot.mode.custom.name").equalsIgnoreCase("resume_at_slot");
    }
}
