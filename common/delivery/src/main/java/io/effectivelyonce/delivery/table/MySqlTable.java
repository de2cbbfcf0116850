package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlErrorCodes;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The delivery table in MySQL or MariaDB. An upsert in these databases doesn't report what it did, so this class locks
 * the rows, and {@link LockedRows} applies the rules.
 */
final class MySqlTable extends DeliveryTable {
    /** The key is binary, because collations treat different IDs as equal. Times are in UTC. */
    private static final String DEFINITION = """
            CREATE TABLE IF NOT EXISTS %s (\
            consumer varbinary(1024) NOT NULL, event_id varbinary(1024) NOT NULL, \
            status enum('sending', 'sent', 'not_done', 'unknown', 'rejected') NOT NULL, \
            attempt int NOT NULL, claim char(36) NOT NULL, lease_until datetime(6) NOT NULL, \
            in_doubt_since datetime(6), request longblob, updated_at datetime(6) NOT NULL, response json, \
            PRIMARY KEY (consumer, event_id)) ENGINE=InnoDB ROW_FORMAT=DYNAMIC DEFAULT CHARSET=utf8mb4""";

    private static final List<String> EXACT_COLUMNS =
            List.of("consumer varbinary", "event_id varbinary", "request longblob");

    private static final String EXPIRED =
            "status IN ('sent', 'rejected') AND updated_at < now(6) - INTERVAL %s SECOND - INTERVAL 1 HOUR";

    /**
     * Stores the time before which results were deleted, in a row with a special consumer name and an empty event ID.
     */
    private static final String MOVE_CUTOFF = """
            INSERT INTO %s (consumer, event_id, status, attempt, claim, lease_until, updated_at)
            VALUES (?, '', 'sent', 0, uuid(), now(6), now(6) - INTERVAL ? SECOND)
            ON DUPLICATE KEY UPDATE updated_at = greatest(updated_at, VALUES(updated_at))""";

    MySqlTable(DeliveryTableConfig config) {
        super(config);
    }

    @Override
    String keepingRowsOf(TableName table) {
        return "ON DUPLICATE KEY UPDATE claim = " + table.sql() + ".claim";
    }

    @Override
    String definitionOf(TableName table) {
        return DEFINITION.formatted(table.sql());
    }

    @Override
    public Optional<String> problem(Connection connection, Traces traces) throws SQLException {
        return Check.first(() -> MySqlCatalog.serverProblem(connection), () -> super.problem(connection, traces));
    }

    @Override
    Optional<String> visibilityProblem(Connection connection) throws SQLException {
        return exists(connection) && database.columns(connection, name).isEmpty()
                ? Optional.of("the user may neither read nor write " + this + "; run " + grant(connection))
                : Optional.empty();
    }

    /** MySQL grants a user no privileges on the tables that the user creates. */
    @Override
    Optional<String> privilegeProblemOfNewTable(Connection connection, List<String> privileges) throws SQLException {
        for (String privilege : privileges) {
            if (!isGrantedOnMissingTable(connection, privilege)) {
                return Optional.of(this
                        + " does not exist, and the user could create it but not use it; if it was in use,"
                        + " restore it with its rows, and otherwise create it with: " + creationByHand(connection));
            }
        }
        return Optional.empty();
    }

    /** The server checks the privilege before it looks for the table. */
    private boolean isGrantedOnMissingTable(Connection connection, String privilege) throws SQLException {
        try {
            return MySqlCatalog.isGranted(connection, name, privilege, List.of("attempt"));
        } catch (SQLException e) {
            if (MySqlErrorCodes.isMissingTable(e)) {
                return true;
            }
            throw e;
        }
    }

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        Optional<String> missing = missingColumns(connection, COLUMNS);
        if (missing.isPresent()) {
            return missing;
        }
        return layoutProblem(connection, name, EXACT_COLUMNS, "consumer", "event_id")
                        .isEmpty()
                ? MySqlCatalog.engineProblem(connection, name)
                : Optional.of(this + " could mix up or change requests: consumer and event_id must be varbinary"
                        + " and, in full length, its only unique key, and request must be longblob; alter it to match: "
                        + definition());
    }

    @Override
    Written write(Connection connection, TableWork work, Duration lease, Map<String, ClaimResponse.TooOld> tooOld)
            throws SQLException, DatabaseException {
        Stream<DeliveryAttempt> attempts = Stream.concat(
                work.results().stream().map(TableWork.Result::attempt),
                work.claimRequests().stream().map(TableWork.ClaimRequest::attempt));
        MySqlRows rows = new MySqlRows(connection, name, work.consumer(), attempts.map(DeliveryAttempt::eventId));
        Written written = rows.apply(work, lease, tooOld, config.resendsRejected());
        rows.commit();
        return written;
    }

    /**
     * Finds the rows without locks and deletes them by key, because a DELETE that searches waits for every row that
     * another task is claiming.
     */
    @Override
    boolean forget(Connection connection, Duration retention, String cutoffConsumer) throws SQLException {
        String expired = " FROM " + name.sql() + " WHERE " + EXPIRED.formatted(retention.toSeconds()) + " AND ";
        List<String> ids = Sql.query(
                connection,
                "SELECT event_id" + expired + "consumer = ? LIMIT 10000",
                row -> DeliveryTableSql.text(row, 1),
                config.consumer());
        if (ids.isEmpty()) {
            return false;
        }
        Sql.execute(connection, MOVE_CUTOFF.formatted(name.sql()), cutoffConsumer, retention.toSeconds());
        for (DeliveryTableSql.Keys keys : DeliveryTableSql.keys(config.consumer(), ids.stream())) {
            Sql.execute(
                    connection,
                    "DELETE" + expired + keys.condition(),
                    keys.arguments().toArray());
        }
        return true;
    }

    @Override
    boolean dismiss(Connection connection, String eventId) throws SQLException, DatabaseException {
        connection.setAutoCommit(false);
        MySqlRows rows = new MySqlRows(connection, name, config.consumer(), Stream.of(eventId));
        DeliveryRow row = rows.get(eventId).orElseGet(() -> DeliveryRow.absent(rows.now()));
        boolean free = !row.isLeased(rows.now());
        if (free) {
            rows.put(new LockedRows.Change(
                    eventId, row.withResult(RequestStatus.SENT, rows.now()), Optional.empty(), Optional.empty()));
        }
        rows.commit();
        return free;
    }
}
