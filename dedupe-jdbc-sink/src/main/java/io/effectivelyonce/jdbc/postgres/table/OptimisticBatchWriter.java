package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.jdbc.table.DeletedRowsTable;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.RowWrite;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.WritePlanner;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes a large batch of upserts, with the same columns for each table, without reading its rows first. It assumes
 * that all rows are new, or else that all versions are higher than the stored ones. If the server's response disproves
 * the assumption, the transaction is repeated with locks.
 */
final class OptimisticBatchWriter {

    private final TableConfig config;
    private final RowWriter writer;
    private final LockTimeoutChoice timeout;
    private final Optional<DeletedRowsTable> deletedRows;

    /** Each of these two decides whether its assumption is worth trying, from how its earlier attempts have ended. */
    private final OptimisticWrites newRows = new OptimisticWrites();

    private final OptimisticWrites higherVersions = new OptimisticWrites();

    OptimisticBatchWriter(
            TableConfig config, RowWriter writer, LockTimeoutChoice timeout, Optional<DeletedRowsTable> deletedRows) {

        this.config = config;
        this.writer = writer;
        this.timeout = timeout;
        this.deletedRows = deletedRows;
    }

    /**
     * Writes all rows and returns true, or does nothing and returns false if the batch isn't suitable.
     *
     * @throws DatabaseException a conflict, if a row wasn't new or its version wasn't higher
     */
    boolean write(List<EncodedChange> rows) throws SQLException, DatabaseException {
        if (rows.size() < OptimisticWrites.BACKLOG || config.mode() != TableConfig.InsertMode.UPSERT) {
            return false;
        }
        // The tables are sorted, so that all tasks lock them in the same order.
        Collection<List<EncodedChange>> byTable = rows.stream()
                .collect(Collectors.groupingBy(row -> row.definition().sql(), TreeMap::new, Collectors.toList()))
                .values();
        if (!byTable.stream().allMatch(this::areAlike) || writer.keepsOrderBetween(tables(byTable))) {
            return false;
        }
        if (newRows.isDue(rows.size()) && byTable.stream().allMatch(OptimisticBatchWriter::haveDistinctKeys)) {
            newRows.run(() -> writeAndCheckDeletions(byTable, writer::insertNew));
            return true;
        }
        if (config.versioning().isPresent() && higherVersions.isDue(rows.size())) {
            // The writer requires each write to affect its row, as for locked rows, and so notices a late version.
            higherVersions.run(() -> writeAndCheckDeletions(byTable, steps -> writer.write(steps, /* locked= */ true)));
            return true;
        }
        return false;
    }

    private static List<TableDefinition> tables(Collection<List<EncodedChange>> byTable) {
        return byTable.stream().map(rows -> rows.get(0).definition()).toList();
    }

    /** Returns whether one table's changes are complete rows with the same columns, and may be written in any order. */
    private boolean areAlike(List<EncodedChange> rows) {
        EncodedChange first = rows.get(0);
        TableDefinition table = first.definition();
        RowWrite write = steps(List.of(first)).get(0).write();
        return !writer.keepsOrder(table)
                && table.upserts()
                && !write.usesOrderedDefault()
                && write.columns().containsAll(table.required())
                && rows.stream()
                        .allMatch(row -> !row.deletion()
                                && row.unavailableColumns().isEmpty()
                                && row.keyNames().equals(first.keyNames())
                                && row.names().equals(first.names()));
    }

    private static boolean haveDistinctKeys(List<EncodedChange> rows) {
        return rows.stream().map(EncodedChange::key).allMatch(new HashSet<>()::add);
    }

    private List<WritePlanner.Step> steps(List<EncodedChange> rows) {
        List<WritePlanner.Step> steps = new ArrayList<>(rows.size());
        rows.forEach(new WritePlanner(config, steps)::addWithoutState);
        return steps;
    }

    private interface StepWriter {
        void write(List<WritePlanner.Step> steps) throws SQLException, DatabaseException;
    }

    private void writeAndCheckDeletions(Collection<List<EncodedChange>> byTable, StepWriter stepWriter)
            throws SQLException, DatabaseException {
        Optional<DeletedRowsTable> asked = deletedRows.filter(DeletedRowsTable::isInUse);
        if (asked.isPresent()) {
            for (TableDefinition table : tables(byTable)) {
                asked.get().lock(table, /* exclusive= */ false);
            }
        }
        timeout.choose(tables(byTable));
        for (List<EncodedChange> rows : byTable) {
            stepWriter.write(steps(rows));
            if (asked.isPresent() && asked.get().hasNewerDelete(rows)) {
                throw new RepeatException(RepeatReason.NEWER_DELETE);
            }
        }
    }
}
