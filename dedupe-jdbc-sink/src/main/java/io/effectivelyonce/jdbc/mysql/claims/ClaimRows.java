package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads and writes the claims of a consumer. Ids are sent as hexadecimal literals, which no character set or collation
 * can change.
 */
final class ClaimRows {
    private static final HexFormat HEX = HexFormat.of();

    /** For a longer IN list, the server may scan the table or build a temporary table. */
    static final int IDS_AT_ONCE = 900;

    private final Connection connection;
    private final ClaimsConfig config;
    private final PacketLimit packets;
    private final String consumer;

    ClaimRows(Connection connection, ClaimsConfig config) throws SQLException {
        this.connection = connection;
        this.config = config;
        this.packets = PacketLimit.read(connection);
        this.consumer = literal(config.consumer());
    }

    /**
     * Inserts claims in the order of the map. INSERT IGNORE is never used, because it would make any failure look like
     * a duplicate.
     */
    void insert(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        String head = "INSERT INTO " + config.table().sql() + " (consumer, event_id"
                + (config.retention().isPresent() ? ", event_day" : "") + ") VALUES ";
        List<String> rows = new ArrayList<>(ids.size());
        ids.forEach((id, day) ->
                rows.add("(" + consumer + "," + literal(id) + (day.isPresent() ? ",'" + day.get() + "')" : ")")));
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (List<String> part : packets.split(rows, rows.size(), row -> row.length() + 1L)) {
                statement.executeUpdate(head + String.join(",", part));
            }
        }
    }

    /** Returns the ids that already have a claim, each with the time of its claim. The query takes no locks. */
    Map<EventId, Optional<Instant>> find(Collection<EventId> ids) throws SQLException {
        Map<EventId, Optional<Instant>> found = new HashMap<>();
        for (String from : fromIds(ids)) {
            Sql.query(
                            connection,
                            "SELECT event_id, " + EpochMicrosSql.of("processed_at") + from,
                            row -> Map.entry(id(row), Instant.EPOCH.plus(row.getLong(2), ChronoUnit.MICROS)))
                    .forEach(claim -> found.put(claim.getKey(), Optional.of(claim.getValue())));
        }
        return found;
    }

    /** Returns the next page of ids whose claims fulfil a condition, in ascending order. The query takes no locks. */
    List<EventId> next(Optional<EventId> after, String condition) throws SQLException {
        return Sql.query(
                connection,
                "SELECT event_id" + from()
                        + after.map(id -> " AND event_id > " + literal(id)).orElse("") + " AND " + condition
                        + " ORDER BY event_id LIMIT " + IDS_AT_ONCE,
                this::id);
    }

    /** Deletes the claims of these ids that fulfil a condition, without locking any other claim. */
    int delete(List<EventId> ids, String condition, Object... arguments) throws SQLException {
        int deleted = 0;
        for (String from : fromIds(ids)) {
            deleted +=
                    Sql.execute(connection, "DELETE " + config.table().sql() + from + " AND " + condition, arguments);
        }
        return deleted;
    }

    private String from() {
        return " FROM " + config.table().sql() + " FORCE INDEX (PRIMARY) WHERE consumer = " + consumer;
    }

    private List<String> fromIds(Collection<EventId> ids) {
        return packets
                .split(ids.stream().map(ClaimRows::literal).toList(), IDS_AT_ONCE, id -> id.length() + 1L)
                .stream()
                .map(part -> from() + " AND event_id IN (" + String.join(",", part) + ")")
                .toList();
    }

    private static String literal(EventId id) {
        return id.asUuid()
                .map(uuid -> "X'" + HEX.toHexDigits(uuid.getMostSignificantBits())
                        + HEX.toHexDigits(uuid.getLeastSignificantBits()) + "'")
                .orElseGet(() -> literal(id.text()));
    }

    private static String literal(String text) {
        return "X'" + HEX.formatHex(text.getBytes(StandardCharsets.UTF_8)) + "'";
    }

    private EventId id(ResultSet row) throws SQLException {
        byte[] bytes = row.getBytes(1);
        if (config.type() == EventIdType.TEXT) {
            return new EventId.OfText(new String(bytes, StandardCharsets.UTF_8));
        }
        ByteBuffer halves = ByteBuffer.wrap(bytes);
        return new EventId.OfUuid(new UUID(halves.getLong(), halves.getLong()));
    }
}
