package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.sink.EarlierRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Keeps a task from starting over after the sink's tables were dropped or truncated. The table at stake is the claims
 * table, or else the table of deleted rows. A sink with neither has nothing to lose.
 */
public final class LostTablesCheck {
    private final JdbcSinkConfig config;
    private final Dialect dialect;
    private final EarlierRecords earlier;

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
        if (earlier.equals(EarlierRecords.NONE) || tableWithoutState(connection).isEmpty()) {
            return;
        }
        try {
            Optional<TableName> lost = earlier.exist(topic -> true) ? tableWithoutState(connection) : Optional.empty();
            if (lost.isPresent()) {
                throw new ConnectException(EarlierRecords.refusal(
                        "table " + lost.get() + " is missing or empty",
                        "restore the sink's tables with their rows, so that no event is applied twice",
                        option(config)));
            }
        } catch (InterruptedException e) {
            throw DatabaseException.interrupted();
        }
    }

    private Optional<TableName> tableWithoutState(Connection connection) throws SQLException {
        if (config.claims().isPresent()) {
            return lacksClaims(connection) ? Optional.of(config.claims().get().table()) : Optional.empty();
        }
        Optional<TableName> deletedRows = config.table()
                .filter(TableConfig::remembersDeleted)
                .flatMap(TableConfig::versioning)
                .map(TableConfig.Versioning::deletedRowsTable);
        // The table of deleted rows may be empty for good, so only the offsets table shows the loss of both.
        boolean lost = deletedRows.isPresent()
                && dialect.offsetsTable().isPresent()
                && !dialect.offsetsTable().get().showsProgress(connection);
        return lost ? deletedRows : Optional.empty();
    }

    private boolean lacksClaims(Connection connection) throws SQLException {
        ClaimsTable claims = dialect.claimsTable().orElseThrow();
        Optional<OffsetsTable> offsets = dialect.offsetsTable();
        if (offsets.isEmpty()) {
            return !config.connection()
                    .database()
                    .exists(connection, config.claims().orElseThrow().table());
        }
        // A retention period can empty the table. The evidence is read first, because it is committed with a claim.
        boolean mustHaveClaims = config.claims().orElseThrow().retention().isEmpty()
                && OffsetsTable.tracesOfClaims(connection, offsets).exist()
                && claims.exists(connection);
        return (mustHaveClaims || !offsets.get().showsProgress(connection)) && !claims.hasRows(connection);
    }
}
