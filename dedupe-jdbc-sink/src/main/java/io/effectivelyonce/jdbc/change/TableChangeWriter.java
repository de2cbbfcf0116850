package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.table.TableWriter;
import io.effectivelyonce.sink.Outcome;
import java.util.List;
import java.util.Optional;

/** Writes changes as the rows of table mode. */
public final class TableChangeWriter implements ChangeWriter {
    private final TableWriter tables;
    private final BlockedRows blockedRows;

    public TableChangeWriter(TableWriter tables, BlockedRows blockedRows) {
        this.tables = tables;
        this.blockedRows = blockedRows;
    }

    @Override
    public Optional<BatchRestriction> restriction(Change change) {
        return tables.batchRestriction(Change.Row.in(change));
    }

    /** Each table gets its line in the log when it is first written. */
    @Override
    public List<String> explain() {
        return List.of();
    }

    @Override
    public boolean isPrepared(List<Change> changes) {
        return changes.isEmpty() || tables.isPrepared(rows(changes));
    }

    @Override
    public void prepare(List<Change> changes) throws DatabaseException {
        tables.prepare(rows(changes));
    }

    @Override
    public boolean readNewTables(List<Change> changes) {
        return tables.readNewTables(rows(changes));
    }

    @Override
    public List<Outcome> write(List<Change> changes, Attempt attempt) throws DatabaseException {
        return changes.isEmpty() ? List.of() : tables.write(rows(changes));
    }

    @Override
    public List<PlannedChange> planEach(List<Change> changes) throws DatabaseException {
        if (changes.isEmpty()) {
            return List.of();
        }
        return tables.planEach(rows(changes)).stream()
                .<PlannedChange>map(PlannedChange.Row::new)
                .toList();
    }

    /** Table mode makes no plans for a whole session. Each write checks the definitions that it has used. */
    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public boolean usesPlans(Change change) {
        return false;
    }

    @Override
    public boolean judgesByCachedTypes() {
        return true;
    }

    @Override
    public Optional<DatabaseException> altered(Change change) throws DatabaseException {
        return tables.hasChangedSinceRead(Change.Row.in(change))
                ? Optional.of(DatabaseException.lastingConflict("the table was altered in the meantime"))
                : Optional.empty();
    }

    @Override
    public boolean hasWritten(Change change, String column) {
        return tables.hasWritten(Change.Row.in(change), column);
    }

    @Override
    public boolean mayHaveRow(Change change) throws DatabaseException {
        return tables.mayHaveRow(Change.Row.in(change));
    }

    @Override
    public BlockedRows blockedRows() {
        return blockedRows;
    }

    private static List<RowChange> rows(List<Change> changes) {
        return changes.stream().map(Change.Row::in).toList();
    }
}
