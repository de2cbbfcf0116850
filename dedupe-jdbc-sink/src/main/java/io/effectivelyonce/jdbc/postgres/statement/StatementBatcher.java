package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.postgres.statement.StatementBlock.Execution;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.jdbc.statement.StatementRun;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the executions of one transaction with as few round trips as possible. Executions of the same statement are made
 * consecutive ({@link StatementGroups}) and combined. Executions that have to run row by row go to the
 * {@link StatementBlock}, or, if no block can be used, into messages with several statements.
 */
final class StatementBatcher {
    /**
     * Limits the statements in one message. More would save little, because such a message is parsed each time, and the
     * driver waits for results every 64 kB anyway.
     */
    private static final int MAX_STATEMENTS_IN_MESSAGE = 64;

    /** Fewer consecutive executions of a statement than this aren't worth a separate round trip. */
    private static final int FEW = 16;

    private final PostgresStatements statements;
    private final LockTimeout lockTimeout;
    private final BatchOrder order;

    /** The executions that wait to be sent row by row, in their order. {@link #flush} sends them. */
    private final List<Execution> pending = new ArrayList<>();

    /** Names the statement that a batch is running, for error messages. */
    private Object running = "no statement";

    StatementBatcher(PostgresStatements statements, LockTimeout lockTimeout, BatchOrder order) {
        this.statements = statements;
        this.lockTimeout = lockTimeout;
        this.order = order;
    }

    /**
     * Runs the executions of a single event in the current transaction. Each statement is sent separately and exactly
     * as configured, so that an error identifies the statement that failed, and can't come from combining executions.
     *
     * @throws DatabaseException if the server rejects a statement
     */
    void runAlone(List<StatementRun> inEventOrder) throws DatabaseException {
        for (List<StatementRun> same : byStatement(inEventOrder)) {
            StatementExecutor executor = statements.executor(same.get(0).statement());
            try {
                for (List<StatementRun> part : RunOrder.fittingMemory(same)) {
                    executor.runEach(executor.arguments(part));
                }
            } catch (SQLException e) {
                throw SqlStateClassifier.ofStatement(
                        DatabaseKind.POSTGRES, executor.toString(), executor.describeParameters(), e);
            }
        }
    }

    /**
     * Runs the executions of several events in the current transaction.
     *
     * @throws DatabaseException if the server rejects a statement
     */
    void runBatch(List<StatementRun> inEventOrder) throws DatabaseException {
        try {
            List<StatementPlan> plans = inEventOrder.stream()
                    .map(run -> statements.executor(run.statement()))
                    .distinct()
                    .map(StatementExecutor::plan)
                    .toList();
            chooseLockTimeout(plans);
            if (statements.batchRestriction().isPresent()) {
                runGroup(statements.arranged(order, inEventOrder));
                return;
            }
            for (List<StatementRun> group : groups(inEventOrder)) {
                runGroup(group);
            }
            statements.checkAppendedTables(plans);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, running.toString(), e);
        }
    }

    /** Arranges the executions in the order in which they are sent, and splits them wherever the statement changes. */
    private List<List<StatementRun>> byStatement(List<StatementRun> inEventOrder) {
        return RunOrder.adjacent(statements.arranged(order, inEventOrder));
    }

    private List<List<StatementRun>> groups(List<StatementRun> inEventOrder) {
        return order == BatchOrder.STATEMENT
                ? byStatement(inEventOrder)
                : statements.groups().of(inEventOrder).stream()
                        .map(group -> statements.arranged(order, group))
                        .toList();
    }

    private void runGroup(List<StatementRun> group) throws SQLException, DatabaseException {
        for (List<StatementRun> fitting : RunOrder.fittingMemory(group)) {
            runParts(RunOrder.adjacent(fitting));
        }
    }

    /** @param parts the executions in their order, split wherever the statement changes */
    private void runParts(List<List<StatementRun>> parts) throws SQLException, DatabaseException {
        for (List<StatementRun> same : parts) {
            StatementExecutor executor = statements.executor(same.get(0).statement());
            boolean together = statements.batchRestriction().isEmpty() && (parts.size() == 1 || same.size() >= FEW);
            if (together && executor.plan().combines()) {
                // The combined executions may be sent immediately, so the pending executions have to be sent first.
                flush();
                running = executor;
            }
            List<List<String>> rowByRow = together ? executor.runCombined(same) : executor.arguments(same);
            add(executor, rowByRow);
        }
        flush();
    }

    /** Shortens the lock timeout if the batch runs no code of the user's. Even an insert can meet a row lock. */
    private void chooseLockTimeout(List<StatementPlan> plans) throws SQLException {
        if (!plans.isEmpty() && plans.stream().allMatch(statements::runsOnlyHarmlessCode)) {
            lockTimeout.shorten();
        }
    }

    private void add(StatementExecutor executor, List<List<String>> executions) {
        executions.forEach(arguments -> pending.add(new Execution(executor, arguments)));
    }

    private void flush() throws SQLException {
        if (pending.isEmpty()) {
            return;
        }
        StatementExecutor first = pending.get(0).statement();
        boolean same = pending.stream().allMatch(each -> each.statement() == first);
        running = same ? first : "one of the statements";
        if (pending.size() >= StatementBlock.FEW && statements.block().isPresent()) {
            statements.block().get().run(pending);
        } else if (same) {
            first.runEach(pending.stream().map(Execution::arguments).toList());
        } else {
            for (int from = 0; from < pending.size(); from += MAX_STATEMENTS_IN_MESSAGE) {
                sendInOneMessage(pending.subList(from, Math.min(pending.size(), from + MAX_STATEMENTS_IN_MESSAGE)));
            }
        }
        pending.clear();
    }

    private void sendInOneMessage(List<Execution> executions) throws SQLException {
        List<StatementExecutor> executors =
                executions.stream().map(Execution::statement).toList();
        try (PreparedStatement combined = statements.prepareAsOneMessage(executors)) {
            int offset = 0;
            for (Execution execution : executions) {
                StatementExecutor.bind(combined, offset, execution.arguments());
                offset += execution.arguments().size();
            }
            boolean isResultSet = combined.execute();
            for (StatementExecutor executor : executors) {
                executor.readResult(combined, isResultSet);
                isResultSet = combined.getMoreResults();
            }
        }
    }
}
