package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.postgresql.PGStatement;

/**
 * Runs the configured statements on one PostgreSQL connection, with the parameter types and plans that were determined
 * when it was opened.
 *
 * <ul>
 *   <li>A <em>run</em>, or execution, is one statement with the arguments of one event. Each statement has an
 *       <em>executor</em>.
 *   <li>A <em>plan</em> is the sink's, not the server's. It says how the runs of a statement may be <em>combined</em>,
 *       as by COPY or arrays. That needs a <em>footprint</em>, which lists all that a run can read or change.
 *   <li>Runs can also be sent in a DO block. A {@link StatementBlock} stays in the current transaction, whereas the
 *       commit loop commits each event separately.
 * </ul>
 */
public final class PostgresStatements implements Statements {
    private final Connection connection;
    private final LockTimeout lockTimeout;
    /** One executor for each configured statement, at the index of its position. */
    private final List<StatementExecutor> executors = new ArrayList<>();

    /** The executors without those of the fallbacks. A fallback runs alone, so it has no influence on batches. */
    private final List<StatementExecutor> ordinary;

    private final StatementGroups groups;

    private final StatementMigrationChecks migrations;

    /** Is true if events provably have the same result in a shared transaction as in separate ones. */
    private final boolean isSharingProvedSafe;

    /** Is present if the events of a batch must keep their order, or may not share a statement or a transaction. */
    private final Optional<BatchRestriction> batchRestriction;

    private final DoBlocks doBlocks;

    /** Holds the results of {@link #sharedTimestamp} by the positions of the statements. */
    private final Map<Integer, BatchRestriction> sharedTimestamps = new HashMap<>();

    /**
     * @param block is empty if there is an obstacle or no statement
     * @param obstacle why the statements can run neither in a block nor in the commit loop, if they can't
     */
    private record DoBlocks(Optional<StatementBlock> block, Optional<String> obstacle) {}

