package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.claims.BeginStatement;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.claims.SharedConsumerCheck;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sql.SqlFragments;
import io.effectivelyonce.jdbc.statement.PreparedStatements;
import io.effectivelyonce.jdbc.table.BlockedRows;
import io.effectivelyonce.jdbc.table.CopyRules;
import io.effectivelyonce.jdbc.table.TableWriter;
import io.effectivelyonce.postgres.ConnectionConfig;
import io.effectivelyonce.postgres.ConnectionFactory;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.PoolerDetector;
import io.effectivelyonce.postgres.RefreshableConnectionConfig;
import io.effectivelyonce.postgres.SqlStateClassifier;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection, ready to write: the sink's own tables exist and have the right columns, and the server has described every
 * statement.
 *
 * <p>Nothing is set on the session itself, because a transaction pooler shares it with other clients. The isolation level and
 * timeouts are set inside each transaction, in the message of its first statement.
 */
final class WriteSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteSession.class);

    private final Connection connection;
    private final PreparedStatements statements;
    private final Optional<TableWriter> tables;
    private final BeginStatement beginStatement;
    private final Optional<CopyRules> copyRules;

    private WriteSession(
            Connection connection,
            PreparedStatements statements,
            Optional<TableWriter> tables,
            BeginStatement beginStatement,
            Optional<CopyRules> copyRules) {
        this.connection = connection;
        this.statements = statements;
        this.tables = tables;
        this.beginStatement = beginStatement;
        this.copyRules = copyRules;
    }

    /**
     * Connects and checks everything that the configuration names.
     *
     * @param connectedBefore whether this task has opened a session before; if so, missing tables aren't replaced by empty ones
     * @param onConnect receives the connection immediately, so that another thread can close it if a later step hangs
     */
    static WriteSession open(
            JdbcSinkConfig config,
            RefreshableConnectionConfig connectionConfig,
            boolean connectedBefore,
            Consumer<Connection> onConnect)
            throws DatabaseException {
        ConnectionConfig current = connectionConfig.current();
        Connection connection = null;
        WriteSession session = null;
        try {
            connection = ConnectionFactory.connect(current);
            onConnect.accept(connection);
            new PoolerDetector(current).adapt(connection);
            session = prepare(config, connectionConfig, connectedBefore, connection);
            ConnectionFactory.waitFor(connection, session.beginStatement.statementLimit(), current);
            connection.setAutoCommit(false);
            return session;
        } catch (SQLException e) {
            session = null;
            throw SqlStateClassifier.beforeAnyRecord("connecting to the database", e);
        } finally {
            if (session == null) {
                closeQuietly(connection);
            }
        }
    }

    private static WriteSession prepare(
            JdbcSinkConfig config, ConnectionFactory others, boolean connectedBefore, Connection connection)
            throws SQLException, DatabaseException {
        if (config.claims().isPresent()) {
            new ClaimsTable(config.claims().get()).prepare(connection, connectedBefore, config.offsets());
        }
        if (config.offsets().isPresent()) {
            new OffsetsTable(config.offsets().get()).prepare(connection, connectedBefore);
        }
        PreparedStatements statements = PreparedStatements.describe(connection, config.statements());
        Optional<TableWriter> tables = config.table().map(rows -> new TableWriter(connection, others, rows));
        if (tables.isPresent()) {
            tables.get()
                    .prepareGuardTable(
                            connectedBefore || OffsetsTable.consumerHasWritten(connection, config.offsets()));
        }
        Optional<CopyRules> rules = tables.isPresent()
                ? Optional.of(copyRules(connection, config.table().orElseThrow()))
                : Optional.empty();
        BeginStatement begin = BeginStatement.prepare(
                connection, config, rules.map(CopyRules::setting).orElse(""));
        return new WriteSession(connection, statements, tables, begin, rules);
    }

    private static CopyRules copyRules(Connection connection, TableConfig config)
            throws SQLException, DatabaseException {
        connection.setAutoCommit(false);
        CopyRules rules = CopyRules.read(connection, config);
        connection.rollback();
        connection.setAutoCommit(true);
        if (rules.problem().isPresent()) {
            throw DatabaseException.configuration(rules.problem().get());
        }
        return rules;
    }

    /** What can make the tables differ from their source. */
    Optional<String> warning() {
        return copyRules.flatMap(CopyRules::warning);
    }

    /** The changes that are known to need the change of another row, each with the reason. Must be called between transactions. */
    Map<RowChange, BlockedRows.Reason> blocked(List<RowChange> changes) {
        return lookUp(() -> tables.orElseThrow().blockedRows().among(changes)).orElse(Map.of());
    }

    /** Commits {@link BlockedRows#removeOutdated}; empty if it fails. Must be called between transactions. */
    List<RowChange> removeOutdated(List<RowChange> changes) {
        return lookUp(() -> {
                    List<RowChange> removed = tables.orElseThrow().blockedRows().removeOutdated(changes);
                    commit();
                    return removed;
                })
                .orElse(List.of());
    }

    /** A value that changes whenever a task of the consumer writes. Must be called between transactions. */
    Optional<String> progress(OffsetsConfig offsets) {
        return lookUp(() -> new OffsetsTable(offsets).sum(connection));
    }

    private interface Lookup<T> {
        T run() throws SQLException, DatabaseException;
    }

    /** Empty if it fails; the next write then meets the cause and reports it. */
    private <T> Optional<T> lookUp(Lookup<T> lookup) {
        try {
            SqlFragments.run(connection, beginStatement.settings());
            return Optional.of(lookup.run());
        } catch (SQLException | DatabaseException | RecordException e) {
            return Optional.empty();
        } finally {
            rollback();
        }
    }

    /** Begins each transaction. */
    BeginStatement beginStatement() {
        return beginStatement;
    }

    PreparedStatements statements() {
        return statements;
    }

    /** Writes rows in table mode; empty otherwise. */
    Optional<TableWriter> tables() {
        return tables;
    }

    /** Warns of other connectors with the same consumer. Must be called between transactions. */
    void warnOf(SharedConsumerCheck others) {
        try {
            others.warning(connection).ifPresent(LOG::warn);
        } catch (SQLException e) {
            // nothing depends on the warning; if the connection is broken, the next statement fails
        } finally {
            rollback();
        }
    }

    /** Prepares a query in addition to the configured statements. */
    PreparedStatement prepare(String sql) throws SQLException {
        return connection.prepareStatement(sql);
    }

    void commit() throws DatabaseException {
        try {
            connection.commit();
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement("COMMIT", e);
        }
    }

    /** Rolls back the transaction. Returns false if that fails, because the connection can't be used any more. */
    boolean rollback() {
        try {
            statements.clearBatches();
            connection.rollback();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    boolean closed() {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }

    @Override
    public void close() {
        closeQuietly(connection);
    }

    private static void closeQuietly(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            // nothing else can be done to close it
        }
    }
}
