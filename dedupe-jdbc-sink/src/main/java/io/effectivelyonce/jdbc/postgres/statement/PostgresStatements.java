package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.repeat.SingleEventMigrationCheck;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Array;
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

/**
 * Runs the configured statements on one PostgreSQL connection, with the parameter types and plans that were determined
 * when it was opened.
 *
 * <ul>
 *   <li>A <em>run</em>, or execution, is one statement with the arguments of one event. Each statement has an
 *       <em>executor</em>.
 *   <li>A <em>plan</em> is the sink's, not the server's. It says how the runs of a statement may be <em>combined</em>,
 *       as by COPY or arrays. That needs a <em>footprint</em>, which lists all that a run can read or change.
 *   <li>The <em>block</em> is a DO block that loops over many runs within the current transaction. The <em>commit
 *       loop</em> runs on the server too, but commits each event separately. {@link #loopObstacle} rules out both.
 *   <li>A <em>digest</em> is a hash of catalog entries, by which a migration is detected. The transaction is then
 *       repeated.
 * </ul>
 */
public final class PostgresStatements implements Statements {
    /**
     * Selects the tables whose names occur among the words of a statement. Both parameters are those words, of which
     * any may also be the table's schema.
     */
    private static final String TABLES = """
            SELECT oid::regclass::text FROM pg_class WHERE relname = ANY (?::text[]::name[]) AND relkind IN ('r', 'p', 'v', 'f')
                AND (pg_table_is_visible(oid)
                    OR relnamespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (?::text[]::name[])))
                AND has_schema_privilege(relnamespace, 'USAGE')""";

    private final Connection connection;
    private final LockTimeout lockTimeout;
    /** One executor for each configured statement, at the index of its position. */
    private final List<StatementExecutor> executors = new ArrayList<>();

    private final StatementGroups groups;

    /** Batches compare this digest, to detect any change of the catalog that could make a plan wrong. */
    private final CatalogDigest catalogDigest;

    /** A single event needs no plan, so it compares only this digest of the tables' definitions. */
    private final DefinitionDigest definitionDigest;

    /**
     * Compares the definitions after the write of a single event, and requests a repeat if they differ. The repeat
     * compares before its write: only a difference that has outlasted the rollback is a migration, and not the event's
     * own work.
     */
    private final SingleEventMigrationCheck singleEvents = new SingleEventMigrationCheck();

    /** Is true if events provably have the same result in a shared transaction as in separate ones. */
    private final boolean isSharingProvedSafe;

    /** Is present if the events of a batch must keep their order, or may not share a statement or a transaction. */
    private final Optional<BatchRestriction> batchRestriction;

    /** Runs many single executions in a loop on the server. It is empty if there is an obstacle or no statement. */
    private Optional<StatementBlock> block = Optional.empty();

    /** Says why the statements can't run in a loop on the server, if they can't. */
    private Optional<String> loopObstacle = Optional.empty();

    private PostgresStatements(Connection connection, JdbcSinkConfig config, LockTimeout lockTimeout)
            throws DatabaseException {
        this.connection = connection;
        this.lockTimeout = lockTimeout;
        // This names the current step in the error message.
        String doing = "looking at the tables of the statements";
        try {
            // The digest is read first, so that any migration during the following steps makes it outdated.
            this.catalogDigest = readCatalogDigest(config.statements());
            this.definitionDigest =
                    DefinitionDigest.read(connection, catalogDigest.digests().keySet(), catalogDigest.functions());
            for (StatementConfig statement : config.statements()) {
                doing = "statement '" + statement + "'";
                boolean sharesTransaction = config.transactionPerEvent() == TransactionPerEvent.NEVER;
                executors.add(new StatementExecutor(connection, statement, sharesTransaction));
            }
            encodeTimesAsKeysIfNeeded(config.statements());
            doing = "looking at the tables of the statements";
            Optional<BatchRestriction> sharingObstacle = SharedTransactionProof.obstacle(
                    connection, executors.stream().map(StatementExecutor::plan).toList());
            this.isSharingProvedSafe = sharingObstacle.isEmpty();
            doing = "preparing the loop of statements";
            // This sets block and loopObstacle, and restrictions() reads the latter.
            prepareLoop(/* runsOtherCode= */ sharingObstacle.isPresent());
            this.batchRestriction = config.transactionPerEvent().forStatements(restrictions(sharingObstacle, config));
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, doing, e);
        }
        this.groups = new StatementGroups(executors);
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

