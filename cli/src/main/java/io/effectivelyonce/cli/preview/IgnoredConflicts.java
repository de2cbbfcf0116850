package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.core.config.ValidationResult;
import java.util.Map;
import java.util.stream.Collectors;

/** The upgrade check for a JDBC statement that inserts the event ID and ignores conflicts. */
final class IgnoredConflicts {
    static final ChangedDefault CHANGE = new ChangedDefault(
            connector -> !optionsToAdd(connector).isEmpty(),
            "a statement that inserts :event.id and ignores conflicts requires the rows option, because it can lose a"
                    + " row silently. Preferably remove the conflict clause; rows=any keeps the current behaviour",
            IgnoredConflicts::optionsToAdd);

    private IgnoredConflicts() {}

    /** Only the sink parses SQL, so its validation identifies the statements. */
    private static Map<String, String> optionsToAdd(Settings connector) {
        ConnectorKind kind = connector.connector().kind();
        if (kind != ConnectorKind.JDBC_SINK) {
            return Map.of();
        }
        ValidationResult result = kind.sink().orElseThrow().options().checkInWorker(connector.comparable());
        return result.refusedKeys().stream()
                .filter(key -> key.endsWith(".rows"))
                .filter(key -> result.problemsOf(key).stream().anyMatch(text -> text.contains("ignores conflicts")))
                .collect(Collectors.toMap(key -> key, key -> "any"));
    }
}
