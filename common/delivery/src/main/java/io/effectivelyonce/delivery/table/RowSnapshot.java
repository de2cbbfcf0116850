package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A snapshot of some events' rows, read without locks. An attempt that is applied to the snapshot gets the response
 * that it would get from the table, but changes nothing.
 */
final class RowSnapshot extends LockedRows {
    private static final int SERVER_TIME = 8;

    private final Map<String, DeliveryRow> rows = new HashMap<>();

    /** No answer depends on the time unless there is a row. */
    private Instant now = Instant.EPOCH;

    /** Reads the rows, and ends the transaction. */
    RowSnapshot(Connection connection, TableName table, TableWork work) throws SQLException {
        Stream<String> events =
                work.claimRequests().stream().map(request -> request.attempt().eventId());
        for (DeliveryTableSql.Keys keys : DeliveryTableSql.keys(work.consumer(), events)) {
            String sql = "SELECT " + DeliveryTableSql.COLUMNS + ", current_timestamp(6) FROM " + table.sql() + " WHERE "
                    + keys.condition();
            Sql.forEach(connection, sql, this::add, keys.arguments().toArray());
        }
        connection.commit();
    }

    private void add(ResultSet row) throws SQLException {
        rows.put(DeliveryTableSql.text(row, 1), DeliveryTableSql.row(row));
        now = DeliveryTableSql.time(row, SERVER_TIME).orElseThrow();
    }

    @Override
    Instant now() {
        return now;
    }

    @Override
    Optional<DeliveryRow> get(String eventId) {
        return Optional.ofNullable(rows.get(eventId));
    }

    @Override
    void put(Change change) {}

    @Override
    Optional<byte[]> storedRequest(String eventId) {
        return Optional.empty();
    }

    @Override
    Optional<String> sentEvent() {
        return Optional.empty();
    }
}
