package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.BoundValue;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableConfig.InsertMode;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes rows on one connection, inside the transaction that also claims their events.
 *
 * <p>Between transactions, the caller calls {@link #prepare} unless {@link #isPrepared} is true. Rows are then written
 * in one of these ways:
 *
 * <ul>
 *   <li>{@link RowStore#writeBacklog} writes a large batch without reading its rows, and requests a repeat if it was
 *       wrong about them.
 *   <li>{@link #lockAndWrite} locks and reads the rows, and {@link WritePlanner} chooses each write from the state of
 *       its row.
 *   <li>{@link #writeWithoutLocks} suffices if no write depends on that state.
 *   <li>The server's commit loop writes what {@link #planEach} has planned.
 * </ul>
 *
 * <p>The <em>table of deleted rows</em> keeps the version of each deletion, so that an older event can't restore the
 * row. It has a lock for each target table, and the shared lock usually suffices. Deleting a missing row needs the
 * exclusive one: without a row to lock, nothing else keeps another session from inserting an older version meanwhile.
 */
public final class TableWriter {
    /** How many transactions take the exclusive lock of the deleted rows, once the shared lock was not enough. */
    private static final int EXCLUSIVE_TRANSACTIONS = 20;

    private static final int ONLY_SHARED_LOCK = -1;

    /** After this many consecutive conflicts, the writer reads its tables again. */
    private static final int CONFLICTS_BEFORE_REREAD = 3;

    private final TableModeContext context;
    private final TableConfig config;
    private final TableDefinitions definitions;
    private final RowStore store;

    private final TableRestrictions restrictions;
    private final SchemaChangeDetector schemaChanges;
    private final SharedTableCheck sharedTables;
    private final HiddenDeleteCheck hiddenDeletes;

    /**
     * A countdown for each table's name in SQL, which starts when a transaction lacks the exclusive lock of the deleted
     * rows. The next 20 transactions take that lock, and store 19, 18, ..., 0. All others store
     * {@link #ONLY_SHARED_LOCK}.
     */
    private final Map<String, Integer> exclusiveTransactionsLeft = new HashMap<>();

    /** The tables that {@link #readNewTables} has tried to read, whether or not it succeeded. */
    private final Set<TableName> seenTables = new HashSet<>();

    private int consecutiveConflicts;
    /** Whether another sink has created the table of deleted rows, which {@link #prepare} has yet to check. */
    private boolean deletedRowsAppeared;

    /** Creates a writer that knows only the topics of its own task. */
    public TableWriter(TableModeContext context) {
        this(context, List::of);
    }

    public TableWriter(TableModeContext context, SharedTableCheck.WrittenTopics writtenTopics) {
        this.sharedTables = new SharedTableCheck(context, writtenTopics);
        this.hiddenDeletes = new HiddenDeleteCheck(context);
        this.context = context;
        this.config = context.config();
        this.definitions = new TableDefinitions(context);
        this.store = context.rows();

        this.restrictions = new TableRestrictions(context, definitions);
        this.schemaChanges = new SchemaChangeDetector(context, definitions, restrictions);
    }

    /**
     * Checks or creates the table of deleted rows, if one is needed; see {@link PluginTable#prepare}. Must be called
     * before the first transaction.
     */
    public void prepareDeletedRowsTable(
            Connection connection, boolean existed, Optional<OffsetsTable> offsets, boolean storesOffsets)
            throws SQLException, DatabaseException {
        if (config.remembersDeleted()) {
            context.deletedRows()
                    .orElseThrow()
                    .prepare(connection, existed, OffsetsTable.tracesOfDeletes(connection, offsets));
            if (storesOffsets) {
                offsets.orElseThrow().storeDeletes(connection);
            }
        }
    }

    /** Returns whether the tables have all the columns that the changes need, according to the cached definitions. */
    public boolean isPrepared(List<RowChange> changes) {
        List<RowChange> differing = RowChange.withoutRepeatedColumns(changes);
        return !deletedRowsAppeared
                && definitions.isPrepared(changes)
                && schemaChanges.areKnown(differing)
                && restrictions.areKnown(differing);
    }

    /**
     * Creates missing tables and columns that the changes need, if that is configured. Must be called between
     * transactions.
     *
     * @throws DatabaseException if the database doesn't fit the configuration
     * @throws RecordException if a record doesn't fit its table
     */
    public void prepare(List<RowChange> changes) throws DatabaseException {
        try {
            Optional<String> problem = context.readAndRollBack(() -> context.lookForDeletedRows(tablesOf(changes)));
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
            deletedRowsAppeared = false;
            store.forgetTables();
            definitions.prepare(changes);
            schemaChanges.read(changes);
            restrictions.read(changes);
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "checking that the tables fit", e);
        }
    }

    /**
     * Prepares the tables that this writer hasn't seen yet, and returns whether there were any. Doing so before the
     * events are claimed saves rolling the claims back. The events may be duplicates, so no table is created or altered
     * here, and a table that doesn't fit is no error yet. Must be called between transactions.
     */
    public boolean readNewTables(List<RowChange> changes) {
        if (config.create() || config.evolve()) {
            return false;
        }
        List<RowChange> ofNewTables = RowChange.withoutRepeatedColumns(changes).stream()
                .filter(change -> definitions.of(change.table()) == null && !seenTables.contains(change.table()))
                .toList();
        if (ofNewTables.isEmpty()) {
            return false;
        }
        seenTables.addAll(tablesOf(ofNewTables));
        try {
            prepare(ofNewTables);
        } catch (DatabaseException | RecordException e) {
            // The tables of new events are prepared again after their claims, which reports the error.
        }
        return true;
    }

    /**
     * Returns the reason that {@link #prepare} has found, if any, why the change can't be batched with other changes.
     */
    public Optional<BatchRestriction> batchRestriction(RowChange change) {
        return restrictions.of(change.table());
    }

    public TableDefinitions definitions() {
        return definitions;
    }

    /** Returns whether the change's table has been altered since it was read. Must be called between transactions. */
    public boolean hasChangedSinceRead(RowChange change) throws DatabaseException {
        try {
            return definitions.hasChangedSinceRead(change.table());
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "checking for altered tables", e);
        }
    }

    /** Returns whether this session has written any record with this column to the change's table. */
    public boolean hasWritten(RowChange change, String column) {
        return store.hasWrittenColumn(definitions.of(change.table()), column);
    }

    /**
     * Returns whether the change's row exists without a newer version, or the role may not look for it. This creates
     * and alters no table.
     */
    public boolean mayHaveRow(RowChange change) throws DatabaseException {
        try {
            Optional<TableDefinition> known = Optional.ofNullable(definitions.of(change.table()));
            Optional<TableDefinition> table =
                    known.isPresent() ? known : context.catalog().read(change.table());
            if (table.isEmpty() || !change.keyNames().stream().allMatch(table.get()::has)) {
                return false;
            }
            // A deletion would leave a newer row in place too.
            boolean comparesVersions = change.version().isPresent()
                    && table.get().has(config.versioning().orElseThrow().column());
            if (comparesVersions && context.outcomeIfLate(table.get(), change).isPresent()) {
                return false;
            }
            // A sink that only inserts needs no privilege to read.
            boolean mayRead = config.changesExistingRows()
                    || context.catalog()
                            .missingGrants(change.table(), List.of("SELECT"))
                            .isEmpty();
            return !mayRead || context.hasLivingRow(EncodedChange.keyOf(change, table.get(), config.encoder()));
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "looking for the row of a tombstone", e);
        }
    }

    /** Returns the names and types of the columns that a change writes, for error messages. */
    private List<BoundValue> boundColumns(RowChange change) {
        TableDefinition table = definitions.of(change.table());
        return change.columnNames().stream()
                .filter(table::has)
                .map(name -> new BoundValue(
                        "column " + name, table.column(name).type().name()))
                .toList();
    }

    /**
     * Writes the changes, with the same result as if they were written one by one in their order.
     *
     * @return the outcome of each change
     * @throws DatabaseException if the server rejects a write, or another session changed the same rows
     * @throws RecordException if a record is invalid
     */
    public List<Outcome> write(List<RowChange> changes) throws DatabaseException {
        try {
            return encodeAndWrite(changes);
        } catch (SQLException e) {
            // A batch whose SQL the server can't parse is only split, because single changes may have simpler SQL.
            throw changes.size() == 1
                    ? SqlStateClassifier.ofPluginSql(context.kind(), store.target(), boundColumns(changes.get(0)), e)
                    : SqlStateClassifier.ofStatement(context.kind(), store.target(), e);
        }
    }

    private List<Outcome> encodeAndWrite(List<RowChange> changes) throws SQLException, DatabaseException {
        List<EncodedChange> rows = new ArrayList<>(changes.size());
        for (RowChange change : changes) {
            TableDefinition table = definitions.of(change.table());
            try {
                rows.add(EncodedChange.of(rows.size(), change, table, config.encoder()));
            } catch (RecordException error) {
                if (changes.size() > 1 || !(store.encodingChecksLimits() || change.fromSourceTable())) {
                    throw error;
                }
                // A value that doesn't fit its column isn't an error if the change is stale.
                return List.of(context.outcomeIfDropped(table, change).orElseThrow(() -> error));
            }
        }
        try {
            schemaChanges.beforeWrite(changes);
            List<Outcome> outcomes = writeRows(rows);
            schemaChanges.afterWrite(changes);
            hiddenDeletes.check(rows, outcomes);
            checkOtherWriters(changes);
            consecutiveConflicts = 0;
            return outcomes;
        } catch (DatabaseException error) {
            consecutiveConflicts++;
            if (consecutiveConflicts >= CONFLICTS_BEFORE_REREAD) {
                // A new trigger that skips rows looks like another session's change, so the tables are read again.
                changes.forEach(change -> restrictions.forget(change.table()));
            }
            throw error;
        }
    }

    private static List<TableName> tablesOf(List<RowChange> changes) {
        return changes.stream().map(RowChange::table).distinct().toList();
    }

    /** Looks for what other tasks and sinks have begun to write since the last transaction. */
    private void checkOtherWriters(List<RowChange> changes) throws SQLException, DatabaseException {
        sharedTables.check(changes);
        if (context.deletedRows().filter(table -> !table.isInUse()).isPresent()
                && context.deletedRows().get().hasAppeared(context.connection(), tablesOf(changes))) {
            deletedRowsAppeared = true;
            throw new RepeatException(RepeatReason.TABLES_READ);
        }
    }

    private List<Outcome> writeRows(List<EncodedChange> rows) throws SQLException, DatabaseException {
        if (config.changesExistingRows()) {
            refuseMixedKeys(rows);
        }
        if (store.writeBacklog(rows)) {
            return Collections.nCopies(rows.size(), Outcome.APPLIED);
        }
        return mustLock(config, rows) ? lockAndWrite(rows) : writeWithoutLocks(rows);
    }

    /**
     * Refuses a batch whose records use different key columns for one table. Such keys may name the same row without
     * the planner noticing. The failure makes the writer split the batch.
     */
    private static void refuseMixedKeys(List<EncodedChange> rows) {
        Map<String, List<String>> keys = new HashMap<>();
        for (EncodedChange row : rows) {
            if (!keys.computeIfAbsent(row.definition().sql(), table -> row.keyNames())
                    .equals(row.keyNames())) {
                throw new RecordException(
                        "records identify the rows of table " + row.definition().sql() + " by different columns");
            }
        }
    }

    /**
     * Returns whether the write or the outcome of any change depends on the state of its row, which then has to be
     * locked and read.
     */
    static boolean mustLock(TableConfig config, List<EncodedChange> rows) {
        boolean softDeletes =
                config.deletes().flatMap(TableConfig.Deletes::flag).isPresent();
        return config.versioning().isPresent()
                || config.mode() == InsertMode.UPDATE
                || rows.stream().anyMatch(row -> row.deletion() ? softDeletes : needsStateForUpsert(config, row));
    }

    /** Returns whether an upsert must be written as an UPDATE or an INSERT, depending on whether its row exists. */
    private static boolean needsStateForUpsert(TableConfig config, EncodedChange row) {
        return config.mode() == InsertMode.UPSERT
                && (row.lacksRequired() || !row.definition().upserts());
    }

    private List<Outcome> writeWithoutLocks(List<EncodedChange> rows) throws SQLException, DatabaseException {
        List<WritePlanner.Step> steps = new ArrayList<>(rows.size());
        WritePlanner plan = new WritePlanner(config, steps);
        List<Outcome> outcomes = rows.stream().map(plan::addWithoutState).toList();
        if (rows.size() > 1) {
            store.avoidDeadlocks(groups(rows).values(), /* readsFirst= */ false);
        }
        store.write(steps, /* locked= */ false);
        return outcomes;
    }

    /** Identifies the changes that have the same table and the same key columns. */
    private record Group(String table, List<String> key) {
        static Group of(EncodedChange row) {
            return new Group(row.definition().sql(), row.keyNames());
        }
    }

    /** Returns the groups in a fixed order, so that all tasks lock their tables in that order. */
    private static Map<Group, List<EncodedChange>> groups(List<EncodedChange> rows) {
        Map<Group, List<EncodedChange>> sorted = new TreeMap<>(Comparator.comparing(Group::table)
                .thenComparing(group -> group.key().toString()));
        sorted.putAll(rows.stream().collect(Collectors.groupingBy(Group::of)));
        return sorted;
    }

    /**
     * Plans each change for a transaction of its own, as if the previous changes had been written. This method writes
     * and locks nothing, because each of those transactions locks its row and checks the planned state.
     *
     * @return the plans for the changes that precede the first one that is invalid or needs an ordinary transaction
     */
    public List<PlannedRow> planEach(List<RowChange> changes) throws DatabaseException {
        List<PlannedRow> planned = new ArrayList<>();
        try {
            schemaChanges.check(changes);
            checkOtherWriters(changes);
            List<EncodedChange> rows = hiddenDeletes.untilFirstToCheck(encodedUntilInvalid(changes));
            List<RowState> states =
                    mustLock(config, rows) ? readStates(groups(rows), rows.size(), /* lock= */ false) : List.of();
            List<WritePlanner.Step> steps = new ArrayList<>();
            Map<Group, WritePlanner> plans = new HashMap<>();
            for (EncodedChange row : rows) {
                WritePlanner plan = plans.computeIfAbsent(Group.of(row), group -> new WritePlanner(config, steps));
                PlannedRow next = planAlone(
                        row, states.isEmpty() ? Optional.empty() : Optional.of(states.get(row.index())), plan, steps);
                if (!plan.skippedUpdates().isEmpty()) {
                    break;
                }
                if (next.write().isPresent()
                        && !row.deletion()
                        && next.expected().filter(RowState::isDeleted).isPresent()) {
                    context.deletedRowsInUse().orElseThrow().refuseIfUpdateWasSkipped(List.of(row));
                }
                planned.add(next);
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.ofPluginSql(context.kind(), "inspecting the rows", e);
        } catch (RecordException invalid) {
            // The invalid change is rejected later, when it is written alone and fails again.
        }
        return planned;
    }

    private List<EncodedChange> encodedUntilInvalid(List<RowChange> changes) {
        List<EncodedChange> rows = new ArrayList<>(changes.size());
        try {
            for (RowChange change : changes) {
                rows.add(EncodedChange.of(rows.size(), change, definitions.of(change.table()), config.encoder()));
            }
        } catch (RecordException invalid) {
            // The invalid change is rejected later, when it is written alone and fails again.
        }
        return rows;
    }

    /**
     * Plans one change of {@link #planEach}. The planner remembers the state in which the change leaves its row, and
     * the row's next change expects that state.
     *
     * @param initial the row's state before the batch; empty if no row was read
     * @param steps the list to which the planner adds its writes, which is emptied for each change
     */
    private PlannedRow planAlone(
            EncodedChange row, Optional<RowState> initial, WritePlanner plan, List<WritePlanner.Step> steps) {
        Optional<RowState> expected = initial.map(plan::current);
        steps.clear();
        Outcome outcome = initial.map(state -> plan.add(row, state)).orElse(Outcome.APPLIED);
        if (!mustLock(config, List.of(row))) {
            replaceWithUncheckedWrite(row, plan, steps);
            expected = Optional.empty();
        }
        Optional<RowWrite> write = steps.stream()
                .map(WritePlanner.Step::write)
                .filter(RowWrite::hasEffect)
                .findFirst();
        write.ifPresent(store::rememberColumns);
        return new PlannedRow(
                row, expected, write, outcome, context.deletedRowsInUse().isPresent());
    }

    /** Replaces the steps with a write that fits any state of the row. The planner keeps the states that it knows. */
    private static void replaceWithUncheckedWrite(EncodedChange row, WritePlanner plan, List<WritePlanner.Step> steps) {
        steps.clear();
        plan.addWithoutState(row);
    }

    private List<Outcome> lockAndWrite(List<EncodedChange> rows) throws SQLException, DatabaseException {
        Map<Group, List<EncodedChange>> groups = groups(rows);
        Optional<DeletedRowsTable> deletedRows = context.deletedRowsInUse();
        if (deletedRows.isPresent()) {
            lockDeletedRows(deletedRows.get(), groups);
        }
        if (rows.size() > 1) {
            store.avoidDeadlocks(groups.values(), /* readsFirst= */ true);
        }
        List<WritePlanner.Step> steps = new ArrayList<>(rows.size());
        Map<Group, WritePlanner> plans = new LinkedHashMap<>();
        List<RowState> states = readStates(groups, rows.size(), /* lock= */ true);
        List<Outcome> outcomes = new ArrayList<>(rows.size());
        for (EncodedChange row : rows) {
            WritePlanner plan = plans.computeIfAbsent(Group.of(row), group -> new WritePlanner(config, steps));
            outcomes.add(plan.add(row, states.get(row.index())));
        }
        repeatIfExclusiveLockIsMissing(plans);
        store.write(steps, /* locked= */ true);
        if (deletedRows.isPresent()) {
            for (WritePlanner plan : plans.values()) {
                checkInsertsAndSaveDeletions(deletedRows.get(), plan);
            }
        }
        return outcomes;
    }

    private List<RowState> readStates(Map<Group, List<EncodedChange>> groups, int size, boolean lock)
            throws SQLException {
        List<RowState> states = new ArrayList<>(Collections.nCopies(size, null));
        for (List<EncodedChange> group : groups.values()) {
            List<RowState> found = context.states(group, lock);
            for (int i = 0; i < group.size(); i++) {
                states.set(group.get(i).index(), found.get(i));
            }
        }
        return states;
    }

    private void lockDeletedRows(DeletedRowsTable deletedRows, Map<Group, List<EncodedChange>> groups)
            throws SQLException {
        Map<String, TableDefinition> tables = new TreeMap<>();
        groups.forEach((group, rows) -> tables.put(group.table(), rows.get(0).definition()));
        for (TableDefinition table : tables.values()) {
            lockAndCountDown(deletedRows, table);
        }
    }

    private void lockAndCountDown(DeletedRowsTable deletedRows, TableDefinition table) throws SQLException {
        int left = exclusiveTransactionsLeft.getOrDefault(table.sql(), 0);
        boolean exclusive = left > 0;
        deletedRows.lock(table, exclusive);
        exclusiveTransactionsLeft.put(table.sql(), Math.max(ONLY_SHARED_LOCK, left - 1));
    }

    /** The only negative count is {@link #ONLY_SHARED_LOCK}. */
    private boolean hasOnlySharedLock(String table) {
        return exclusiveTransactionsLeft.get(table) < 0;
    }

    /** Starts the countdown and requests a repeat if a missing row is to be deleted under the shared lock. */
    private void repeatIfExclusiveLockIsMissing(Map<Group, WritePlanner> plans) throws DatabaseException {
        for (Map.Entry<Group, WritePlanner> plan : plans.entrySet()) {
            String table = plan.getKey().table();
            if (config.remembersDeleted() && plan.getValue().deletesMissingRow() && hasOnlySharedLock(table)) {
                exclusiveTransactionsLeft.put(table, EXCLUSIVE_TRANSACTIONS);
                throw new RepeatException(RepeatReason.EXCLUSIVE_LOCK_NEEDED, table);
            }
        }
    }

    private void checkInsertsAndSaveDeletions(DeletedRowsTable deletedRows, WritePlanner plan)
            throws SQLException, DatabaseException {
        if (!plan.inserted().isEmpty() && deletedRows.hasNewerDelete(plan.inserted())) {
            throw new RepeatException(RepeatReason.ROW_DELETED);
        }
        if (!plan.deleted().isEmpty()) {
            deletedRows.saveVersions(plan.deleted());
        }
        if (!plan.skippedUpdates().isEmpty()) {
            deletedRows.saveSkippedUpdates(plan.skippedUpdates());
        }
    }
}
