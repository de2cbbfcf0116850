package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.sink.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Writes changes by running the configured statements. */
public final class StatementChangeWriter implements ChangeWriter {
    private final Statements statements;
    private final JdbcSinkConfig config;

    public StatementChangeWriter(Statements statements, JdbcSinkConfig config) {
        this.statements = statements;
        this.config = config;
    }

    @Override
    public Optional<BatchRestriction> restriction(Change change) {
        for (StatementRun run : Change.Executions.in(change)) {
            Optional<BatchRestriction> sharedTimestamp = statements.sharedTimestamp(run.statement());
            if (sharedTimestamp.isPresent()) {
                return sharedTimestamp;
            }
        }
        return statements.batchRestriction();
    }

    @Override
    public List<String> explain() {
        Optional<BatchRestriction> restriction = statements.batchRestriction();
        List<String> lines =
                new ArrayList<>(List.of(config.transactionPerEvent().explain(restriction)));
        if (restriction.isEmpty()) {
            statements.explain(config.runOrder()).forEach(each -> lines.add(each.toString()));
        }
        return lines;
    }

    /** The server has described all statements when the session began. */
    @Override
    public boolean isPrepared(List<Change> changes) {
        return true;
    }

    @Override
    public void prepare(List<Change> changes) {}

    @Override
    public List<Outcome> write(List<Change> changes, Attempt attempt) throws DatabaseException {
        List<StatementRun> runs = new ArrayList<>();
        changes.forEach(change -> runs.addAll(Change.Executions.in(change)));
        statements.run(runs, config.runOrder(), attempt.isAlone());
        return Collections.nCopies(changes.size(), Outcome.APPLIED);
    }

    @Override
    public List<PlannedChange> planEach(List<Change> changes) {
        return changes.stream()
                .map(Change.Executions::in)
                .<PlannedChange>map(PlannedChange.Executions::new)
                .toList();
    }

    @Override
    public boolean isCurrent() throws DatabaseException {
        return statements.isCurrent();
    }

    @Override
    public boolean usesPlans(Change change) {
        return !Change.Executions.in(change).isEmpty();
    }

    /** {@link Statements#run} itself checks the types of the parameters. */
    @Override
    public boolean judgesByCachedTypes() {
        return false;
    }

    @Override
    public Optional<DatabaseException> altered(Change change) throws DatabaseException {
        return statements.altered(Change.Executions.in(change))
                ? Optional.of(DatabaseException.outdated("a statement's parameters may have changed type"))
                : Optional.empty();
    }

    /** A statement has the same columns for all records. */
    @Override
    public boolean hasWritten(Change change, String column) {
        return false;
    }

    @Override
    public BlockedRows blockedRows() {
        return BlockedRows.UNKNOWN;
    }
}
