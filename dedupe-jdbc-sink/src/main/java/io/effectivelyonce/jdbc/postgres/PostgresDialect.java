package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.holds.HeldRecordsTable;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.postgres.claims.PostgresClaimsTable;
import io.effectivelyonce.jdbc.postgres.claims.PostgresOffsetsTable;
import io.effectivelyonce.jdbc.postgres.claims.PostgresTransactionStarter;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.postgres.statement.PostgresStatements;
import io.effectivelyonce.jdbc.postgres.table.PostgresTableMode;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.jdbc.table.TableModeContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.postgresql.PGConnection;

/** Connects the sink to PostgreSQL, and to databases that use its protocol. */
public final class PostgresDialect implements Dialect {
    private final JdbcSinkConfig config;

    public PostgresDialect(JdbcSinkConfig config) {
        this.config = config;
    }

    @Override
    public Optional<ClaimsTable> claimsTable() {
        return config.claims().map(PostgresClaimsTable::new);
    }

    @Override
    public Optional<HeldRecordsTable> heldRecordsTable() {
        return claimsTable().map(claims -> new HeldRecordsTable(config, claims));
    }

    @Override
    public Optional<OffsetsTable> offsetsTable() {
        return config.connectorOffsets().map(PostgresOffsetsTable::new);
    }

    @Override
    public boolean storesOffsets() {
        return config.offsets().isPresent();
    }

    @Override
    public WriteSession open(Connection connection, RefreshableConnectionConfig others, boolean connectedBefore)
            throws SQLException, DatabaseException {
        Optional<HeldRows> heldRows = prepareSinkTables(connection, connectedBefore);
        return new PostgresSession(config, connection, others, connectedBefore, offsetsTable(), heldRows);
    }

    @Override
    public Statements describe(Connection connection) throws DatabaseException {
        return PostgresStatements.describe(connection, config, new LockTimeout(connection, config.backsOff()));
    }

    @Override
    public TableModeContext tables(Connection connection, ConnectionFactory others) {
        return PostgresTableMode.on(
                connection,
                others,
                config,
                new LockTimeout(connection, config.backsOff()),
                config.table().orElseThrow().replica());
    }

    @Override
    public TransactionStarter claimsOnly(Connection connection) throws SQLException {
        return new PostgresTransactionStarter(
                connection, config, Map.of(), new LockTimeout(connection, config.backsOff()));
    }

    @Override
    public void validate(DatabaseCheck check, Connection connection) throws SQLException {
        new PostgresValidator(config, check).check(connection);
    }

    @Override
    public void limitWaits(Connection connection) throws SQLException {
        Sql.run(connection, "SET LOCAL lock_timeout = '5s'; SET LOCAL statement_timeout = '10s'");
    }

    @Override
    public void cancel(Connection connection) throws SQLException {
        connection.unwrap(PGConnection.class).cancelQuery();
    }
}
