package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells a sink that needs every event from one that only overwrites or deletes a row, a document or a resource. The
 * options don't show whether a field that identifies the row equals the record's key, so that is taken for granted.
 */
final class EventCoverage {
    /** Matches the selectors of which one differs for each event of a key. */
    private static final String OF_ONE_EVENT = "(.*,)?\\s*(offset|timestamp|header\\.id)\\s*(,.*)?";

    private static final String NEW_VALUE =
            "(?:(?:excluded|new)\\.[\\w\"`]+|values ?\\([\\w\"`]+\\)|:[\\w.]+|'[^']*'|\\d+|true|false|null"
                    + "|now\\(\\)|current_timestamp)(?:::\\w+)?";
    private static final String ASSIGNMENT = "[\\w\"`]+ ?= ?" + NEW_VALUE;

    /** Matches a delete, and an upsert or update whose new values don't depend on the row. */
    private static final Pattern OVERWRITES = Pattern.compile(
            "delete from .*|(?:insert .* (?:do update set|on duplicate key update)|update \\S+ set) " + ASSIGNMENT
                    + "(?: ?, ?" + ASSIGNMENT + ")*+(?: where .*| ?;)?",
            Pattern.CASE_INSENSITIVE);

    private EventCoverage() {}

    static boolean needsEveryEvent(Settings sink) {
        return switch (sink.connector().kind()) {
            case JDBC_SINK -> sink.has("statements") ? !onlyOverwrites(sink) : addsRows(sink);
            case ELASTICSEARCH_SINK ->
                sink.is("write.method", "create")
                        || sink.is("index.write.method", "create")
                        || sink.is("key.ignore", "true")
                        || sink.is("document.id.from", OF_ONE_EVENT);
            case HTTP_SINK -> !sink.is("request.method", "PUT|DELETE");
            default -> true;
        };
    }

    private static boolean addsRows(Settings sink) {
        return sink.is("insert.mode", "insert")
                || sink.is("pk.mode", "kafka")
                || (sink.is("pk.mode", "record_header") && sink.is("pk.fields", "id"));
    }

    private static boolean onlyOverwrites(Settings sink) {
        List<String> names = RawOptions.list(Map.of("statements", sink.value("statements")), "statements");
        return names.stream()
                .map(name -> sink.value("statements." + name + ".sql").replaceAll("\\s+", " "))
                .allMatch(sql -> OVERWRITES.matcher(sql).matches() && !sql.contains(":event.id"));
    }
}
