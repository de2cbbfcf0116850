package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.postgres.statement.CopyInsert;
import io.effectivelyonce.jdbc.postgres.statement.SqlFragments;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.statement.DistinctKeyBatches;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.RowWrite.Form;
import io.effectivelyonce.jdbc.table.RowWrite.Kind;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.WritePlanner;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes many rows with one statement where that has the same result, and otherwise writes them one by one in the order
 * of the events.
 *
 * <p>Writes have the same <em>form</em> if they have the same kind, table and columns, and only those can share a
 * statement. The writes of one row always keep their order. For different rows, {@link #write} decides the order
 * between tables, and {@link #writeTable} the order within one table.
 *
 * <p>A <em>step</em> is a planned write with the key of its row. A table is <em>captured</em> if change data capture
 * may read it. An <em>ordered default</em> is one whose value depends on the order of the inserts, as a sequence's
 * does. <em>Appending</em> triggers only insert into other tables, such as an audit table.
 */
final class RowWriter {
    /** Fewer rows than this aren't worth a separate round trip. */
    private static final int MIN_COMBINED_ROWS = 8;

    private final Connection connection;
    private final Function<TableDefinition, RowBatching> batching;
    private final RowSqlBuilder sql;

    /**
     * Decides from earlier attempts whether a batch may assume that its rows exist; see
     * {@link #writeInRoundsSkippingOverwritten}.
     */
    private final OptimisticWrites assumeRowsExist = new OptimisticWrites();

    /** Decides in the same way whether to try {@link #writeWithDeletesLast}. */
    private final OptimisticWrites deletesLast = new OptimisticWrites();

    /** For each table, the COPY statement for the columns that were last inserted into it. */
    private final Map<String, CachedCopyInsert> copyStatements = new HashMap<>();

    private record CachedCopyInsert(Form form, Optional<CopyInsert> statement) {}

    /** The name of the table that is being written, for error messages. */
    private String target = "no table";

    RowWriter(Connection connection, Function<TableDefinition, RowBatching> batching, RowSqlBuilder sql) {
        this.connection = connection;
        this.batching = batching;
        this.sql = sql;
    }

    /**
     * Performs the planned writes, which may be for several tables. Only here do foreign keys matter, because a table
     * that refers to itself is written row by row anyway.
     *
     * @param locked whether the rows were read and locked before, or are to be treated so. Each write must then affect
     *     exactly one row, which the methods below check if {@code checksRowCount} is true.
     * @throws DatabaseException a conflict, if a write of a locked row affected no row
     */
    void write(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException {
        List<RowBatching> tables = steps.stream()
                .map(step -> step.write().definition())
                .distinct()
                .map(batching)
                .toList();
        boolean allTablesKeepOrder = anyKeepsOrderOrSharesDefault(tables);
        Map<String, List<WritePlanner.Step>> anyOrder = new LinkedHashMap<>();
        List<WritePlanner.Step> inEventOrder = new ArrayList<>();
        for (WritePlanner.Step step : steps) {
            if (!step.write().hasEffect()) {
                continue;
            }
            TableDefinition table = step.write().definition();
            // These steps are written as soon as the table changes. All others are collected by table, and written
            // last.
            if (needsOrderBetweenTables(table, allTablesKeepOrder)) {
                boolean tableChanges = !inEventOrder.isEmpty()
                        && !inEventOrder.get(0).write().definition().sql().equals(table.sql());
                if (tableChanges) {
                    writeTable(inEventOrder, locked);
                    inEventOrder.clear();
                }
                inEventOrder.add(step);
            } else {
                anyOrder.computeIfAbsent(table.sql(), first -> new ArrayList<>())
                        .add(step);
            }
        }
        if (!inEventOrder.isEmpty()) {
            writeTable(inEventOrder, locked);
        }
        for (List<WritePlanner.Step> table : anyOrder.values()) {
            writeTable(table, locked);
        }
        // Combined writes rely on the tables into which triggers append. If one was altered, the transaction is
        // repeated.
        if (steps.size() > 1) {
            for (RowBatching table : tables) {
                table.appending().checkCurrent(connection);
            }
        }
    }

    /** Returns whether the writes of these tables have to keep the order of their events from table to table. */
    boolean keepsOrderBetween(List<TableDefinition> tables) {
        boolean allTablesKeepOrder =
                anyKeepsOrderOrSharesDefault(tables.stream().map(batching).toList());
        return tables.size() > 1
                && tables.stream().anyMatch(table -> needsOrderBetweenTables(table, allTablesKeepOrder));
    }

    /** Returns whether one of the tables {@link #keepsOrder}, or two take defaults from one sequence or the clock. */
    private static boolean anyKeepsOrderOrSharesDefault(List<RowBatching> tables) {
        return RowBatching.keepOrderBetween(tables);
    }

    private static boolean needsOrderBetweenTables(TableDefinition table, boolean allTablesKeepOrder) {
        return allTablesKeepOrder || table.hasForeignKeys() || table.captured();
    }

    /**
     * Returns whether the table's own rules, such as a second unique key or a trigger, make the result depend on the
     * order of different rows.
     */
    boolean keepsOrder(TableDefinition table) {
        return batching.apply(table).keepsOrder();
    }

    private boolean needsOrderWithinTable(TableDefinition table) {
        return table.captured() || keepsOrder(table);
    }

    /** Returns whether even the order of the events isn't enough, as for a table with a foreign key to itself. */
    private boolean needsStatementPerRow(TableDefinition table) {
        return batching.apply(table).rowByRow().isPresent();
    }

    /** Returns whether the server can check an upsert's values without updating the row, so that it may be skipped. */
    private boolean maySkipOverwritten(TableDefinition table) {
        return batching.apply(table).skipsOverwritten();
    }

    /** Returns whether only the table's own unique keys could notice that a row is deleted later. */
    private boolean mayPostponeDeletes(TableDefinition table) {
        RowBatching known = batching.apply(table);
        return !table.captured() && !known.appending().exist() && !known.cascadesDeletes();
    }

    /**
     * Writes the steps of one table in the first of four ways that applies. Take the upserts a1 b1 a2 a3 c1 of the rows
     * a, b and c, where brackets enclose what may share a statement if there are enough rows:
     *
     * <pre>
     * writeOneByOne                     a1 b1 a2 a3 c1             in the order of the events
     * writeAdjacentTogether             [a1 b1] [a2] [a3 c1]       in the order of the events
     * writeInRoundsSkippingOverwritten  [a1 b1 c1] [a3]            in order for each row; a2 is only checked
     * writeInRounds                     [a1 b1 c1] [a2] [a3]       in order for each row
     * </pre>
     */
    private void writeTable(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException {
        TableDefinition table = steps.get(0).write().definition();
        target = "table " + table.sql();
        if (needsStatementPerRow(table)) {
            // A trigger, a rule or row security may change the count of affected rows, which then can't be checked.
            boolean checksRowCount = locked && table.countsRows();
            writeOneByOne(steps.stream().map(WritePlanner.Step::write).toList(), checksRowCount);
            return;
        }
        boolean usesOrderedDefault =
                steps.stream().anyMatch(step -> step.write().usesOrderedDefault());
        // After a delete, a later write of the same key inserts the row again, and takes a number too.
        boolean hasDeletes = steps.stream().anyMatch(step -> step.write().kind() == Kind.DELETE);
        boolean mayNumberRowAgain = usesOrderedDefault && hasDeletes;
        if (needsOrderWithinTable(table) || mayNumberRowAgain) {
            if (hasDeletes && mayPostponeDeletes(table) && deletesLast.isDue(steps.size())) {
                deletesLast.run(() -> writeWithDeletesLast(steps, locked));
            } else {
                writeAdjacentTogether(steps, /* checksRowCount= */ locked);
            }
            return;
        }
        // Rows that were found when they were locked need no comparison of their keys.
        List<WritePlanner.Step> withComparableKeys = locked ? steps : compareKeysUnlessOneForm(steps);
        if (maySkipOverwritten(table)) {
            writeInRoundsSkippingOverwritten(OverwrittenUpserts.among(withComparableKeys), usesOrderedDefault, locked);
        } else {
            writeInRounds(withComparableKeys, usesOrderedDefault, /* checksRowCount= */ locked);
        }
    }

    /**
     * Postpones each delete that is the last write of its row, so that the deletes share a statement and don't divide
     * the other writes, which keep their order. If one of those needs a unique value of a deleted row, the server
     * rejects it, and the transaction is repeated in the order of the events.
     */
    private void writeWithDeletesLast(List<WritePlanner.Step> steps, boolean locked)
            throws SQLException, DatabaseException {
        Set<Object> writtenLater = new HashSet<>();
        Deque<WritePlanner.Step> inOrder = new ArrayDeque<>();
        List<RowWrite> postponed = new ArrayList<>();
        List<WritePlanner.Step> withComparableKeys = locked ? steps : compareKeysUnlessOneForm(steps);
        for (int i = steps.size() - 1; i >= 0; i--) {
            WritePlanner.Step step = withComparableKeys.get(i);
            boolean isLastOfRow = writtenLater.add(step.key());
            if (isLastOfRow && step.write().kind() == Kind.DELETE) {
                postponed.add(step.write());
            } else {
                inOrder.addFirst(step);
            }
        }
        writeAdjacentTogether(List.copyOf(inOrder), /* checksRowCount= */ locked);
        if (!postponed.isEmpty()) {
            executeOneStatement(sorted(postponed), /* checksRowCount= */ locked);
        }
    }

    /**
     * Lets the server find keys such as 1.0 and 1.00 that identify the same row. If all writes have one form, this is
     * normally skipped: the first round is then one statement, and the server rejects an upsert that affects a row
     * twice.
     */
    private List<WritePlanner.Step> compareKeysUnlessOneForm(List<WritePlanner.Step> steps) throws SQLException {
        return KeyComparison.withComparableKeys(connection, steps);
    }

    /**
     * Skips the upserts that later ones of the batch overwrite, but lets the server check their values, so that an
     * invalid record still fails.
     *
     * <p>The check takes longer than the writes, and locks no row. So a large batch is checked before the writes lock
     * its rows. That works only if the rows exist. Otherwise the transaction is repeated, and {@link #assumeRowsExist}
     * chooses the other order for a while.
     */
    private void writeInRoundsSkippingOverwritten(
            OverwrittenUpserts upserts, boolean usesOrderedDefault, boolean locked)
            throws SQLException, DatabaseException {
        if (!locked && assumeRowsExist.isDue(upserts.overwritten().size())) {
            assumeRowsExist.run(() -> checkOverwritten(upserts.overwritten()));
            writeInRounds(upserts.written(), usesOrderedDefault, /* checksRowCount= */ locked);
        } else {
            writeInRounds(upserts.written(), usesOrderedDefault, /* checksRowCount= */ locked);
            checkOverwritten(upserts.overwritten());
        }
    }

    /** Lets the server check upserts of rows that exist, without changing those rows. */
    private void checkOverwritten(List<RowWrite> upserts) throws SQLException, DatabaseException {
        Map<Form, List<RowWrite>> byForm = upserts.stream().collect(Collectors.groupingBy(RowWrite::form));
        for (List<RowWrite> writes : byForm.values()) {
            Object[] arguments = SqlFragments.arguments(connection, writes, RowWrite::textValues);
            if (Sql.execute(connection, sql.insertIfMissing(writes.get(0)), arguments) > 0) {
                throw new RepeatException(RepeatReason.ROW_MISSING);
            }
        }
    }

    /**
     * Keeps only the order of each row's own writes. The first round has the first write of each row, the second round
     * the second, and so on. The last rounds are too small to be combined.
     *
     * @param usesOrderedDefault whether new rows take numbers from a sequence
     */
    private void writeInRounds(List<WritePlanner.Step> steps, boolean usesOrderedDefault, boolean checksRowCount)
            throws SQLException, DatabaseException {
        List<List<WritePlanner.Step>> rounds = DistinctKeyBatches.of(steps, RowWriter::rowKeyOrNull);
        int round = 0;
        if (usesOrderedDefault) {
            // Only the first write of each key has to keep its order, because only a new row takes a number from a
            // sequence.
            writeAdjacentTogether(rounds.get(0), checksRowCount);
            round = 1;
        }
        // Rounds only get smaller, so once a later round is too small, the rest is written one by one.
        while (round < rounds.size() && (round == 0 || rounds.get(round).size() >= MIN_COMBINED_ROWS)) {
            writeRound(rounds.get(round), checksRowCount);
            round++;
        }
        writeOneByOne(
                rounds.subList(round, rounds.size()).stream()
                        .flatMap(List::stream)
                        .map(WritePlanner.Step::write)
                        .toList(),
                checksRowCount);
    }

    /**
     * Combines only adjacent writes with the same kind and columns, so that the server sees the rows in the order of
     * the events.
     */
    private void writeAdjacentTogether(List<WritePlanner.Step> steps, boolean checksRowCount)
            throws SQLException, DatabaseException {
        List<RowWrite> single = new ArrayList<>();
        for (List<WritePlanner.Step> run :
                DistinctKeyBatches.inOrder(steps, WritePlanner.Step::hasFormOf, RowWriter::rowKeyOrNull)) {
            List<RowWrite> writes = run.stream().map(WritePlanner.Step::write).toList();
            if (isTooShortToCombine(writes.size(), steps.size())) {
                single.addAll(writes);
            } else {
                writeOneByOne(single, checksRowCount);
                single.clear();
                writeSameForm(writes, checksRowCount);
            }
        }
        writeOneByOne(single, checksRowCount);
    }

    /**
     * Returns true for a run of 3 among 20 writes, but false for 3 among 3. A run that has all the writes is always
     * combined, because {@link #compareKeysUnlessOneForm} relies on such a first round being one statement.
     */
    private static boolean isTooShortToCombine(int runSize, int batchSize) {
        return runSize < Math.min(MIN_COMBINED_ROWS, batchSize);
    }

    /** Returns null for a write without a key, which can't concern the same row as another write. */
    private static Object rowKeyOrNull(WritePlanner.Step step) {
        return step.write().keyColumns() == 0 ? null : step.key();
    }

    /**
     * Writes different rows with one statement for each form. Plain inserts keep their order, and the rest is sorted.
     */
    private void writeRound(List<WritePlanner.Step> round, boolean checksRowCount)
            throws SQLException, DatabaseException {
        Map<Form, List<RowWrite>> byForm = new LinkedHashMap<>();
        round.forEach(step -> byForm.computeIfAbsent(step.write().form(), first -> new ArrayList<>())
                .add(step.write()));
        for (List<RowWrite> writes : byForm.values()) {
            writeSameForm(writes.get(0).kind() == Kind.INSERT ? writes : sorted(writes), checksRowCount);
        }
    }

    /**
     * Runs upserts of one form and different keys as plain inserts, which fail if one of the rows exists. The rows are
     * sorted as the upserts would be, unless change data capture would show that.
     */
    void insertNew(List<WritePlanner.Step> steps) throws SQLException, DatabaseException {
        target = "table " + steps.get(0).write().definition().sql();
        List<RowWrite> inserts =
                steps.stream().map(step -> step.write().asInsert()).toList();
        writeSameForm(inserts.get(0).definition().captured() ? inserts : sorted(inserts), /* checksRowCount= */ false);
    }

    /** Discards the prepared COPY statements, because the tables may have been altered. */
    void forgetTables() {
        copyStatements.clear();
    }

    private Optional<CopyInsert> copyInsert(Form form) throws SQLException {
        String table = form.definition().sql();
        if (!copyStatements.containsKey(table)
                || !copyStatements.get(table).form().equals(form)) {
            copyStatements.put(table, new CachedCopyInsert(form, CopyInsert.of(connection, table, form.columns())));
        }
        return copyStatements.get(table).statement();
    }

    /** Writes different rows of one form with one statement or COPY, unless that would visibly change their order. */
    private void writeSameForm(List<RowWrite> writes, boolean checksRowCount) throws SQLException, DatabaseException {
        RowWrite first = writes.get(0);
        TableDefinition table = first.definition();
        if (needsOrderWithinTable(table) && (first.kind() == Kind.UPDATE || first.kind() == Kind.DELETE)) {
            // In a multi-row UPDATE or DELETE, the join plan would decide the order of the writes.
            executeOneStatementPerRow(writes, checksRowCount);
            return;
        }
        boolean copyWouldVisiblyReorder = wouldCopyVisiblyReorder(table);
        boolean mayCopy = first.kind() == Kind.INSERT && !copyWouldVisiblyReorder;
        Optional<CopyInsert> copyInsert =
                mayCopy && writes.size() >= CopyInsert.FEW ? copyInsert(first.form()) : Optional.empty();
        if (copyInsert.isPresent()) {
            // The statement is built although COPY is used, because the builder remembers which columns were written.
            sql.of(first);
            copyInsert.get().run(writes);
        } else {
            executeOneStatement(writes, checksRowCount);
        }
    }

    private void executeOneStatement(List<RowWrite> writes, boolean checksRowCount)
            throws SQLException, DatabaseException {
        RowWrite first = writes.get(0);
        int affected = Sql.execute(
                connection, sql.of(first), SqlFragments.arguments(connection, writes, RowWrite::textValues));
        checkAffected(checksRowCount, first, writes.size(), affected);
    }

    /** COPY buffers the rows of each partition, so change data capture and triggers would see them in another order. */
    private boolean wouldCopyVisiblyReorder(TableDefinition table) {
        boolean showsOrder =
                table.captured() || batching.apply(table).appending().exist();
        return showsOrder && table.partitioned();
    }

    /** Sorts writes of one form by their keys, so that tasks on the same rows don't block each other in a circle. */
    private static List<RowWrite> sorted(List<RowWrite> writes) {
        RowWrite first = writes.get(0);
        return first.definition()
                .orderOf(first.columns().subList(0, first.keyColumns()))
                .sorted(writes, RowWrite::textValue);
    }

    /** Runs one statement for each write, in the given order. Adjacent writes of one form share a round trip. */
    private void writeOneByOne(List<RowWrite> writes, boolean checksRowCount) throws SQLException, DatabaseException {
        for (List<RowWrite> run : DistinctKeyBatches.inOrder(
                writes, (one, next) -> one.form().equals(next.form()), /* key= */ write -> null)) {
            executeOneStatementPerRow(run, checksRowCount);
        }
    }

    private void executeOneStatementPerRow(List<RowWrite> writes, boolean checksRowCount)
            throws SQLException, DatabaseException {
        RowWrite first = writes.get(0);
        try (PreparedStatement statement = connection.prepareStatement(sql.ofOneRow(first))) {
            for (RowWrite write : writes) {
                Sql.bind(statement, write.textValues().toArray());
                statement.addBatch();
            }
            for (int affected : statement.executeBatch()) {
                checkAffected(checksRowCount, first, 1, affected);
            }
        }
    }

    private void checkAffected(boolean checksRowCount, RowWrite write, int expected, int affected)
            throws DatabaseException {
        boolean mustAffectEveryRow = checksRowCount && write.setsAnyColumn();
        if (mustAffectEveryRow && affected != expected) {
            throw new RepeatException(RepeatReason.ROW_CHANGED, target);
        }
    }

    @Override
    public String toString() {
        return target;
    }
}