    /**
     * Encodes all times as keys if one of them may be a key, so that existing rows are still found. This can't be
     * decided for each parameter, because one statement can store the time by which another one finds the row.
     */
    private void encodeTimesAsKeysIfNeeded(List<StatementConfig> statements) {
        Set<String> compared = new HashSet<>();
        for (StatementConfig statement : statements) {
            compared.addAll(TableStatement.find(statement.sql())
                    .map(TableStatement::condition)
                    .orElse(statement.sql().expression())
                    .names());
        }
        if (executors.stream().anyMatch(each -> each.mayUseTimeAsKey(compared))) {
            executors.forEach(StatementExecutor::encodeTimesAsKeys);
        }
    }

    private CatalogDigest readCatalogDigest(List<StatementConfig> statements) throws SQLException {
        Set<String> tables = new HashSet<>();
        Set<String> functions = new TreeSet<>();
        for (StatementConfig statement : statements) {
            Expression all = statement.sql().expression();
            Optional<TableStatement> onOneTable = TableStatement.find(statement.sql());
            if (onOneTable.isPresent()) {
                tables.add(onOneTable.get().table());
            } else {
                Array names = Catalog.array(
                        connection,
                        all.tokens().stream()
                                .filter(Token::isName)
                                .map(Token::name)
                                .toList());
                tables.addAll(Sql.texts(connection, TABLES, names, names));
            }
            functions.addAll(onOneTable.map(CalledFunctions::calledBy).orElseGet(all::calls));
        }
        if (tables.isEmpty() && !functions.isEmpty()) {
            // Function definitions are part of each table's digest, so a statement that only calls a function needs
            // some table too.
            tables.add("pg_catalog.pg_proc");
        }
        return CatalogDigest.read(connection, tables, List.copyOf(functions));
    }

    /** @param runsOtherCode whether the statements may run code that is not in their text, such as triggers */
    private void prepareLoop(boolean runsOtherCode) throws SQLException {
        try {
            if (runsOtherCode) {
                DoBlockCheck.refuseIfCodeCouldNotice(connection);
            }
            if (!executors.isEmpty()) {
                block = Optional.of(StatementBlock.of(connection, executors));
            }
        } catch (NotCombinableException e) {
            loopObstacle = Optional.of(e.getMessage());
        }
    }

    /** @param sharingObstacle says why the events may not share a transaction, if they may not */
    private List<BatchRestriction> restrictions(Optional<BatchRestriction> sharingObstacle, JdbcSinkConfig config)
            throws SQLException {
        // Each event needs its own commit: in the commit loop if that is possible, and otherwise from the sink.
        if (sharingObstacle.isPresent() && config.transactionPerEvent() == TransactionPerEvent.AUTO) {
            return List.of(
                    loopObstacle.isPresent()
                            ? DoBlockCheck.withoutLoop(sharingObstacle.get(), loopObstacle.get())
                            : DoBlockCheck.separateCommits(
                                    connection,
                                    sharingObstacle.get(),
                                    config.offsets().isPresent()));
        }
        // Even if the user has chosen a shared transaction, statements that read a sequence's last value must keep
        // their order.
        return executors.stream()
                .filter(each -> each.mentions(Set.of("currval", "lastval")))
                .map(each ->
                        new BatchRestriction(BatchRestriction.Need.EVENT_ORDER, each + " uses currval() or lastval()"))
                .toList();
    }

    public boolean canRunInLoop() {
        return loopObstacle.isEmpty();
    }

