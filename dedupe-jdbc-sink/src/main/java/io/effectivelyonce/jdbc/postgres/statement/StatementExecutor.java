package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.BoundValue;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.statement.AffectedRows;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import io.effectivelyonce.jdbc.statement.StatementRun;
import java.sql.Connection;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.postgresql.PGStatement;

/**
 * Executes one configured statement on one connection, with the parameter types that the server has reported for it.
 */
public final class StatementExecutor {
    private final StatementConfig statement;
    private final String sql;
    private final PreparedStatement prepared;
    private final List<String> types;
    private final List<KeyType> sortTypes;
    private final boolean returnsRows;
    private final StatementBranch branch;
    private final StatementPlan plan;
    private final CombinedExecution combined;
    private final ArgumentEncoder encoder;

    /**
     * Describes and plans the statement. It must be called outside of transactions.
     *
     * @param sharesTransaction whether the user has chosen one transaction for all events of a batch
     */
    StatementExecutor(CatalogCache catalog, StatementConfig statement, boolean sharesTransaction)
            throws SQLException, DatabaseException {
        Connection connection = catalog.connection();
        this.statement = statement;
        this.sql = statement.sql().bareDriverText();
        this.prepared = connection.prepareStatement(sql);
        prepared.setFetchSize(ConnectionFactory.ALL_ROWS);
        if (statement.sql().expression().hasRelativeTime()) {
            // In a statement that stays prepared on the server, 'now' would stay the time at which it was parsed.
            prepared.unwrap(PGStatement.class).setPrepareThreshold(0);
        }
        this.types = types(prepared);
        this.encoder = ArgumentEncoder.of(StatementParameter.in(statement), statement, catalog.types(types));
        Optional<String> problem = ParameterTypeRule.problem(connection, statement, types, encoder.types());
        if (problem.isPresent()) {
            throw DatabaseException.configuration(problem.get());
        }
        this.sortTypes = statement.sortTypes(encoder.types());
        this.returnsRows = returnsRows(connection, sql, () -> {});
        this.branch = StatementBranch.of(statement, types, returnsRows);
        this.plan = new StatementPlan(catalog, statement, types, sharesTransaction);
        this.combined = new CombinedExecution(connection, this, plan);
    }

    /**
     * Lets the server describe the statement, which reveals missing tables and columns before any record is written.
     */
    public static void describe(Connection connection, StatementConfig statement) throws SQLException {
        returnsRows(connection, statement.sql().driverText(), () -> {});
    }

    static List<String> types(PreparedStatement prepared) throws SQLException {
        ParameterMetaData parameters = prepared.getParameterMetaData();
        List<String> types = new ArrayList<>();
        for (int i = 1; i <= parameters.getParameterCount(); i++) {
            types.add(parameters.getParameterTypeName(i));
        }
        return types;
    }

    /**
     * Returns whether the server now infers different parameter types. A line break is appended to the SQL, because the
     * driver caches descriptions by their SQL.
     */
    boolean altered(Connection connection) throws SQLException {
        try (PreparedStatement current = connection.prepareStatement(sql() + "\n")) {
            return !PostgresType.named(connection, types(current)).equals(encoder.types());
        }
    }

    /** Returns the names and types of the parameters, for error messages. */
    List<BoundValue> describeParameters() {
        return IntStream.range(0, parameterCount())
                .mapToObj(i -> new BoundValue(
                        "parameter :" + statement.sql().parameters().get(i),
                        encoder.types().get(i).name()))
                .toList();
    }

