package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.change.BlockedRows;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.change.ChangeWriter;
import io.effectivelyonce.jdbc.change.StatementChangeWriter;
import io.effectivelyonce.jdbc.change.TableChangeWriter;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.dialect.CommitLoop;
import io.effectivelyonce.jdbc.dialect.JdbcSession;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.postgres.claims.PostgresTransactionStarter;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.postgres.statement.DoBlockCheck;
import io.effectivelyonce.jdbc.postgres.statement.PostgresStatements;
import io.effectivelyonce.jdbc.postgres.table.BlockedChangeFinder;
import io.effectivelyonce.jdbc.postgres.table.PostgresTableMode;
import io.effectivelyonce.jdbc.postgres.table.PostgresTriggersAndCascades;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.TableDefinitions;
import io.effectivelyonce.jdbc.table.TableWriter;
import io.effectivelyonce.jdbc.table.WaitReason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.QueryExecutor;

/**
 * Wraps a writer's connection to PostgreSQL, with the statements that are prepared on it.
 *
 * <p>Nothing is set on the session itself, because a transaction pooler shares the session with other clients. The
 * isolation level and timeouts are set inside each transaction, in the message of its first statement.
 * {@link ReplicaRoleScope} is the exception.
 */
final class PostgresSession extends JdbcSession {

    /**
     * Table mode finds rows by their keys, so it turns sequential scans off. The server caches the plan of a foreign
     * key's check, and a plan that was made while the table was empty would scan the whole table for each row.
     */
    private static final Map<String, String> BY_INDEX = Map.of("enable_seqscan", "off");

    private final PostgresStatements statements;
    private final PreparedStatement commitIfCurrent;
    private final ChangeWriter changes;
    private final PostgresTransactionStarter starter;
    private final Optional<String> warning;
    private final Optional<CommitLoop> loop;

    /**
     * The driver's executor can cancel a statement even after the socket has been closed, which the connection can't.
     */
    private final QueryExecutor executor;

    PostgresSession(
            JdbcSinkConfig config,
            Connection connection,
            RefreshableConnectionConfig others,
            boolean connectedBefore,
            Optional<OffsetsTable> offsets,
            Optional<HeldRows> heldRows)
            throws SQLException, DatabaseException {
        super(DatabaseKind.POSTGRES, connection, offsets, heldRows);
        this.executor = connection.unwrap(BaseConnection.class).getQueryExecutor();
        LockTimeout lockTimeout = new LockTimeout(connection, config.backsOff());
        this.statements = PostgresStatements.describe(connection, config, lockTimeout);
        this.commitIfCurrent = statements.commitIfCurrent();
        Map<String, String> settings = new LinkedHashMap<>();
        if (config.table().isPresent()) {
            TableConfig table = config.table().get();
            PostgresTriggersAndCascades rules = readTriggersAndCascades(connection, table);
            boolean switchesOffTriggers = !rules.settings().isEmpty();
            TableWriter tables = new TableWriter(
                    PostgresTableMode.on(connection, others, config, lockTimeout, switchesOffTriggers),
                    () -> OffsetsTable.topics(connection, offsets));
            tables.prepareDeletedRowsTable(
                    connection, connectedBefore, offsets, config.offsets().isPresent());
            settings.putAll(BY_INDEX);
            settings.putAll(rules.settings());
            this.changes = new TableChangeWriter(tables, new BlockedRowLookup(tables.definitions(), table));
            this.warning = rules.warning();
        } else {
            this.changes = new StatementChangeWriter(statements, config);
            this.warning = Optional.empty();
        }
        this.starter = new PostgresTransactionStarter(connection, config, settings, lockTimeout);
        ReplicaRoleScope replicaRole = settings.containsKey("session_replication_role")
                ? ReplicaRoleScope.establish(connection)
                : ReplicaRoleScope.NOTHING_IN_LOOP;
        this.loop = config.offsets()
                .map(stored -> new PostgresCommitLoop(connection, config, starter, statements, replicaRole));
        ConnectionFactory.waitFor(connection, starter.settings().statementLimit(), others.current());
        connection.setAutoCommit(false);
    }

    private static PostgresTriggersAndCascades readTriggersAndCascades(Connection connection, TableConfig config)
            throws SQLException, DatabaseException {
        connection.setAutoCommit(false);
        PostgresTriggersAndCascades rules = PostgresTriggersAndCascades.read(connection, config);
        connection.rollback();
        connection.setAutoCommit(true);
        if (rules.problem().isPresent()) {
            throw DatabaseException.configuration(rules.problem().get());
        }
        return rules;
    }

    @Override
    public Optional<String> warning() {
        return warning;
    }

    @Override
    public TransactionStarter transactionStarter() {
        return starter;
    }

    @Override
    public Optional<CommitLoop> loop() {
        return loop;
    }

    @Override
    public boolean acceptsLoop() {
        return loop.isPresent()
                && statements.canRunInLoop()
                && lookUp(() -> Sql.execute(connection, DoBlockCheck.TRIAL_COMMIT))
                        .isPresent();
    }

    @Override
    public ChangeWriter changes() {
        return changes;
    }

    @Override
    public boolean givesNoValue(Change change, DatabaseException failure) throws SQLException {
        if (failure.violatedCheckOrKey().filter(change::hasFallbackFor).isPresent()) {
            // The user expects events to violate this constraint, even if the server computes its columns.
            return false;
        }
        try {
            return new ViolatedColumns(change).areOmittedByEvent(connection, failure);
        } finally {
            rollback();
        }
    }

    @Override
    protected void beginLookUp() throws SQLException {
        Sql.run(connection, starter.settings().sql());
    }

    @Override
    public void commitIfCurrent() throws DatabaseException {
        try {
            commitIfCurrent.execute();
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "COMMIT", e);
        }
    }

    @Override
    public void cancelAbandoned() {
        Runnable cancel = () -> {
            try {
                executor.sendQueryCancel();
            } catch (SQLException e) {
                // The server's statement timeout ends the statement instead.
            }
        };
        TaskThread.factory("dedupe-jdbc-sink-abort").newThread(cancel).start();
    }

    @Override
    protected void sendCommit() throws SQLException {
        connection.commit();
    }

    @Override
    protected void sendRollback() throws SQLException {
        statements.clearBatches();
        connection.rollback();
    }

    /** Runs each search for blocked rows in a separate transaction. */
    private final class BlockedRowLookup implements BlockedRows {
        private final TableDefinitions definitions;
        private final TableConfig config;

        BlockedRowLookup(TableDefinitions definitions, TableConfig config) {
            this.definitions = definitions;
            this.config = config;
        }

        @Override
        public Map<RowChange, WaitReason> among(List<RowChange> changes) {
            return lookUp(() -> finder().among(changes)).orElse(Map.of());
        }

        @Override
        public List<RowChange> removeOutdated(List<RowChange> changes) {
            return lookUp(() -> {
                        List<RowChange> removed = finder().removeOutdated(changes);
                        commit();
                        return removed;
                    })
                    .orElse(List.of());
        }

        private BlockedChangeFinder finder() {
            return new BlockedChangeFinder(connection, definitions, config);
        }
    }
}