    private PostgresStatements(Connection connection, JdbcSinkConfig config, LockTimeout lockTimeout)
            throws DatabaseException {
        this.connection = connection;
        this.lockTimeout = lockTimeout;
        // This names the current step in the error message.
        String doing = "inspecting the tables of the statements";
        try {
            // The digests are read first, so that any migration during the following steps makes them outdated.
            this.migrations = new StatementMigrationChecks(connection, config.allStatements());
            CatalogCache catalog = new CatalogCache(connection);
            for (StatementConfig statement : config.allStatements()) {
                doing = "statement '" + statement + "'";
                boolean sharesTransaction = config.transactionPerEvent() == TransactionPerEvent.NEVER;
                executors.add(new StatementExecutor(catalog, statement, sharesTransaction));
            }
            this.ordinary = List.copyOf(executors.subList(0, config.statements().size()));
            doing = "inspecting the tables of the statements";
            SharedTransactionProof proof = new SharedTransactionProof();
            Optional<BatchRestriction> sharingObstacle = proof.obstacle(
                    catalog,
                    config,
                    ordinary.stream().map(StatementExecutor::plan).toList());
            if (sharingObstacle.isEmpty() && config.transactionPerEvent() == TransactionPerEvent.AUTO) {
                sharedTimestamps.putAll(proof.sharedTimestamps());
            }
            this.isSharingProvedSafe = sharingObstacle.isEmpty();
            doing = "preparing the loop of statements";
            this.doBlocks = prepareDoBlocks(catalog, /* runsOtherCode= */ sharingObstacle.isPresent());
            this.batchRestriction = chooseRestriction(config, sharingObstacle, doBlocks.obstacle());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, doing, e);
        }
        this.groups = new StatementGroups(ordinary, config.batchOrderAdvice());
    }

    /**
     * Lets the server describe the statements. Must be called outside of transactions.
     *
     * @throws DatabaseException if a statement is invalid or the server fails
     */
    public static PostgresStatements describe(Connection connection, JdbcSinkConfig config, LockTimeout lockTimeout)
            throws DatabaseException {
        return new PostgresStatements(connection, config, lockTimeout);
    }

    /** @param runsOtherCode whether the statements may run code that is not in their text, such as triggers */
    private DoBlocks prepareDoBlocks(CatalogCache catalog, boolean runsOtherCode) throws SQLException {
        try {
            if (runsOtherCode) {
                DoBlockCheck.refuseIfCodeCouldNotice(connection);
            }
            Optional<StatementBlock> block =
                    ordinary.isEmpty() ? Optional.empty() : Optional.of(StatementBlock.of(catalog, ordinary));
            return new DoBlocks(block, /* obstacle= */ Optional.empty());
        } catch (NotCombinableException e) {
            return new DoBlocks(/* block= */ Optional.empty(), Optional.of(e.getMessage()));
        }
    }

    /**
     * ALWAYS gives each event a transaction, whatever is found here. AUTO does so if there is a sharing obstacle, and
     * NEVER ignores that obstacle.
     *
     * @param sharingObstacle says why the events may not share a transaction, if they may not
     */
    private Optional<BatchRestriction> chooseRestriction(
            JdbcSinkConfig config, Optional<BatchRestriction> sharingObstacle, Optional<String> loopObstacle)
            throws SQLException {
        TransactionPerEvent setting = config.transactionPerEvent();
        List<BatchRestriction> found = sharingObstacle.isPresent() && setting == TransactionPerEvent.AUTO
                ? List.of(commitEachEvent(config, sharingObstacle.get(), loopObstacle))
                : keepOrderForSequenceReaders();
        return setting.forStatements(found);
    }

    /** Returns the restriction by which the commit loop commits each event if it can, and otherwise the sink does. */
    private BatchRestriction commitEachEvent(
            JdbcSinkConfig config, BatchRestriction sharingObstacle, Optional<String> loopObstacle)
            throws SQLException {
        if (loopObstacle.isPresent()) {
            return DoBlockCheck.withoutLoop(sharingObstacle, loopObstacle.get());
        }
        // This still falls back to the sink if there is no offsets table, or if a trial commit in a loop fails.
        String sql = ordinary.stream().map(StatementExecutor::sql).collect(Collectors.joining("\n"));
        return DoBlockCheck.separateCommits(
                connection, sharingObstacle, config.offsets().isPresent(), sql);
    }

    /** Statements that read a sequence's last value must keep their order, even in a shared transaction. */
    private List<BatchRestriction> keepOrderForSequenceReaders() {
        return ordinary.stream()
                .filter(each -> each.mentions(Set.of("currval", "lastval")))
                .map(each ->
                        new BatchRestriction(BatchRestriction.Need.EVENT_ORDER, each + " uses currval() or lastval()"))
                .toList();
    }

    public boolean canRunInLoop() {
        return doBlocks.obstacle().isEmpty();
    }

    /** Returns the executions of one event in the form that the server's commit loop takes. */
    public List<StatementBranch.Execution> inLoop(List<StatementRun> ofEvent) {
        List<StatementBranch.Execution> executions = new ArrayList<>(ofEvent.size());
        for (StatementRun run : arranged(BatchOrder.EVENT, ofEvent)) {
            executions.add(executor(run.statement()).branch().with(arguments(run)));
        }
        return executions;
    }

    @Override
    public Optional<BatchRestriction> batchRestriction() {
        return batchRestriction;
    }

    @Override
    public Optional<BatchRestriction> sharedTimestamp(StatementConfig statement) {
        return Optional.ofNullable(sharedTimestamps.get(statement.position()));
    }

    @Override
    public List<StatementExplanation> explain(BatchOrder order) {
        return ordinary.stream()
                .map(each ->
                        explain(each, order).with(sharedTimestamp(each.plan().config())))
                .toList();
    }

    private StatementExplanation explain(StatementExecutor executor, BatchOrder order) {
        StatementExplanation explanation = executor.plan().explanation();
        if (batchRestriction.isPresent()) {
            return explanation.separated(batchRestriction.get());
        }
        // The block takes runs of different statements in any order, so with a block only combining needs adjacent
        // runs.
        boolean gainsFromBeingConsecutive =
                executor.plan().combines() || doBlocks.block().isEmpty();
        if (order == BatchOrder.EVENT && gainsFromBeingConsecutive) {
            explanation =
                    explanation.with(groups.whyNotConsecutive(executor).stream().toList());
        }
        if (doBlocks.obstacle().isPresent() && explanation.method() == StatementExplanation.Method.ROW_BY_ROW) {
            explanation = explanation.with(List.of("It can't run in a loop on the server, because "
                    + doBlocks.obstacle().get() + "."));
        }
        return explanation;
    }

    @Override
    public List<String> arguments(StatementRun run) {
        return executor(run.statement()).encoder().of(run.arguments());
    }

    /** @param alone whether the runs belong to a single event that has the transaction to itself */
    @Override
    public void run(List<StatementRun> inEventOrder, BatchOrder order, boolean alone) throws DatabaseException {
        StatementBatcher batcher =
                new StatementBatcher(this, lockTimeout, batchRestriction.isPresent() ? BatchOrder.EVENT : order);
        if (!alone) {
            // A batch compares the catalog later, by commitIfCurrent().
            batcher.runBatch(inEventOrder);
            return;
        }
        if (inEventOrder.isEmpty()) {
            return;
        }
        migrations.checkBeforeSingleEvent();
        try {
            batcher.runAlone(inEventOrder);
        } catch (RecordException e) {
            // The record may be invalid only for the outdated types.
            migrations.checkAfterSingleEvent();
            throw e;
        }
        migrations.checkAfterSingleEvent();
    }

    /** Returns the statement that commits a batch, or fails if a migration may have made the plans wrong. */
    public PreparedStatement commitIfCurrent() throws SQLException {
        return migrations.commitIfPlansAreCurrent();
    }

    /** Makes the same check without a commit. It is used before the commit loop, and after a batch has failed. */
    @Override
    public boolean isCurrent() throws DatabaseException {
        return migrations.arePlansCurrent();
    }

    /**
     * Returns whether the server may now infer different types for the parameters of these runs, so that a migration
     * could explain the failure of their event. Must be called between transactions.
     */
    @Override
    public boolean altered(List<StatementRun> runs) throws DatabaseException {
        return migrations.mayParameterTypesDiffer(
                runs.stream().map(run -> executor(run.statement())).distinct().toList());
    }

    /**
     * Requests a repeat if a table has been altered to which the triggers of combined statements append rows. A batch
     * calls this after its writes, because its commit doesn't check those tables.
     */
    void checkAppendedTables(List<StatementPlan> plans) throws SQLException, RepeatException {
        for (StatementPlan plan : plans) {
            if (plan.combines()) {
                tablesWrittenBy(plan).appending().checkCurrent(connection);
            }
        }
    }

    List<StatementRun> arranged(BatchOrder order, List<StatementRun> runs) {
        return RunOrder.arranged(order, runs, statement -> executor(statement).sortTypes());
    }

    /**
     * Returns whether a statement and its tables are proved to run no code that could catch an error, such as that of a
     * shortened lock timeout.
     */
    boolean runsOnlyHarmlessCode(StatementPlan plan) {
        // Either proof covers the statement's own SQL, and without a target table the first also covers the tables.
        boolean isSqlHarmless = isSharingProvedSafe || plan.footprint().isPresent();
        return isSqlHarmless
                && (plan.target().isEmpty() || tablesWrittenBy(plan).runsOnlyHarmlessCode());
    }

    /** Returns the plan's target table, which must be known, with its partitions and the tables of its cascades. */
    private static ReachedTables tablesWrittenBy(StatementPlan plan) {
        return plan.target().orElseThrow().reached();
    }

    Optional<StatementBlock> block() {
        return doBlocks.block();
    }

    StatementGroups groups() {
        return groups;
    }

    StatementExecutor executor(StatementConfig statement) {
        return executors.get(statement.position());
    }

    /** Combines several statements into one message, which the server parses for this single use. */
    PreparedStatement prepareAsOneMessage(List<StatementExecutor> inMessage) throws SQLException {
        PreparedStatement combined = connection.prepareStatement(
                inMessage.stream().map(StatementExecutor::sql).collect(Collectors.joining("\n;\n")));
        combined.setFetchSize(ConnectionFactory.ALL_ROWS);
        combined.unwrap(PGStatement.class).setPrepareThreshold(0);
        return combined;
    }

    /** Clears the driver's batches that a rolled-back transaction has left behind. */
    public void clearBatches() throws SQLException {
        for (StatementExecutor executor : executors) {
            executor.clearBatch();
        }
    }
}
