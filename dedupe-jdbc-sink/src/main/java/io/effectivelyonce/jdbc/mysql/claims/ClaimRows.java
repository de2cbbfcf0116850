package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import io.effectivelyonce.jdbc.claims.ClaimsLayout;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Reads and writes the claims of a consumer. IDs are sent as hexadecimal literals, which no character set or collation
 * can change.
 */
final class ClaimRows {
    private static final HexFormat HEX = HexFormat.of();
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The cast returns the bytes of a string, and the 16 bytes of MariaDB's type {@code uuid}. */
    private static final String SELECT_ID = "SELECT cast(event_id AS binary)";

    /** For a longer IN list, the server may scan the table or build a temporary table. */
    static final int IDS_AT_ONCE = 900;

    private final Connection connection;
    private final ClaimsConfig config;
    private final PacketLimit packets;
    private final ClaimsLayout layout;
    private final String consumerLiteral;
    /** Precedes the literal of each text ID; see {@link #prefix}. */
    private final String idPrefix;

    private final String indexHint;

    ClaimRows(Connection connection, ClaimsConfig config, ClaimsLayout layout) throws SQLException {
        this.connection = connection;
        this.config = config;
        this.layout = layout;
        this.packets = PacketLimit.read(connection);
        this.consumerLiteral = prefix(ClaimsLayout.CONSUMER) + literal(config.consumer());
        this.idPrefix = prefix(ClaimsLayout.EVENT_ID);
        this.indexHint = indexHint();
    }

    /** A literal for a column of text names its character set, so that the column's index can be searched for it. */
    private String prefix(String column) {
        boolean isText = layout.has(column, Kind.TEXT) || layout.has(column, Kind.TEXT_IGNORING_TRAILING_SPACES);
        return isText ? "_utf8mb4 " : "";
    }

    /** Names the key of the claims, which in an application's own table may not be the primary key. */
    private String indexHint() throws SQLException {
        for (Index index : new MySqlTableDescription(connection, config.table()).indexes()) {
            List<String> columns = index.columns().stream()
                    .map(column -> column.toLowerCase(Locale.ROOT))
                    .sorted()
                    .toList();
            if (index.unique()
                    && index.visible()
                    && columns.equals(List.of(ClaimsLayout.CONSUMER, ClaimsLayout.EVENT_ID))) {
                return " FORCE INDEX (" + IdentifierSyntax.MYSQL.quoted(index.name()) + ")";
            }
        }
        return "";
    }

    ClaimsLayout layout() {
        return layout;
    }

    /**
     * Inserts claims in the order of the map. INSERT IGNORE is never used, because it would make any failure look like
     * a duplicate.
     */
    void insert(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        List<ClaimsColumn> filled = layout.filledColumns();
        String head = "INSERT INTO " + config.table().sql() + " (consumer, event_id"
                + (config.retention().isPresent() ? ", event_day" : "")
                + filled.stream().map(column -> ", " + column.name()).collect(Collectors.joining()) + ") VALUES ";
        List<String> rows = new ArrayList<>(ids.size());
        ids.forEach((id, day) -> rows.add(row(id, day, filled)));
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (List<String> part : packets.split(rows, rows.size(), row -> row.length() + 1L)) {
                statement.executeUpdate(head + String.join(",", part));
            }
        }
    }

    private String row(EventId id, Optional<LocalDate> day, List<ClaimsColumn> filled) {
        StringBuilder row =
                new StringBuilder("(").append(consumerLiteral).append(',').append(literal(id));
        day.ifPresent(date -> row.append(",'").append(date).append('\''));
        for (ClaimsColumn column : filled) {
            row.append(',').append(newValue(column));
        }
        return row.append(')').toString();
    }

    private static String newValue(ClaimsColumn column) {
        return switch (column.kind()) {
            case UUID -> literal(UUID.randomUUID());
            case BIGINT -> Long.toString(RANDOM.nextLong() | Long.MIN_VALUE);
            default -> "now(6)";
        };
    }

    /** Returns the IDs that already have a claim, each with the time of its claim. The query takes no locks. */
    Map<EventId, Optional<Instant>> find(Collection<EventId> ids) throws SQLException {
        Map<EventId, Optional<Instant>> found = new HashMap<>();
        String time = layout.has(ClaimsLayout.TIME, Kind.TIMESTAMP) ? EpochMicrosSql.of(ClaimsLayout.TIME) : "NULL";
        for (String from : fromIds(ids)) {
            Sql.forEach(connection, SELECT_ID + ", " + time + from, row -> found.put(id(row), time(row)));
        }
        return found;
    }

    private static Optional<Instant> time(ResultSet row) throws SQLException {
        long micros = row.getLong(2);
        return row.wasNull() ? Optional.empty() : Optional.of(Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
    }

    /** Returns the next page of IDs whose claims fulfil a condition, in ascending order. The query takes no locks. */
    List<EventId> next(Optional<EventId> after, String condition) throws SQLException {
        return Sql.query(
                connection,
                SELECT_ID + from()
                        + after.map(id -> " AND event_id > " + literal(id)).orElse(" AND event_id IS NOT NULL")
                        + " AND " + condition
                        + " ORDER BY event_id LIMIT " + IDS_AT_ONCE,
                this::id);
    }

    /** Deletes the claims of these IDs that fulfil a condition, without locking any other claim. */
    int delete(List<EventId> ids, String condition, Object... arguments) throws SQLException {
        int deleted = 0;
        for (String from : fromIds(ids)) {
            deleted +=
                    Sql.execute(connection, "DELETE " + config.table().sql() + from + " AND " + condition, arguments);
        }
        return deleted;
    }

    private String from() {
        return " FROM " + config.table().sql() + indexHint + " WHERE consumer = " + consumerLiteral;
    }

    private List<String> fromIds(Collection<EventId> ids) {
        return packets.split(ids.stream().map(this::literal).toList(), IDS_AT_ONCE, id -> id.length() + 1L).stream()
                .map(part -> from() + " AND event_id IN (" + String.join(",", part) + ")")
                .toList();
    }

    private String literal(EventId id) {
        return id instanceof EventId.OfUuid known ? literal(known.uuid()) : idPrefix + literal(id.text());
    }

    private static String literal(UUID uuid) {
        return "X'" + HEX.toHexDigits(uuid.getMostSignificantBits()) + HEX.toHexDigits(uuid.getLeastSignificantBits())
                + "'";
    }

    private static String literal(String text) {
        return "X'" + HEX.formatHex(text.getBytes(StandardCharsets.UTF_8)) + "'";
    }

    private EventId id(ResultSet row) throws SQLException {
        byte[] bytes = row.getBytes(1);
        if (config.type() == EventIdType.TEXT) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            // The table takes an ID that another program has stored with trailing spaces for the ID without them.
            boolean padded = layout.has(ClaimsLayout.EVENT_ID, Kind.TEXT_IGNORING_TRAILING_SPACES);
            return new EventId.OfText(padded ? MySqlValues.withoutPadding(text) : text);
        }
        ByteBuffer halves = ByteBuffer.wrap(bytes);
        return new EventId.OfUuid(new UUID(halves.getLong(), halves.getLong()));
    }
}
