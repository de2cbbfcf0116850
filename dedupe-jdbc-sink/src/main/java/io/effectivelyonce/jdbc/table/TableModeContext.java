package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.sink.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The database-specific parts of table mode, bound to one connection.
 *
 * @param deletedRows the table of deleted rows; empty if the sink has no versions
 */
public record TableModeContext(
        DatabaseKind kind,
        Connection connection,
        TableConfig config,
        TableCatalog catalog,
        ColumnTypeRules columns,
        SchemaEvolver evolver,
        RowStore rows,
        Optional<DeletedRowsTable> deletedRows) {

    interface Query<T> {
        T run() throws SQLException;
    }

    /** Runs a query between two transactions of the writer, and ends the transaction that the query has begun. */
    <T> T readAndRollBack(Query<T> query) throws SQLException {
        try {
            return query.run();
        } finally {
            connection.rollback();
        }
    }

    /** Does the same for catalog queries that are repeated for each table. */
    <T> T readCatalog(Query<T> query) throws SQLException {
        return readAndRollBack(() -> {
            catalog.reusePlans();
            return query.run();
        });
    }

    /** Returns the states of rows, including the versions with which they were deleted. See {@link RowStore#read}. */
    List<RowState> states(List<EncodedChange> changes, boolean lock) throws SQLException {
        List<RowState> states = rows.read(changes, lock);
        Optional<DeletedRowsTable> asked = deletedRowsInUse();
        return asked.isPresent() ? asked.get().withVersions(changes, states) : states;
    }

    Optional<DeletedRowsTable> deletedRowsInUse() {
        return deletedRows.filter(DeletedRowsTable::isInUse);
    }

    /** Calls {@link DeletedRowsTable#lookFor}, if the sink has versions. */
    public Optional<String> lookForDeletedRows(Collection<TableName> targets) throws SQLException {
        return deletedRows.isPresent() ? deletedRows.get().lookFor(connection, targets) : Optional.empty();
    }

    /** Returns whether the change's row exists, and isn't marked as deleted. It takes no lock. */
    boolean hasLivingRow(EncodedChange change) throws SQLException {
        return rows.hasRow(change, config.softDeleteColumn().filter(change.definition()::has));
    }

    /** Returns duplicate or stale if the change comes too late for its row. It takes no lock. */
    Optional<Outcome> outcomeIfLate(TableDefinition table, RowChange change) throws SQLException {
        if (config.versioning().isEmpty()) {
            return Optional.empty();
        }
        EncodedChange key = EncodedChange.keyOf(change, table, config.encoder());
        return WritePlanner.outcomeIfLate(
                config, key, states(List.of(key), /* lock= */ false).get(0));
    }

    /** Like {@link #outcomeIfLate}, for a change that is being written; see {@link WritePlanner#outcomeIfDropped}. */
    Optional<Outcome> outcomeIfDropped(TableDefinition table, RowChange change) throws SQLException {
        if (config.versioning().isEmpty()) {
            return Optional.empty();
        }
        EncodedChange key = EncodedChange.keyOf(change, table, config.encoder());
        return WritePlanner.outcomeIfDropped(
                config, key, states(List.of(key), /* lock= */ false).get(0));
    }

    /**
     * Returns the reason why writes to the table can't share a transaction or a statement, if any. Must be called
     * between transactions.
     */
    Optional<BatchRestriction> batchRestriction(TableName table, WrittenColumns written) throws SQLException {
        return config.transactionPerEvent()
                .forStatements(readCatalog(() -> catalog.batchRestriction(table, config, written)));
    }

    /** Returns a sentence for the log and the preview that says how a table is written, and why. */
    String explain(Optional<BatchRestriction> restriction) {
        return restriction
                .filter(BatchRestriction::sharesTransaction)
                .map(found -> (found.need() == BatchRestriction.Need.EVENT_ORDER
                                ? "Events share a transaction, and many new or upserted rows share a statement in the order of their events, because "
                                : "Events share a transaction, but the table is written row by row, because ")
                        + found.reason() + ".")
                .orElseGet(() -> config.transactionPerEvent().explain(restriction));
    }
}
