package io.effectivelyonce.http.table;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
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
import java.util.stream.Stream;

/** Binds and reads the values of the delivery table, in the same way for every database. */
final class Statements {
    private static final int IDS_IN_A_STATEMENT = 500;

    private Statements() {}

    /** Reads the current row. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    static <T> List<T> query(Connection connection, String sql, List<?> arguments, RowReader<T> reader)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            List<T> found = new ArrayList<>();
            ResultSet rows = statement.executeQuery();
            while (rows.next()) {
                found.add(reader.read(rows));
            }
            return found;
        }
    }

    static int update(Connection connection, String sql, List<?> arguments) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, arguments);
            return statement.executeUpdate();
        }
    }

    private static void bind(PreparedStatement statement, List<?> arguments) throws SQLException {
        for (int i = 0; i < arguments.size(); i++) {
            statement.setObject(i + 1, arguments.get(i));
        }
    }

    /** A condition that finds some events of a consumer. */
    record Keys(String condition, List<String> arguments) {}

    /** The events in parts that fit into a statement. They are sorted, so that all tasks lock rows in the same order. */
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
}
