package io.effectivelyonce.delivery.table;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;

/** Finds rows and reads the values of the delivery table, in the same way for every database. */
final class DeliveryTableSql {
    /** The event ID, and the columns of a {@link DeliveryRow}. */
    static final String COLUMNS = "event_id, status, attempt, claim, lease_until, in_doubt_since, updated_at";

    private static final int IDS_IN_A_STATEMENT = 500;

    private DeliveryTableSql() {}

    /** A condition that finds some events of a consumer. */
    record Keys(String condition, List<String> arguments) {}

    /**
     * The events in parts that fit into a statement. They are sorted, so that all tasks lock rows in the same order.
     */
    static List<Keys> keys(String consumer, Stream<String> eventIds) {
        List<String> ids = eventIds.distinct().sorted().toList();
        List<Keys> parts = new ArrayList<>();
        for (int from = 0; from < ids.size(); from += IDS_IN_A_STATEMENT) {
            List<String> part = ids.subList(from, Math.min(ids.size(), from + IDS_IN_A_STATEMENT));
            parts.add(new Keys(
                    "consumer = ? AND event_id IN (?" + ", ?".repeat(part.size() - 1) + ")",
                    Stream.concat(Stream.of(consumer), part.stream()).toList()));
        }
        return parts;
    }

    /** Reads a column of text or of bytes. */
    static String text(ResultSet row, int column) throws SQLException {
        return new String(row.getBytes(column), StandardCharsets.UTF_8);
    }

    /** Times without a zone are in UTC. */
    static Optional<Instant> time(ResultSet row, int column) throws SQLException {
        Calendar utc = Calendar.getInstance(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT);
        return Optional.ofNullable(row.getTimestamp(column, utc)).map(time -> time.toInstant());
    }

    /** Reads a result that begins with {@link #COLUMNS}. */
    static DeliveryRow row(ResultSet row) throws SQLException {
        return new DeliveryRow(
                RequestStatus.of(row.getString(2)),
                row.getInt(3),
                UUID.fromString(row.getString(4)),
                time(row, 5).orElseThrow(),
                time(row, 6),
                time(row, 7).orElseThrow());
    }
}
