package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.verify.SqlTable.Column;
import io.effectivelyonce.sink.event.UuidParser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the rows of a period from an outbox table. It reads only what a search in Kafka needs: each row's event ID,
 * topic and time.
 */
final class OutboxReader {
    /**
     * @param id the event ID, in lower case if it is a UUID
     * @param storedId the event ID as the table spells it
     * @param time the time at which the row was set as published or was written; empty if neither a column nor the ID
     *     has a time
     */
    record OutboxEvent(String id, String storedId, String topic, Optional<Instant> time) {}

    /** A table with fewer rows than this may be searched without an index. */
    private static final int SMALL_TABLE_ROWS = 100_000;

    private static final int PAGE = 20_000;
    /** A UUID whose time is before this is taken for one without a time. */
    private static final Instant EARLIEST_UUID_TIME = Instant.parse("2020-01-01T00:00:00Z");

    private static final Instant VERSION_1_EPOCH = Instant.parse("1582-10-15T00:00:00Z");
    /** Matches the names of columns that usually hold the time at which a row was written. */
    private static final Pattern CREATION = Pattern.compile("(?i)(creat|occur|insert).*|timestamp");

    final SqlTable table;
    /**
     * The column by which the query selects the period, which is a timestamp or a time-ordered ID; empty if all rows
     * must be read.
     */
    final Optional<Column> periodColumn;

    /** The options of the outbox router, without their prefix. */
    private final Map<String, String> router;

    private final Column id;
    private final Optional<Column> route;
    /** The period's column if that is a timestamp; empty if it is the ID, or if there is none. */
    private final Optional<Column> time;

    private final List<Column> columns;
    private final Pattern routeRegex;
    private final boolean isLookupCheap;
    /** True if {@link #read} has met a row from before the period. It is only set without a period column. */
    private boolean skippedOlderRow;

    /** @param publishedColumn the column in which the polling source stores the time at which it published a row */
    OutboxReader(Map<String, String> router, SqlTable table, Optional<String> publishedColumn) {
        this.table = table;
        this.router = router;
        this.id = table.column(router.getOrDefault("table.field.event.id", "id"))
                .orElseThrow(() -> new CommandException(table + " lacks the column of table.field.event.id"));
        this.route = routeColumn(router, table);
        this.routeRegex = Pattern.compile(router.getOrDefault("route.topic.regex", "(?<routedByValue>.*)"));
        List<Column> times = new ArrayList<>();
        publishedColumn.flatMap(table::column).ifPresent(times::add);
        table.column(router.get("table.field.event.timestamp")).ifPresent(times::add);
        table.columns().stream()
                .filter(each -> CREATION.matcher(each.name()).matches())
                .forEach(times::add);
        times.removeIf(column -> column.kind() != ValueKind.TIMESTAMP);
        List<Column> indexed = table.indexedColumns();
        boolean small = table.estimatedRows() < SMALL_TABLE_ROWS;
        this.isLookupCheap = small || indexed.contains(id);
        // The first choice is a time that needs no scan, the second a time-ordered ID, and the last any time.
        this.periodColumn = times.stream()
                .filter(column -> small || indexed.contains(column))
                .findFirst()
                .or(() -> Optional.of(id).filter(column -> indexed.contains(id) && idsRiseWithTime()))
                .or(() -> times.stream().findFirst());
        this.time = periodColumn.filter(times::contains);
        this.columns = Stream.of(Optional.of(id), route, time)
                .flatMap(Optional::stream)
                .toList();
    }

    static Optional<Column> routeColumn(Map<String, String> router, SqlTable table) {
        return table.column(router.getOrDefault("route.by.field", "aggregatetype"));
    }

    /**
     * Returns whether all IDs lie in the range that recent UUIDs of version 7 have. Random UUIDs would lie outside it.
     */
    private boolean idsRiseWithTime() {
        return (id.kind() == ValueKind.UUID || id.kind() == ValueKind.BYTES)
                && !table.hasRow(id, "<", firstIdAt(EARLIEST_UUID_TIME))
                && !table.hasRow(id, ">", firstIdAt(Instant.now().plus(Duration.ofDays(1))));
    }

    /** Returns the lowest UUID of version 7 for this time. Its first 48 bits are the milliseconds. */
    private String firstIdAt(Instant time) {
        return stored(new UUID(Math.max(0, time.toEpochMilli()) << 16, 0).toString());
    }

    private String stored(String eventId) {
        return id.kind() == ValueKind.BYTES ? eventId.replace("-", "") : eventId;
    }

