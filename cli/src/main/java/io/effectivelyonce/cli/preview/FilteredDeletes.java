package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.core.config.RawOptions;
import java.util.Map;

/** Reports a sink whose {@code when.in} lacks types of {@code delete.when.in}, which the filter passes anyway. */
final class FilteredDeletes {
    static final ChangedDefault CHANGE = new ChangedDefault(
            FilteredDeletes::affects,
            "when.in no longer filters out the types in delete.when.in, so these events delete their rows or documents."
                    + " To keep the data, remove the types from delete.when.in",
            connector -> Map.of());

    private FilteredDeletes() {}

    private static boolean affects(Settings connector) {
        return connector.has("when.in")
                && (!connector.has("delete.when.from")
                        || connector.comparable("delete.when.from").equals(connector.writtenOrDefault("when.from")))
                && !RawOptions.split(connector.comparable("when.in"))
                        .containsAll(RawOptions.split(connector.comparable("delete.when.in")));
    }
}
