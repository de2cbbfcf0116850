package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Shortens the lock timeout of a batch, unless the batch locks only rows of one table, in the order of their keys. */
final class LockOrderCheck {
    private final boolean onlyInserts;
    private final Function<TableDefinition, RowBatching> batching;
    private final LockTimeout lockTimeout;

    LockOrderCheck(TableConfig config, Function<TableDefinition, RowBatching> batching, LockTimeout lockTimeout) {
        this.onlyInserts = !config.keyed();
        this.batching = batching;
        this.lockTimeout = lockTimeout;
    }

    /**
     * @param groups the changes of each table
     * @param readsFirst whether a sorted query will lock the rows before they are written
     */
    void chooseTimeout(Collection<List<EncodedChange>> groups, boolean readsFirst) throws SQLException {
        for (List<EncodedChange> rows : groups) {
            boolean inOrder = onlyInserts || (groups.size() == 1 && (readsFirst || sortsAll(rows)));
            if (!inOrder || mayLockOtherRows(rows.get(0).definition())) {
                lockTimeout.shorten();
            }
        }
    }

    /** Returns whether a write may lock rows other than its own, through a foreign key or a trigger. */
    private boolean mayLockOtherRows(TableDefinition table) {
        return table.hasForeignKeys() || batching.apply(table).rowByRow().isPresent();
    }

    /** Returns whether the first statement of {@link RowWriter} has the rows of all these changes, sorted by key. */
    private boolean sortsAll(List<EncodedChange> rows) {
        EncodedChange first = rows.get(0);
        TableDefinition table = first.definition();
        boolean takesNumbers = !first.deletion()
                && table.numbered().stream()
                        .anyMatch(name -> !first.names().contains(name)
                                && !first.keyNames().contains(name));
        return !table.decoded()
                && !batching.apply(table).keepsOrder()
                && !takesNumbers
                && table.orderOf(first.keyNames()).knowsOrder()
                && rows.stream()
                        .allMatch(row -> row.deletion() == first.deletion()
                                && row.names().equals(first.names()));
    }
}
