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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes many rows with one statement where that has the same result, and otherwise writes them one by one in the order
 * of the events.
 *
 * <p>Writes have the same <em>form</em> if they have the same kind, table and columns, and only those can share a
 * statement. The writes of one row always keep their order. For different rows, three questions are decided in turn:
 *
 * <ol>
 *   <li>{@link #write} decides the order between tables. Only here do foreign keys matter, because a table that refers
 *       to itself is written row by row anyway.
 *   <li>{@link #writeTable} decides the order within one table, and which rows share a statement.
 *   <li>{@link #writeAsOne} chooses a kind of statement that doesn't visibly change that order.
 * </ol>
 *
 * <p>A <em>step</em> is a planned write with the key of its row. A table is <em>captured</em> if change data capture
 * may read it. An <em>ordered default</em> is one whose value depends on the order of the inserts, as a sequence's
 * does. <em>Appending</em> triggers only insert into other tables, such as an audit table. Wherever {@code locked} is
 * true, the rows were read and locked before, so each write must affect exactly one row.
 */
final class RowWriter {
    /** Fewer rows than this aren't worth a separate round trip. */
    private static final int MIN_COMBINED_ROWS = 8;

    private final Connection connection;
    private final Function<TableDefinition, RowBatching> batching;
    private final RowSqlBuilder sql;

    /** Decides from earlier attempts whether a batch may assume that its rows exist; see {@link #writeAndCheck}. */
    private final OptimisticWrites assumeRowsExist = new OptimisticWrites();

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
     * Performs the planned writes, which may be for several tables.
     *
     * @throws DatabaseException a conflict, if a write of a locked row affected no row
     */
    void write(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException {
        List<RowBatching> tables = steps.stream()
                .map(step -> step.write().definition())
                .distinct()
                .map(batching)
                .toList();
        boolean allTablesKeepOrder = RowBatching.keepOrderBetween(tables);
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

    private void writeTable(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException {
        TableDefinition table = steps.get(0).write().definition();
        target = "table " + table.sql();
        if (batching.apply(table).rowByRow().isPresent()) {
            // A trigger, a rule or row security may change the count of affected rows, which then can't be checked.
            oneByOne(steps.stream().map(WritePlanner.Step::write).toList(), locked && table.countsRows());
            return;
        }
        boolean usesOrderedDefault =
                steps.stream().anyMatch(step -> step.write().usesOrderedDefault());
        // After a delete, a later write of the same key inserts the row again, and takes a number too.
        boolean mayNumberRowAgain = usesOrderedDefault
                && steps.stream().anyMatch(step -> step.write().kind() == Kind.DELETE);
        if (needsOrderWithinTable(table) || mayNumberRowAgain) {
            writeInOrder(steps, locked);
            return;
        }
        // Different texts can name one row, so the server compares the keys, unless the rows were found when they were
        // locked.
        List<WritePlanner.Step> withComparableKeys =
                locked ? steps : KeyComparison.withComparableKeys(connection, steps);
        if (batching.apply(table).skipsOverwritten()) {
            writeAndCheck(OverwrittenUpserts.among(withComparableKeys), usesOrderedDefault, locked);
        } else {
            writeInAnyOrder(withComparableKeys, usesOrderedDefault, locked);
        }
    }

    /**
     * Skips the upserts that later ones of the batch overwrite, but lets the server check their values, so that an
     * invalid record still fails.
     *
     * <p>The check takes longer than the writes, and locks no row. So a large batch is checked before the writes lock
     * its rows. That works only if the rows exist. Otherwise the transaction is repeated, and {@link #assumeRowsExist}
     * chooses the other order for a while.
     */
    private void writeAndCheck(OverwrittenUpserts upserts, boolean usesOrderedDefault, boolean locked)
            throws SQLException, DatabaseException {
        if (!locked && assumeRowsExist.isDue(upserts.overwritten().size())) {
            assumeRowsExist.run(() -> checkOverwritten(upserts.overwritten()));
            writeInAnyOrder(upserts.written(), usesOrderedDefault, locked);
        } else {
            writeInAnyOrder(upserts.written(), usesOrderedDefault, locked);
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
    private void writeInAnyOrder(List<WritePlanner.Step> steps, boolean usesOrderedDefault, boolean locked)
            throws SQLException, DatabaseException {
        List<List<WritePlanner.Step>> rounds = DistinctKeyBatches.of(steps, RowWriter::rowKeyOrNull);
        int round = 0;
        if (usesOrderedDefault) {
            // Only the first write of each key has to keep its order, because only a new row takes a number from a
            // sequence.
            writeInOrder(rounds.get(0), locked);
            round = 1;
        }
        // Rounds only get smaller, so once a later round is too small, the rest is written one by one.
        while (round < rounds.size() && (round == 0 || rounds.get(round).size() >= MIN_COMBINED_ROWS)) {
            writeRound(rounds.get(round), locked);
            round++;
        }
        oneByOne(
                rounds.subList(round, rounds.size()).stream()
                        .flatMap(List::stream)
                        .map(WritePlanner.Step::write)
                        .toList(),
                locked);
    }

    /**
     * Combines only adjacent writes with the same kind and columns, so that the server sees the rows in the order of
     * the events.
     */
    private void writeInOrder(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException {
        List<RowWrite> single = new ArrayList<>();
        for (List<WritePlanner.Step> run :
                DistinctKeyBatches.inOrder(steps, WritePlanner.Step::hasFormOf, RowWriter::rowKeyOrNull)) {
            List<RowWrite> writes = run.stream().map(WritePlanner.Step::write).toList();
            if (isShortPartOfBatch(writes.size(), steps.size())) {
                single.addAll(writes);
            } else {
                oneByOne(single, locked);
                single.clear();
                writeAsOne(writes, locked);
            }
        }
        oneByOne(single, locked);
    }

    /**
     * Returns true for a run of 3 among 20 writes, but false for 3 among 3. If all writes have one form, nobody may
     * have checked whether two keys such as 1.0 and 1.00 name the same row. They must then share a statement, because
     * the server refuses an upsert that names a row twice.
     */
    private static boolean isShortPartOfBatch(int runSize, int batchSize) {
        return runSize < Math.min(MIN_COMBINED_ROWS, batchSize);
    }

    /** Returns null for a write without a key, which can't concern the same row as another write. */
    private static Object rowKeyOrNull(WritePlanner.Step step) {
        return step.write().keyColumns() == 0 ? null : step.key();
    }

    /**
     * Writes different rows with one statement for each form. Plain inserts keep their order, and the rest is sorted.
     */
    private void writeRound(List<WritePlanner.Step> round, boolean locked) throws SQLException, DatabaseException {
        Map<Form, List<RowWrite>> byForm = new LinkedHashMap<>();
        round.forEach(step -> byForm.computeIfAbsent(step.write().form(), first -> new ArrayList<>())
                .add(step.write()));
        for (List<RowWrite> writes : byForm.values()) {
            writeAsOne(writes.get(0).kind() == Kind.INSERT ? writes : sorted(writes), locked);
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
        writeAsOne(inserts.get(0).definition().captured() ? inserts : sorted(inserts), /* locked= */ false);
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

    private void writeAsOne(List<RowWrite> writes, boolean locked) throws SQLException, DatabaseException {
        RowWrite first = writes.get(0);
        TableDefinition table = first.definition();
        if (needsOrderWithinTable(table) && (first.kind() == Kind.UPDATE || first.kind() == Kind.DELETE)) {
            // In a multi-row UPDATE or DELETE, the join plan would decide the order of the writes.
            executeOneStatementPerRow(writes, locked);
            return;
        }
        boolean copyWouldVisiblyReorder = wouldCopyVisiblyReorder(table);
        boolean mayCopy = first.kind() == Kind.INSERT && !copyWouldVisiblyReorder;
        // The statement is built even if COPY is used, because the builder remembers which columns were written.
        String text = sql.of(first);
        Optional<CopyInsert> copyInsert =
                mayCopy && writes.size() >= CopyInsert.FEW ? copyInsert(first.form()) : Optional.empty();
        if (copyInsert.isPresent()) {
            copyInsert.get().run(writes);
            return;
        }
        int affected = Sql.execute(connection, text, SqlFragments.arguments(connection, writes, RowWrite::textValues));
        checkAffected(locked, first, writes.size(), affected);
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
    private void oneByOne(List<RowWrite> writes, boolean locked) throws SQLException, DatabaseException {
        for (List<RowWrite> run : DistinctKeyBatches.inOrder(
                writes, (one, next) -> one.form().equals(next.form()), /* key= */ write -> null)) {
            executeOneStatementPerRow(run, locked);
        }
    }

    private void executeOneStatementPerRow(List<RowWrite> writes, boolean locked)
            throws SQLException, DatabaseException {
        RowWrite first = writes.get(0);
        try (PreparedStatement statement = connection.prepareStatement(sql.of(first))) {
            for (RowWrite write : writes) {
                Sql.bind(statement, SqlFragments.arguments(connection, List.of(write), RowWrite::textValues));
                statement.addBatch();
            }
            for (int affected : statement.executeBatch()) {
                checkAffected(locked, first, 1, affected);
            }
        }
    }

    private void checkAffected(boolean locked, RowWrite write, int expected, int affected) throws DatabaseException {
        boolean mustAffectEveryRow = locked && write.setsAnyColumn();
        if (mustAffectEveryRow && affected != expected) {
            throw new RepeatException(RepeatReason.ROW_CHANGED, target);
        }
    }

    @Override
    public String toString() {
        return target;
    }
}
