package io.effectivelyonce.jdbc.mysql;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.change.BlockedRows;
import io.effectivelyonce.jdbc.change.ChangeWriter;
import io.effectivelyonce.jdbc.change.StatementChangeWriter;
import io.effectivelyonce.jdbc.change.TableChangeWriter;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.StatementOptions;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.holds.HeldRecordsTable;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.mysql.claims.MySqlClaimsTable;
import io.effectivelyonce.jdbc.mysql.claims.MySqlOffsetsTable;
import io.effectivelyonce.jdbc.mysql.claims.MySqlTransactionControl;
import io.effectivelyonce.jdbc.mysql.claims.MySqlTransactionStarter;
import io.effectivelyonce.jdbc.mysql.statement.CancellableStatements;
import io.effectivelyonce.jdbc.mysql.statement.HiddenTriggerWarning;
import io.effectivelyonce.jdbc.mysql.statement.MySqlStatementValidator;
import io.effectivelyonce.jdbc.mysql.statement.MySqlStatements;
import io.effectivelyonce.jdbc.mysql.table.MySqlTableMode;
import io.effectivelyonce.jdbc.mysql.value.ServerWarnings;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.jdbc.table.TableModeContext;
import io.effectivelyonce.jdbc.table.TableWriter;
import io.effectivelyonce.mysql.MySqlSessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** The JDBC sink's dialect for MySQL and MariaDB. */
public final class MySqlDialect implements Dialect {
    /** How long a statement waits for a lock while an operator waits for its result. */
    private static final Duration SHORT_LOCK_WAIT = Duration.ofSeconds(4);

    /** After this time the server ends such a session if it is idle, which frees its locks. */
    private static final Duration SHORT_IDLE_TIME = Duration.ofSeconds(10);

    private final JdbcSinkConfig config;
    private final CancellableStatements running = new CancellableStatements();
    private final HiddenTriggerWarning hiddenTriggers = new HiddenTriggerWarning();

    public MySqlDialect(JdbcSinkConfig config) {
        this.config = config;
    }

    @Override
    public Optional<ClaimsTable> claimsTable() {
        return config.claims().map(MySqlClaimsTable::new);
    }

    @Override
    public Optional<HeldRecordsTable> heldRecordsTable() {
        return claimsTable().map(claims -> new HeldRecordsTable(config, claims));
    }

    /** Returns the connector's offsets table, even to a task of the CLI, which only reads it. */
    @Override
    public Optional<OffsetsTable> offsetsTable() {
        return config.connectorOffsets().map(MySqlOffsetsTable::new);
    }

    /** Returns whether this task writes the offsets table. {@code config.offsets()} is empty for a task of the CLI. */
    @Override
    public boolean storesOffsets() {
        return config.offsets().isPresent();
    }

    /**
     * {@inheritDoc}
     *
     * @param others opens further connections, such as those on which tables are created and altered
     * @param connectedBefore whether this task has had a session; if so, a missing table isn't replaced by an empty one
     */
    @Override
    public WriteSession open(Connection connection, RefreshableConnectionConfig others, boolean connectedBefore)
            throws SQLException, DatabaseException {
        Collection<String> problems = UnsupportedOptions.problems(config).values();
        if (!problems.isEmpty()) {
            throw DatabaseException.configuration(String.join("; ", problems));
        }
        Optional<String> lostWarnings = ServerWarnings.settingProblem(connection);
        if (lostWarnings.isPresent()) {
            throw DatabaseException.configuration(lostWarnings.get());
        }
        Optional<HeldRows> heldRows = prepareSinkTables(connection, connectedBefore);
        return new MySqlSession(
                config, connection, others, prepareChangeWriter(connection, others, connectedBefore), heldRows);
    }

    /**
     * Returns the writer for the user's statements, or else that for table mode, whose table of deleted rows it checks
     * or creates.
     */
    private ChangeWriter prepareChangeWriter(Connection connection, ConnectionFactory others, boolean connectedBefore)
            throws SQLException, DatabaseException {
        if (config.table().isEmpty()) {
            return new StatementChangeWriter(describe(connection), config);
        }
        TableWriter tables =
                new TableWriter(tables(connection, others), () -> OffsetsTable.topics(connection, offsetsTable()));
        tables.prepareDeletedRowsTable(connection, connectedBefore, offsetsTable(), storesOffsets());
        // It isn't known in advance which rows need another row's change, so such a record fails alone before it waits.
        return new TableChangeWriter(tables, BlockedRows.UNKNOWN);
    }

    @Override
    public ConnectionConfig forWriting(ConnectionConfig connection) {
        return config.statements().isEmpty() ? connection : connection.withSeveralStatements();
    }

    /** Returns the operations with which table mode reads, creates and writes its tables. */
    @Override
    public TableModeContext tables(Connection connection, ConnectionFactory others) {
        return MySqlTableMode.on(connection, others, config.table().orElseThrow(), running, hiddenTriggers);
    }

    /** Returns the user's statements, which the server has checked without executing them. */
    @Override
    public Statements describe(Connection connection) throws DatabaseException {
        return new MySqlStatements(connection, config, running, hiddenTriggers);
    }

    /** Returns the start of transactions that only store event IDs in the claims table, and run no statements. */
    @Override
    public TransactionStarter claimsOnly(Connection connection) throws SQLException {
        return new MySqlTransactionStarter(
                connection, config, new MySqlTransactionControl(connection, /* callsProcedures= */ false));
    }

    @Override
    public void validate(DatabaseCheck check, Connection connection) throws SQLException {
        check.add(UnsupportedOptions.problems(config));
        check.run(
                connection,
                DatabaseCheck.OF_SERVER,
                "inspecting the server",
                () -> ServerWarnings.settingProblem(connection));
        for (StatementConfig statement : config.allStatements()) {
            check.run(
                    connection,
                    StatementOptions.sqlOf(statement.name()),
                    "statement '" + statement + "'",
                    () -> MySqlStatementValidator.allProblems(connection, statement));
        }
    }

    @Override
    public void limitWaits(Connection connection) throws SQLException {
        MySqlSessions.limit(connection, SHORT_LOCK_WAIT, SHORT_IDLE_TIME);
    }

    @Override
    public void cancel(Connection connection) throws SQLException {
        running.cancel(connection);
    }
}
