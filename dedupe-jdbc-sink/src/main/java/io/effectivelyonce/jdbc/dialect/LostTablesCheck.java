package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.sink.EarlierRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Prevents a task from starting over with empty state after the sink's tables were dropped or truncated. It checks the
 * claims table or, in a sink without claims, the table of deleted rows. A sink with neither table has no state to lose.
 */
public final class LostTablesCheck {
    private final JdbcSinkConfig config;
    private final Dialect dialect;
    private final EarlierRecords earlier;

    /** The search for earlier records can outlast a connection, so it isn't repeated. */
    private volatile boolean hasPassed;

    public LostTablesCheck(JdbcSinkConfig config, Dialect dialect, EarlierRecords earlier) {
        this.config = config;
        this.dialect = dialect;
        this.earlier = earlier;
    }

    /** Returns the option by which the user allows a start without the table at stake. */
    public static String option(JdbcSinkConfig config) {
        return config.claims().isPresent() ? DedupeOptions.CREATE : TableModeOptions.GUARD_CREATE;
    }

    /** Must be called before the task's first session creates tables. */
    void check(Connection connection) throws SQLException, DatabaseException {
        if (hasPassed || earlier.equals(EarlierRecords.NONE)) {
            return;
        }
        Optional<TableName> table = tableAtStake();
        if (table.isPresent()
                && lacksState(connection, table.get())
                && hasEarlierRecords(connection)
                && lacksState(connection, table.get())) {
            throw new ConnectException(EarlierRecords.refusal(
                    "table " + table.get() + " is missing or empty",
                    "restore the sink's tables with their rows, so that no event is applied twice",
                    option(config)));
        }
        hasPassed = true;
    }

    /** Without an offsets table, a lost table of deleted rows looks the same as deletes that were just turned on. */
    private Optional<TableName> tableAtStake() {
        if (config.claims().isPresent()) {
            return Optional.of(config.claims().get().table());
        }
        return config.table()
                .filter(table ->
                        table.remembersDeleted() && dialect.offsetsTable().isPresent())
                .flatMap(TableConfig::versioning)
                .map(TableConfig.Versioning::deletedRowsTable);
    }

    /** The offsets table is read first, because its evidence is committed with or after a row of the other table. */
    private boolean lacksState(Connection connection, TableName table) throws SQLException {
        Optional<OffsetsTable> offsets = dialect.offsetsTable();
        if (offsets.isPresent() && offsets.get().showsProgress(connection) && !mustHaveClaims(connection)) {
            return false;
        }
        if (!config.connection().database().exists(connection, table)) {
            return true;
        }
        return offsets.isPresent()
                && Sql.text(connection, "SELECT 1 FROM " + table.sql() + " LIMIT 1")
                        .isEmpty();
    }

    /** A retention period can empty the table. A missing table of a known consumer is reported when it is prepared. */
    private boolean mustHaveClaims(Connection connection) throws SQLException {
        return config.claims().filter(claims -> claims.retention().isEmpty()).isPresent()
                && OffsetsTable.tracesOfClaims(connection, dialect.offsetsTable())
                        .exist()
                && dialect.claimsTable().orElseThrow().exists(connection);
    }

    /** Leaves out the topics in which another consumer has an offset, because that may be the sink's earlier name. */
    private boolean hasEarlierRecords(Connection connection) throws SQLException, DatabaseException {
        Optional<OffsetsTable> offsets = dialect.offsetsTable();
        List<String> takenOver = offsets.isEmpty() || mustHaveClaims(connection)
                ? List.of()
                : offsets.get().topicsWithProgress(connection);
        try {
            return earlier.exist(topic -> !takenOver.contains(topic));
        } catch (InterruptedException e) {
            throw DatabaseException.interrupted();
        }
    }
}
