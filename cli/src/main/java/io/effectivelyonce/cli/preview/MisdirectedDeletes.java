package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.core.config.Risk;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reports a sink whose task may fail at its next delete. It suggests no option, because the previous release rejects
 * this risk in {@code accept.risks}.
 */
final class MisdirectedDeletes {
    static final ChangedDefault CHANGE = new ChangedDefault(
            MisdirectedDeletes::affects,
            "a task fails at a Debezium delete from which it would read a column outside the record key, and at a"
                    + " delete whose timestamp chooses its table, index or URL. If the source logs whole deleted rows, add"
                    + " misdirected-deletes to accept.risks as soon as the last worker is upgraded",
            connector -> Map.of());

    /** Matches an option, as name=value, that shows that a sink receives the columns of Debezium's deletes. */
    private static final Pattern DELETED_COLUMNS =
            Pattern.compile("handling\\.mode=\\s*rewrite|__deleted|value\\.before|\\$\\{\\s*before\\b");

    private static final Pattern TIMESTAMP_IN_TARGET =
            Pattern.compile("TimestampRouter|^(index\\.name\\.format|http\\.api\\.url)=.*\\$\\{timestamp");

    private MisdirectedDeletes() {}

    private static boolean affects(Settings connector) {
        if (connector.connector().kind().sink().isEmpty()) {
            return false;
        }
        Map<String, String> options = connector.comparable();
        return !Risk.MISDIRECTED_DELETES.isAcceptedIn(options)
                && (has(options, DELETED_COLUMNS) || (has(options, TIMESTAMP_IN_TARGET) && deletes(connector)));
    }

    private static boolean deletes(Settings connector) {
        return connector.traits().deletes() || connector.is("behavior.on.null.values", "delete");
    }

    private static boolean has(Map<String, String> options, Pattern pattern) {
        return options.entrySet().stream()
                .anyMatch(option -> pattern.matcher(option.getKey() + "=" + option.getValue())
                        .find());
    }
}