    /** Returns the executions of one event in the form that the server's commit loop takes. */
    public List<LoopStatement.Execution> inLoop(List<StatementRun> ofEvent) {
        List<LoopStatement.Execution> executions = new ArrayList<>(ofEvent.size());
        for (StatementRun run : arranged(BatchOrder.EVENT, ofEvent)) {
            executions.add(executor(run.statement()).inLoop().with(arguments(run)));
        }
        return executions;
    }

    @Override
    public Optional<BatchRestriction> batchRestriction() {
        return batchRestriction;
    }

    @Override
    public boolean isCurrent() throws DatabaseException {
        try {
            return catalogDigest.isCurrent(connection);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "looking for altered tables", e);
        }
    }

    /**
     * Returns a statement that commits the transaction, or fails if the tables have been altered since the statements
     * were planned.
     */
    public PreparedStatement commitIfCurrent() throws SQLException {
        return catalogDigest.commitIfCurrent(connection);
    }

    @Override
    public List<StatementExplanation> explain(BatchOrder order) {
        return executors.stream().map(each -> explain(each, order)).toList();
    }

    private StatementExplanation explain(StatementExecutor executor, BatchOrder order) {
        StatementExplanation explanation = executor.plan().explanation();
        if (batchRestriction.isPresent()) {
            return explanation.separated(batchRestriction.get());
        }
        // The block takes runs of different statements in any order, so with a block only combining needs adjacent
        // runs.
        boolean gainsFromBeingConsecutive = executor.plan().combines() || block.isEmpty();
        if (order == BatchOrder.EVENT && gainsFromBeingConsecutive) {
            explanation =
                    explanation.with(groups.whyNotConsecutive(executor).stream().toList());
        }
        if (loopObstacle.isPresent() && explanation.method() == StatementExplanation.Method.ROW_BY_ROW) {
            explanation = explanation.with(
                    List.of("It can't run in a loop on the server, because " + loopObstacle.get() + "."));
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
            // A batch compares the catalog in the message of its commit.
            batcher.runBatch(inEventOrder);
            return;
        }
        if (inEventOrder.isEmpty()) {
            return;
        }
        if (singleEvents.confirmsMigration(this::areDefinitionsCurrent)) {
            // The next session describes the statements again.
            Sql.closeQuietly(connection);
            throw new RepeatException(RepeatReason.PARAMETER_TYPES_OUTDATED);
        }
        try {
            batcher.runAlone(inEventOrder);
        } catch (RecordException e) {
            // The record may be invalid only for the outdated types.
            singleEvents.afterWrite(this::areDefinitionsCurrent);
            throw e;
        }
        singleEvents.afterWrite(this::areDefinitionsCurrent);
    }

    private boolean areDefinitionsCurrent() throws DatabaseException {
        try {
            return definitionDigest.isCurrent(connection);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "looking for altered tables", e);
        }
    }

    List<StatementRun> arranged(BatchOrder order, List<StatementRun> runs) {
        return RunOrder.arranged(order, runs, statement -> executor(statement).sortTypes());
    }

    /**
     * Returns whether a statement and its tables are proved to run only harmless code. The proofs for sharing a
     * transaction and for combining executions each show that for the statement's SQL.
     */
    boolean runsOnlyHarmlessCode(StatementPlan plan) {
        return (isSharingProvedSafe || plan.footprint().isPresent())
                && plan.target().orElseThrow().reached().runsOnlyHarmlessCode();
    }

    /** Requests a repeat if a table has been altered to which the triggers of combined statements append rows. */
    void checkAppendedTables(List<StatementPlan> plans) throws SQLException, RepeatException {
        for (StatementPlan plan : plans) {
            if (plan.combines()) {
                plan.target().orElseThrow().reached().appending().checkCurrent(connection);
            }
        }
    }

    Optional<StatementBlock> block() {
        return block;
    }

    StatementGroups groups() {
        return groups;
    }

    StatementExecutor executor(StatementConfig statement) {
        return executors.get(statement.position());
    }

    /**
     * Returns whether the server may now give other types to the parameters of these runs. Must be called between
     * transactions.
     */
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
            // An enum or a domain can be replaced without a change of the name by which its values are encoded.
            return !definitionDigest.isCurrent(connection);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "looking for altered tables", e);
        }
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