    /**
     * Returns how far a row's time may be from the true time. A column without a time zone may hold the local time of
     * any zone.
     */
    Duration timeTolerance() {
        boolean local = time.isPresent() && time.get().type().matches("timestamp|date|DATE(TIME)?");
        return local ? Duration.ofHours(14) : Duration.ZERO;
    }

    private String lowerBound(Instant since) {
        return time.isPresent()
                ? since.minus(timeTolerance()).truncatedTo(ChronoUnit.MICROS).toString()
                : firstIdAt(since);
    }

    /** Returns whether the table has a row from before the period. Must be called after {@link #read}. */
    boolean hasRowBefore(Instant since) {
        return periodColumn.isPresent() ? table.hasRow(periodColumn.get(), "<", lowerBound(since)) : skippedOlderRow;
    }

    /** Passes the rows of the period to the action, in pages. A row whose time is unknown belongs to every period. */
    void read(Instant since, Consumer<List<OutboxEvent>> action) {
        List<Column> primaryKey = table.primaryKey();
        List<Column> order = Stream.concat(
                        periodColumn.stream(), primaryKey.isEmpty() ? Stream.of(id) : primaryKey.stream())
                .distinct()
                .toList();
        table.forEachPage(order, columns, periodColumn.map(column -> lowerBound(since)), PAGE, page -> {
            List<OutboxEvent> events = events(page);
            if (periodColumn.isEmpty()) {
                skippedOlderRow |=
                        events.removeIf(event -> event.time().orElse(since).isBefore(since));
            }
            action.accept(events);
        });
    }

    /** Returns the rows with these event IDs, or no rows if finding them would scan a large table. */
    List<OutboxEvent> findIfCheap(Collection<String> ids) {
        List<List<String>> keys =
                ids.stream().flatMap(this::spellings).map(List::of).toList();
        return isLookupCheap ? events(table.find(List.of(id), columns, keys).values()) : List.of();
    }

    /** A column of text may have a UUID in capital letters. */
    private Stream<String> spellings(String eventId) {
        String capitals = eventId.toUpperCase(Locale.ROOT);
        boolean isText = id.kind() == ValueKind.TEXT || id.kind() == ValueKind.PADDED;
        return isText && EventSearch.canonical(capitals).equals(eventId)
                ? Stream.of(eventId, capitals)
                : Stream.of(stored(eventId));
    }

    private List<OutboxEvent> events(Collection<SqlTable.TableRow> rows) {
        return rows.stream().map(row -> event(row.values())).collect(Collectors.toCollection(ArrayList::new));
    }

    private OutboxEvent event(Map<String, String> row) {
        String eventId = row.get(id.name()) == null ? "" : eventId(row.get(id.name()));
        String routedBy = route.map(Column::name).map(row::get).orElse("");
        Matcher routed = routeRegex.matcher(routedBy);
        String replacement = router.getOrDefault("route.topic.replacement", "outbox.event.${routedByValue}");
        String topic = routed.matches() ? routed.replaceFirst(replacement) : routedBy;
        Optional<Instant> inColumn = time.map(Column::name).map(row::get).flatMap(ValueKind::instant);
        String storedId = id.kind() == ValueKind.BYTES ? eventId : row.get(id.name());
        return new OutboxEvent(eventId, storedId, topic.intern(), inColumn.or(() -> timeIn(eventId)));
    }

    private String eventId(String stored) {
        if (id.kind() != ValueKind.BYTES) {
            return EventSearch.canonical(stored);
        }
        return UuidParser.parse(stored)
                .filter(uuid -> "text".equals(router.get("binary.id.handling.mode")))
                .orElseThrow(() -> new CommandException(
                        "its IDs are bytes, which can be found only as UUIDs with binary.id.handling.mode=text"))
                .toString();
    }

    /**
     * Returns the time in a UUID of version 7, or of version 1 as MySQL makes them. A hash can look like such a UUID,
     * but seldom has a recent time.
     */
    private static Optional<Instant> timeIn(String id) {
        return UuidParser.parse(id)
                .filter(uuid -> id.contains("-") && (uuid.version() == 1 || uuid.version() == 7))
                .map(uuid -> uuid.version() == 1
                        ? VERSION_1_EPOCH.plusMillis(uuid.timestamp() / 10_000)
                        : Instant.ofEpochMilli(uuid.getMostSignificantBits() >>> 16))
                .filter(EARLIEST_UUID_TIME::isBefore);
    }
}
