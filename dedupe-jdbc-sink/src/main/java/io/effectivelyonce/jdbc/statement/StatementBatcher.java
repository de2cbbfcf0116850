package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.SqlStateClassifier;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Runs statements with as few round trips as possible. Executions of the same statement are brought together ({@link StatementGroups}) and
 * become one batch of any size. Statements that have to alternate are combined into messages of limited length.
 */
public final class StatementBatcher {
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
    public StatementBatcher(PreparedStatements statements, BatchOrder order, boolean alone) {
        this.statements = statements;
        this.order = order;
        this.alone = alone;
    }

    /**
     * Runs the statements.
     *
     * @throws DatabaseException if the server refuses a statement
     */
    public void run(List<StatementRun> inEventOrder) throws DatabaseException {
        try {
            List<List<StatementRun>> groups = alone || order == BatchOrder.STATEMENT
                    ? adjacent(arranged(order, inEventOrder))
                    : statements.groups().of(inEventOrder).stream()
                            .map(group -> arranged(order, group))
                            .toList();
            for (List<StatementRun> group : groups) {
                runGroup(adjacent(group));
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(
                    running.toString(),
                    alone && running instanceof StatementExecutor executor ? executor.given() : List.of(),
                    e);
        }
    }

    /** The executions in the order in which they are sent. Every sort is stable, so equal ones stay in event order. */
    static List<StatementRun> arranged(BatchOrder order, List<StatementRun> inEventOrder) {
        if (order == BatchOrder.STATEMENT) {
            return inEventOrder.stream()
                    .sorted(Comparator.comparingInt(
                                    (StatementRun run) -> run.statement().position())
                            .thenComparing(StatementRun::sortKey))
                    .toList();
        }
        return adjacent(inEventOrder).stream()
                .flatMap(same -> same.get(0).statement().sorts()
                        ? same.stream().sorted(Comparator.comparing(StatementRun::sortKey))
                        : same.stream())
                .toList();
    }

    /** Cuts the executions wherever the statement changes. */
    private static List<List<StatementRun>> adjacent(List<StatementRun> runs) {
        List<List<StatementRun>> parts = new ArrayList<>();
        int from = 0;
        for (int at = 1; at <= runs.size(); at++) {
            if (at == runs.size()
                    || runs.get(at).statement().position()
                            != runs.get(from).statement().position()) {
                parts.add(runs.subList(from, at));
                from = at;
            }
        }
        return parts;
    }

    private void runGroup(List<List<StatementRun>> parts) throws SQLException, DatabaseException {
        for (List<StatementRun> same : parts) {
            StatementExecutor executor = statements.executor(same.get(0).statement());
            if (parts.size() == 1 || same.size() >= FEW) {
                flush();
                running = executor;
                // a single event runs as it was configured, so that its failure is its own
                executor.run(same, alone);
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
