package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.core.config.RawOptions;
import java.util.Map;

/**
 * Reports a sink whose {@code when.in} omits types that {@code delete.when.in} lists. Those events now pass the filter
 * anyway, and delete their rows or documents.
 */
final class FilteredDeletes {
    static final ChangedDefault CHANGE = new ChangedDefault(
            FilteredDeletes::affects,
            "if when.from selects a type that delete.when.in lists, when.in no longer filters the event out, so it"
                    + " deletes its row or document."
                    + " To keep the data, remove the types from delete.when.in",
            connector -> Map.of());

    private FilteredDeletes() {}

    private static boolean affects(Settings connector) {
        return connector.has("when.in")
                && !RawOptions.split(connector.comparable("when.in"))
                        .containsAll(RawOptions.split(connector.comparable("delete.when.in")));
    }
}
