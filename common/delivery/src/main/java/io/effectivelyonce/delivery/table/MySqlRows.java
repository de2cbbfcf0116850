package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some rows of one consumer in MySQL or MariaDB, which a transaction has locked, and its changes to them. */
final class MySqlRows extends LockedRows {

    /** The parameters of one row, in the order of {@link #values}. */
    private static final String ROW = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    /**
     * Ends an INSERT of rows that exist, so that it updates many locked rows in one statement. No assignment reads a
     * column that another has set. The stored body stays only while an attempt is in doubt, so that a corrected
     * template takes effect.
     */
    private static final String UPDATE = """
            ON DUPLICATE KEY UPDATE status = VALUES(status), attempt = VALUES(attempt), claim = VALUES(claim),
              lease_until = VALUES(lease_until), in_doubt_since = VALUES(in_doubt_since), updated_at = VALUES(updated_at),
              response = coalesce(VALUES(response), response),
              request = CASE WHEN VALUES(status) IN ('sent', 'rejected') THEN NULL
                WHEN VALUES(in_doubt_since) IS NULL THEN coalesce(VALUES(request), request)
                ELSE coalesce(request, VALUES(request)) END""";

    /**
     * Far below the usual {@code max_allowed_packet}, even if every byte is escaped. A larger row gets a separate
     * statement.
     */
    private static final int STATEMENT_BYTES = 256 * 1024;

    private static final int BYTES_OF_OTHER_COLUMNS = 256;

    /** The drivers would convert other types to the worker's time zone. */
    private static final DateTimeFormatter UTC = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Connection connection;
    private final String table;
    private final String consumer;
    private final Instant now;
    private final Map<String, DeliveryRow> stored = new HashMap<>();
    private final Map<String, Change> changes = new TreeMap<>();

    /** Locks and reads the rows that these events have. */
    MySqlRows(Connection connection, TableName table, String consumer, Stream<String> eventIds) throws SQLException {
        this.connection = connection;
        this.table = table.sql();
        this.consumer = consumer;
        for (DeliveryTableSql.Keys keys : DeliveryTableSql.keys(consumer, eventIds)) {
            // a scan, which the server prefers in a small table, would wait for the rows of other tasks
            String sql = "SELECT " + DeliveryTableSql.COLUMNS + " FROM " + this.table + " FORCE INDEX (PRIMARY) WHERE "
                    + keys.condition() + " FOR UPDATE";
            Sql.query(
                            connection,
                            sql,
                            row -> Map.entry(DeliveryTableSql.text(row, 1), DeliveryTableSql.row(row)),
                            keys.arguments().toArray())
                    .forEach(each -> stored.put(each.getKey(), each.getValue()));
        }
        this.now = Sql.query(
                        connection,
                        "SELECT now(6)",
                        row -> DeliveryTableSql.time(row, 1).orElseThrow())
                .get(0);
    }

    @Override
    Instant now() {
        return now;
    }

    @Override
    Optional<DeliveryRow> get(String eventId) {
        return Optional.ofNullable(changes.get(eventId))
                .map(Change::row)
                .or(() -> Optional.ofNullable(stored.get(eventId)));
    }

    @Override
    void put(Change change) {
        changes.put(change.eventId(), change);
    }

    @Override
    Optional<byte[]> storedRequest(String eventId) throws SQLException {
        String sql = "SELECT request FROM " + table + " WHERE consumer = ? AND event_id = ? AND request IS NOT NULL";
        return Sql.query(connection, sql, row -> row.getBytes(1), consumer, eventId).stream()
                .findFirst();
    }

    @Override
    Optional<String> sentEvent() throws SQLException {
        String sql = "SELECT event_id FROM " + table
                + " WHERE consumer = ? AND status = 'sent' ORDER BY event_id DESC LIMIT 1";
        return Sql.query(connection, sql, row -> DeliveryTableSql.text(row, 1), consumer).stream()
                .findFirst();
    }

    /**
     * A missing row can't be locked, so its plain INSERT decides between tasks: the loser gets a conflict, and looks
     * again.
     */
    void commit() throws SQLException, DatabaseException {
        Map<Boolean, List<Change>> byExistence = changes.values().stream()
                .collect(Collectors.partitioningBy(change -> stored.containsKey(change.eventId())));
        try {
            insertInParts(byExistence.get(false), "");
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e) == FailureCause.DUPLICATE_KEY) {
                throw DatabaseException.conflict("another task has recorded the same request at this moment");
            }
            throw e;
        }
        insertInParts(byExistence.get(true), UPDATE);
        connection.commit();
    }

    /** @param ending empty for new rows, and {@link #UPDATE} for existing ones */
    private void insertInParts(List<Change> all, String ending) throws SQLException {
        int from = 0;
        long bytes = 0;
        for (int next = 1; next <= all.size(); next++) {
            bytes += bytes(all.get(next - 1));
            if (next == all.size() || bytes + bytes(all.get(next)) > STATEMENT_BYTES) {
                insert(all.subList(from, next), ending);
                from = next;
                bytes = 0;
            }
        }
    }

    private static int bytes(Change change) {
        return BYTES_OF_OTHER_COLUMNS
                + change.eventId().length()
                + change.request().map(body -> body.length).orElse(0)
                + change.response().orElse("").length();
    }

    private void insert(List<Change> part, String ending) throws SQLException {
        String rows = Sql.repeated(part.size(), ROW);
        Sql.execute(
                connection,
                "INSERT INTO " + table + " (consumer, " + DeliveryTableSql.COLUMNS + ", request, response) VALUES "
                        + rows + " " + ending,
                part.stream().flatMap(this::values).toArray());
    }

    private Stream<Object> values(Change change) {
        DeliveryRow row = change.row();
        return Stream.of(
                consumer,
                change.eventId(),
                row.status().word(),
                row.attemptNumber(),
                row.attemptId().toString(),
                UTC.format(row.leaseUntil()),
                row.inDoubtSince().map(UTC::format).orElse(null),
                UTC.format(row.updatedAt()),
                change.request().orElse(null),
                change.response().orElse(null));
    }
}
