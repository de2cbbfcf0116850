package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What an outbox router makes of a row, as far as finding it again needs: its id, its topic and about when it was written. */
final class OutboxEvents {
    /** When it was written, and the latest of that, its due time and its mark. Each is empty if neither a column nor the id tells. */
    record OutboxEvent(String id, String topic, Optional<Instant> time, Optional<Instant> latest) {
        /** A row that doesn't tell when it was written is in every range. */
        boolean isBefore(Instant since) {
            return time.isPresent() && latest.orElseThrow().isBefore(since);
        }
    }

    private static final Pattern UUID_V7 = Pattern.compile("(\\p{XDigit}{8})-(\\p{XDigit}{4})-7.{21}");
    private static final Pattern CREATION = Pattern.compile("(?i)(creat|occur|insert).*|timestamp");
    private static final int UUID_DIGITS = 32;

    private final Map<String, String> options;
    private final SqlTable.Column id;
    private final Optional<SqlTable.Column> route;
    private final Optional<SqlTable.Column> time;
    private final List<SqlTable.Column> laterTimes;
    private final Pattern routeRegex;

    /** {@code laterTimes} names the columns that may say when a row was due or published. */
    OutboxEvents(Map<String, String> options, SqlTable table, List<String> laterTimes) {
        this.options = options;
        this.id = table.column(options.getOrDefault("table.field.event.id", "id"))
                .orElseThrow(() -> new CommandException(table + " lacks the column of table.field.event.id"));
        this.route = table.column(options.getOrDefault("route.by.field", "aggregatetype"));
        this.time = Stream.concat(
                        table.column(options.getOrDefault("table.field.event.timestamp", "")).stream(),
                        table.columns().stream()
                                .filter(column ->
                                        CREATION.matcher(column.name()).matches()))
                .filter(column -> column.kind() == ValueKind.TIMESTAMP)
                .findFirst();
        this.laterTimes = laterTimes.stream()
                .flatMap(name -> table.column(name).stream())
                .filter(column -> column.kind() == ValueKind.TIMESTAMP)
                .toList();
        this.routeRegex = Pattern.compile(options.getOrDefault("route.topic.regex", "(?<routedByValue>.*)"));
    }

    List<SqlTable.Column> columns() {
        return Stream.concat(Stream.of(Optional.of(id), route, time).flatMap(Optional::stream), laterTimes.stream())
                .distinct()
                .toList();
    }

    Optional<String> quarantine() {
        return Optional.ofNullable(options.get("quarantine.topic")).filter(topic -> !topic.isBlank());
    }

    OutboxEvent of(SqlTable.TableRow row) {
        String text =
                Optional.ofNullable(row.values().get(id.name())).map(this::id).orElse("");
        Matcher routed = routeRegex.matcher(
                route.map(column -> row.values().get(column.name())).orElse(""));
        String topic = routed.matches()
                ? routed.replaceFirst(options.getOrDefault("route.topic.replacement", "outbox.event.${routedByValue}"))
                : route.map(column -> row.values().get(column.name())).orElse("");
        Optional<Instant> written = time.flatMap(column -> instant(row, column)).or(() -> timeIn(text));
        Stream<Instant> later = laterTimes.stream().flatMap(column -> instant(row, column).stream());
        return new OutboxEvent(
                text,
                topic.intern(),
                written,
                Stream.concat(written.stream(), later).max(Instant::compareTo));
    }

    private static Optional<Instant> instant(SqlTable.TableRow row, SqlTable.Column column) {
        return Optional.ofNullable(row.values().get(column.name()))
                .flatMap(ValueKind.TIMESTAMP::canonical)
                .map(Instant::parse);
    }

    private String id(String stored) {
        if (id.kind() != ValueKind.BYTES) {
            return stored;
        }
        if (stored.length() != UUID_DIGITS || !"text".equals(options.get("binary.id.handling.mode"))) {
            throw new CommandException(
                    "its ids are bytes, which can be found only as UUIDs with binary.id.handling.mode=text");
        }
        return stored.toLowerCase(Locale.ROOT).replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
    }

    /** A random id can look like one with a time. */
    private static Optional<Instant> timeIn(String id) {
        return Optional.of(UUID_V7.matcher(id))
                .filter(Matcher::matches)
                .map(parts -> Instant.ofEpochMilli(Long.parseLong(parts.group(1) + parts.group(2), 16)))
                .filter(time -> time.isAfter(Instant.parse("2020-01-01T00:00:00Z")));
    }

    /** The id of the row that a record was made of, also in the quarantine. JsonConverter writes headers in quotes. */
    static Optional<String> idOf(ConsumerRecord<byte[], byte[]> record) {
        return Optional.ofNullable(record.headers().lastHeader("outbox.fault.event.id"))
                .or(() -> Optional.ofNullable(record.headers().lastHeader("id")))
                .map(header -> Texts.of(header.value()))
                .map(text -> text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
                        ? text.substring(1, text.length() - 1)
                        : text);
    }
}
