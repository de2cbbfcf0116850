package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.verify.SqlTable.Column;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the rows of a period from an outbox, as far as finding them in Kafka needs: the id, the topic and the time of each. */
final class OutboxRows {
    /** @param time when it was marked or written; empty if neither a column nor the id tells */
    record OutboxEvent(String id, String topic, Optional<Instant> time) {}

    /** A table with fewer rows is searched without an index. */
    private static final int SMALL = 100_000;

    private static final int PAGE = 20_000;
    private static final Instant FIRST_UUID = Instant.parse("2020-01-01T00:00:00Z");
    private static final long UUID_EPOCH_MS =
            Instant.parse("1582-10-15T00:00:00Z").toEpochMilli();
    private static final Pattern UUID_WITH_TIME =
            Pattern.compile("\\p{XDigit}{8}-\\p{XDigit}{4}-[17]\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");
    private static final Pattern CREATION = Pattern.compile("(?i)(creat|occur|insert).*|timestamp");

    final SqlTable table;
    /** The column by which the server chooses the rows of the period; empty if all rows must be read. */
    final Optional<Column> chooser;

    private final Map<String, String> options;
    private final Column id;
    private final Optional<Column> route;
    private final Optional<Column> time;
    private final Pattern routeRegex;
    private boolean passedOlderRow;

    /** @param mark the column in which outbox-source notes when it published a row */
    OutboxRows(Map<String, String> options, SqlTable table, Optional<String> mark) {
        this.table = table;
        this.options = options;
        this.id = table.column(options.getOrDefault("table.field.event.id", "id"))
                .orElseThrow(() -> new CommandException(table + " lacks the column of table.field.event.id"));
        this.route = table.column(options.getOrDefault("route.by.field", "aggregatetype"));
        this.routeRegex = Pattern.compile(options.getOrDefault("route.topic.regex", "(?<routedByValue>.*)"));
        List<Column> times = Stream.concat(
                        Stream.concat(mark.stream(), Stream.ofNullable(options.get("table.field.event.timestamp")))
                                .flatMap(name -> table.column(name).stream()),
                        table.columns().stream()
                                .filter(column ->
                                        CREATION.matcher(column.name()).matches()))
                .filter(column -> column.kind() == ValueKind.TIMESTAMP)
                .toList();
        List<Column> indexed = table.indexed();
        boolean small = table.size() < SMALL;
        this.chooser = times.stream()
                .filter(column -> small || indexed.contains(column))
                .findFirst()
                .or(() -> Optional.of(id).filter(column -> indexed.contains(id) && idsRiseWithTime()))
                .or(() -> times.stream().findFirst());
        this.time = chooser.filter(times::contains);
    }

    /** Whether all ids lie where UUIDs of version 7 do. Random ones would lie outside. */
    private boolean idsRiseWithTime() {
        return (id.kind() == ValueKind.UUID || id.kind() == ValueKind.BYTES)
                && !table.has(id, "<", firstId(FIRST_UUID))
                && !table.has(id, ">", firstId(Instant.now().plus(Duration.ofDays(1))));
    }

    private String firstId(Instant time) {
        return stored(new UUID(Math.max(0, time.toEpochMilli()) << 16, 0).toString());
    }

    private String stored(String eventId) {
        return id.kind() == ValueKind.BYTES ? eventId.replace("-", "") : eventId;
    }

    /** How far a row's time may be from the truth. A column without a time zone may hold any zone's local time. */
    Duration tolerance() {
        boolean local = time.filter(column -> column.type().matches("timestamp|date|DATE(TIME)?"))
                .isPresent();
        return local ? Duration.ofHours(14) : Duration.ZERO;
    }

    private String bound(Instant since) {
        return time.isPresent()
                ? since.minus(tolerance()).truncatedTo(ChronoUnit.MICROS).toString()
                : firstId(since);
    }

    /** To be asked after the period was read. */
    boolean hasRowBefore(Instant since) {
        return chooser.map(column -> table.has(column, "<", bound(since))).orElse(passedOlderRow);
    }

    /** Passes on the rows of the period, in pages. A row that doesn't tell its time is in every period. */
    void read(Instant since, Consumer<List<OutboxEvent>> action) {
        List<Column> primaryKey = table.primaryKey();
        List<Column> key = Stream.concat(chooser.stream(), primaryKey.isEmpty() ? Stream.of(id) : primaryKey.stream())
                .distinct()
                .toList();
        table.pages(key, columns(), chooser.map(column -> bound(since)), PAGE, page -> {
            List<OutboxEvent> events = page.stream()
                    .map(this::event)
                    .filter(event -> chooser.isPresent()
                            || event.time().filter(since::isAfter).isEmpty())
                    .toList();
            passedOlderRow |= events.size() < page.size();
            action.accept(events);
        });
    }

    /** The rows that have these event ids. */
    List<OutboxEvent> find(Collection<String> ids) {
        return table
                .find(
                        List.of(id),
                        columns(),
                        ids.stream().map(each -> List.of(stored(each))).toList())
                .values()
                .stream()
                .map(this::event)
                .toList();
    }

    boolean canFindQuickly() {
        return table.indexed().contains(id) || table.size() < SMALL;
    }

    private List<Column> columns() {
        return Stream.of(Optional.of(id), route, time).flatMap(Optional::stream).toList();
    }

    private OutboxEvent event(SqlTable.TableRow row) {
        String text = Optional.ofNullable(row.values().get(id.name()))
                .map(this::eventId)
                .orElse("");
        String routedBy = route.map(column -> row.values().get(column.name())).orElse("");
        Matcher routed = routeRegex.matcher(routedBy);
        String topic = routed.matches()
                ? routed.replaceFirst(options.getOrDefault("route.topic.replacement", "outbox.event.${routedByValue}"))
                : routedBy;
        return new OutboxEvent(
                text,
                topic.intern(),
                time.map(column -> row.values().get(column.name()))
                        .flatMap(ValueKind::instant)
                        .or(() -> timeIn(text)));
    }

    private String eventId(String stored) {
        if (id.kind() != ValueKind.BYTES) {
            return EventSearch.canonical(stored);
        }
        if (stored.length() != 32 || !"text".equals(options.get("binary.id.handling.mode"))) {
            throw new CommandException(
                    "its ids are bytes, which can be found only as UUIDs with binary.id.handling.mode=text");
        }
        return stored.toLowerCase(Locale.ROOT).replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
    }

    /** The time in a UUID of version 7, or of version 1 as MySQL makes them. A hash can look like such a UUID, but seldom with a recent time. */
    private static Optional<Instant> timeIn(String id) {
        return Optional.of(id)
                .filter(UUID_WITH_TIME.asMatchPredicate())
                .map(UUID::fromString)
                .map(uuid -> uuid.version() == 1
                        ? UUID_EPOCH_MS + uuid.timestamp() / 10_000
                        : uuid.getMostSignificantBits() >>> 16)
                .map(Instant::ofEpochMilli)
                .filter(FIRST_UUID::isBefore);
    }
}
