package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.jdbc.statement.StatementRun;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs statements with as few round trips as possible. Executions of the same statement are brought together ({@link StatementGroups}) and
 * become one batch of any size. Statements that have to alternate are combined into messages of limited length.
 */
final class StatementBatcher {
    /** More would save little: a combined message is parsed each time, and the driver waits for results every 64 kB anyway. */
    private static final int MAX_COMBINED = 64;

    /** Fewer adjacent executions of a statement aren't worth a round trip of their own. */
    private static final int FEW = 16;

    private final PreparedStatements statements;
    private final BatchOrder order;
    private final boolean alone;
    private final List<StatementExecutor> executors = new ArrayList<>();
    private final List<StatementRun> runs = new ArrayList<>();

    /** The statement that is running, for error messages. */
    private Object running = "no statement";

    /**
     * @param alone whether each statement is sent separately, which shows the one that failed
     */
    StatementBatcher(PreparedStatements statements, BatchOrder order, boolean alone) {
        this.statements = statements;
        this.order = order;
        this.alone = alone;
    }

    /**
     * Runs the statements.
     *
     * @throws DatabaseException if the server refuses a statement
     */
    void run(List<StatementRun> inEventOrder) throws DatabaseException {
        try {
            if (!alone && statements.sharedState().isPresent()) {
                runGroup(RunOrder.adjacent(RunOrder.arranged(order, inEventOrder)));
                return;
            }
            List<List<StatementRun>> groups = alone || order == BatchOrder.STATEMENT
                    ? RunOrder.adjacent(RunOrder.arranged(order, inEventOrder))
                    : statements.groups().of(inEventOrder).stream()
                            .map(group -> RunOrder.arranged(order, group))
                            .toList();
            for (List<StatementRun> group : groups) {
                runGroup(RunOrder.adjacent(group));
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(
                    DatabaseKind.POSTGRES,
                    running.toString(),
                    alone && running instanceof StatementExecutor executor ? executor.given() : List.of(),
                    e);
        }
    }

    private void runGroup(List<List<StatementRun>> parts) throws SQLException, DatabaseException {
        for (List<StatementRun> same : parts) {
            StatementExecutor executor = statements.executor(same.get(0).statement());
            if (parts.size() == 1 || same.size() >= FEW) {
                flush();
                running = executor;
                // a single event runs as it was configured, so that its failure is its own
                executor.run(same, alone || statements.sharedState().isPresent());
            } else {
                for (StatementRun run : same) {
                    add(executor, run);
                }
            }
        }
        flush();
    }

    private void add(StatementExecutor executor, StatementRun run) throws SQLException {
        executors.add(executor);
        runs.add(run);
        if (runs.size() >= MAX_COMBINED) {
            flush();
        }
    }

    private void flush() throws SQLException {
        if (!runs.isEmpty()) {
            runCombined();
            executors.clear();
            runs.clear();
        }
    }

    private void runCombined() throws SQLException {
        running = "one of the statements";
        try (PreparedStatement combined = statements.combined(executors)) {
            int offset = 0;
            for (int i = 0; i < executors.size(); i++) {
                executors.get(i).bind(combined, offset, runs.get(i).arguments());
                offset += executors.get(i).parameters();
            }
            boolean rows = combined.execute();
            for (StatementExecutor executor : executors) {
                executor.readResult(combined, rows);
                rows = combined.getMoreResults();
            }
        }
    }
}