    /**
     * Returns whether the statement has a result set. To describe a statement, the driver prepares it on the server
     * under a name, and doesn't deallocate it. Behind a pooler, another client may get the same server connection and
     * use the same name. So the statement is described and deallocated in one transaction.
     *
     * @param whileLocked runs in that transaction, which then holds the locks of the statement's tables
     */
    static boolean returnsRows(Connection connection, String sql, Sql.Work whileLocked) throws SQLException {
        boolean autocommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try (Statement command = connection.createStatement();
                PreparedStatement described = connection.prepareStatement(sql)) {
            // Describing the statement would not begin the transaction.
            command.execute("SELECT 1");
            boolean rows = described.getMetaData() != null;
            command.execute("DEALLOCATE ALL");
            whileLocked.run();
            return rows;
        } finally {
            if (autocommit && !connection.isClosed()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    /** Returns the SQL with a question mark for each parameter. */
    String sql() {
        return sql;
    }

    StatementBranch branch() {
        return branch;
    }

    /** Returns whether the statement's SQL contains one of these names. */
    boolean mentions(Set<String> names) {
        return !Collections.disjoint(statement.sql().expression().names(), names);
    }

    /** Returns the types of the parameters as the driver names them. */
    List<String> types() {
        return types;
    }

    boolean returnsRows() {
        return returnsRows;
    }

    boolean isCall() {
        return statement.sql().verb().equals("CALL");
    }

    StatementPlan plan() {
        return plan;
    }

    List<KeyType> sortTypes() {
        return sortTypes;
    }

    int position() {
        return statement.position();
    }

    /** Returns whether the execution belongs to this statement. */
    boolean isStatementOf(StatementRun run) {
        return run.statement().position() == position();
    }

    /** Returns the key of the row that an execution writes, or empty if the key is not in its canonical format. */
    Optional<String> canonicalKey(RowKey key, StatementRun run) {
        return Optional.of(encoder.of(run.arguments())).filter(key::isCanonical).map(key::of);
    }

    int parameterCount() {
        return encoder.types().size();
    }

    ArgumentEncoder encoder() {
        return encoder;
    }

    /**
     * Binds the arguments after the first {@code offset} parameters, which belong to earlier statements of the same
     * message.
     */
    static void bind(PreparedStatement jdbcStatement, int offset, List<String> bound) throws SQLException {
        for (int i = 0; i < bound.size(); i++) {
            if (bound.get(i) == null) {
                jdbcStatement.setNull(offset + i + 1, Types.OTHER);
            } else {
                jdbcStatement.setObject(offset + i + 1, bound.get(i), Types.OTHER);
            }
        }
    }

    /**
     * Combines the executions into few SQL statements and runs those, if the plan and the arguments allow it.
     *
     * @return the executions that have to run row by row instead, in this order
     */
    List<List<String>> runCombined(List<StatementRun> runs) throws SQLException, DatabaseException {
        if (returnsRows || runs.size() == 1) {
            return arguments(runs);
        }
        return combined.run(runs.stream().map(encoder::row).toList());
    }

    List<List<String>> arguments(List<StatementRun> runs) {
        return runs.stream().map(run -> encoder.of(run.arguments())).toList();
    }

    /** Executes the statement as it was configured, for each list of arguments. */
    void runEach(List<List<String>> executions) throws SQLException {
        if (!returnsRows) {
            runBatch(prepared, executions);
            return;
        }
        // The driver rejects statements that return rows in a batch.
        for (List<String> arguments : executions) {
            bind(prepared, 0, arguments);
            readResult(prepared, prepared.execute());
        }
    }

    void runBatch(PreparedStatement jdbcStatement, List<List<String>> executions) throws SQLException {
        for (List<String> arguments : executions) {
            bind(jdbcStatement, 0, arguments);
            jdbcStatement.addBatch();
        }
        for (int affected : jdbcStatement.executeBatch()) {
            checkRows(affected);
        }
    }

    /**
     * Reads the result of one execution, which may be one of several in a message, and checks its number of rows.
     *
     * @param isResultSet whether the result is a result set, and not an update count
     */
    void readResult(PreparedStatement statement, boolean isResultSet) throws SQLException {
        checkRows(AffectedRows.of(statement, isResultSet));
    }

    /** Rejects the record if one execution has affected another number of rows than the statement's options expect. */
    void checkRows(int affected) {
        statement.checkRows(affected);
    }

    void clearBatch() throws SQLException {
        prepared.clearBatch();
    }

    @Override
    public String toString() {
        return "statement '" + statement.name() + "'";
    }
}
