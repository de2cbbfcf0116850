package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.sharing.SqlText;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.postgresql.PGStatement;

/** The configured statements on one connection, each described by the server. */
public final class PreparedStatements implements Statements {
    private final Connection connection;
    private final List<StatementExecutor> byPosition;
    private final StatementGroups groups;
    private final CatalogVersion version;
    private final Optional<SharedState> shared;
    private Optional<ServerLoop> loop = Optional.empty();
    private List<String> withoutLoop = List.of();

    private PreparedStatements(
            Connection connection,
            List<StatementExecutor> byPosition,
            CatalogVersion version,
            Optional<SharedState> shared) {
        this.connection = connection;
        this.byPosition = byPosition;
        this.groups = new StatementGroups(byPosition);
        this.version = version;
        this.shared = shared;
    }

    /**
     * Lets the server describe the statements. Must be called outside of transactions.
     *
     * @throws DatabaseException if a statement is invalid or the server fails
     */
    public static PreparedStatements describe(Connection connection, JdbcSinkConfig config) throws DatabaseException {
        List<StatementConfig> statements = config.statements();
        Reached reached = reached(connection, statements);
        List<StatementExecutor> executors = new ArrayList<>();
        for (StatementConfig statement : statements) {
            try {
                executors.add(new StatementExecutor(connection, statement));
            } catch (SQLException e) {
                throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "statement '" + statement + "'", e);
            }
        }
        PreparedStatements described = new PreparedStatements(
                connection,
                executors,
                reached.version(),
                config.transactionPerEvent().forStatements(reached.reach().sharedState()));
        if (!executors.isEmpty()) {
            described.prepareLoop(reached.reach());
        }
        return described;
    }

    private void prepareLoop(PostgresReach reach) throws DatabaseException {
        try {
            loop = Optional.of(ServerLoop.of(connection, byPosition, reach));
        } catch (NotCombinableException e) {
            withoutLoop = List.of("It can't run in a loop on the server, because " + e.getMessage() + ".");
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "preparing the loop of statements", e);
        }
    }

    /** What the statements reach, and a version of the catalog in which they do. */
    private record Reached(PostgresReach reach, CatalogVersion version) {}

    private static Reached reached(Connection connection, List<StatementConfig> statements) throws DatabaseException {
        List<TableStatement> parsed = statements.stream()
                .flatMap(each -> TableStatement.find(each.sql()).stream())
                .toList();
        List<SqlText> texts = statements.stream()
                .map(each -> PostgresReach.statement(
                        "statement '" + each + "'", each.sql().driverText()))
                .toList();
        try {
            while (true) {
                PostgresReach reach = PostgresReach.read(connection, texts);
                Set<String> tables = new HashSet<>(reach.tables());
                Set<String> functions = new TreeSet<>(reach.functions());
                for (TableStatement statement : parsed) {
                    functions.addAll(CalledFunctions.of(statement));
                }
                parsed.forEach(statement -> tables.add(statement.table()));
                CatalogVersion version = CatalogVersion.read(connection, tables, List.copyOf(functions));
                if (reach.isCurrent(connection)) {
                    return new Reached(reach, version);
                }
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(
                    DatabaseKind.POSTGRES, "looking at the tables of the statements", e);
        }
    }

    @Override
    public Optional<SharedState> sharedState() {
        return shared;
    }

    @Override
    public int preEncode(StatementRun run) {
        StatementExecutor executor = executor(run.statement());
        try {
            Optional<ByteBuffer> row = executor.plan()
                    .copy()
                    .flatMap(TextCopy::binary)
                    .flatMap(copy -> copy.encode(executor.encoder().of(run.arguments())));
            row.ifPresent(bytes -> run.preEncoded().set(new StatementRun.PreEncodedRow(executor.encoder(), bytes)));
            return row.map(ByteBuffer::capacity).orElse(0);
        } catch (RuntimeException invalid) {
            // a duplicate needs no row, and for a new event the writer finds the error again
            return 0;
        }
    }

    @Override
    public boolean isCurrent() throws DatabaseException {
        try {
            return version.isCurrent(connection);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "looking for altered tables", e);
        }
    }

    /** The message that commits, or fails if the tables are no longer those for which the statements were planned. */
    public PreparedStatement commitIfCurrent() throws SQLException {
        return version.commitIfCurrent(connection);
    }

    @Override
    public List<StatementExplanation> explain(BatchOrder order) {
        return byPosition.stream()
                .map(each -> each.plan()
                        .explanation()
                        .with(
                                order == BatchOrder.EVENT && (each.plan().combines() || loop.isEmpty())
                                        ? groups.limit(each).stream().toList()
                                        : List.of()))
                .map(each ->
                        each.with(each.method() == StatementExplanation.Method.ROW_BY_ROW ? withoutLoop : List.of()))
                .map(each -> shared.map(each::separated).orElse(each))
                .toList();
    }

    @Override
    public List<String> arguments(StatementRun run) {
        return executor(run.statement()).encoder().of(run.arguments());
    }

    @Override
    public void run(List<StatementRun> inEventOrder, BatchOrder order, boolean alone) throws DatabaseException {
        new StatementBatcher(this, shared.isPresent() ? BatchOrder.EVENT : order, alone).run(inEventOrder);
    }

    Optional<ServerLoop> loop() {
        return loop;
    }

    StatementGroups groups() {
        return groups;
    }

    StatementExecutor executor(StatementConfig statement) {
        return byPosition.get(statement.position());
    }

    @Override
    public boolean altered(List<StatementRun> runs) throws DatabaseException {
        try {
            for (StatementExecutor executor : runs.stream()
                    .map(run -> executor(run.statement()))
                    .distinct()
                    .toList()) {
                if (executor.altered(connection)) {
                    return true;
                }
            }
            return false;
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "looking for altered tables", e);
        }
    }

    /** Combines several statements into one message, which the server parses for this single use. */
    PreparedStatement combined(List<StatementExecutor> executors) throws SQLException {
        PreparedStatement combined = connection.prepareStatement(
                executors.stream().map(StatementExecutor::sql).collect(Collectors.joining("\n;\n")));
        combined.setFetchSize(ConnectionFactory.ALL_ROWS);
        combined.unwrap(PGStatement.class).setPrepareThreshold(0);
        return combined;
    }

    /** Clears the batches that a transaction left behind when it was rolled back. */
    public void clearBatches() throws SQLException {
        for (StatementExecutor executor : byPosition) {
            executor.clearBatch();
        }
    }
}
