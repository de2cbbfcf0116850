package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.WaitReason;
import java.util.List;
import java.util.Map;

/**
 * Finds and unblocks the rows that are waiting for another row to change. Its methods must be called between
 * transactions.
 */
public interface BlockedRows {
    /** Knows of no such row, so each record has to fail alone before it waits. */
    BlockedRows UNKNOWN = new BlockedRows() {};

    /** Returns the changes that are known to need the change of another row, each with the reason. */
    default Map<RowChange, WaitReason> among(List<RowChange> changes) {
        return Map.of();
    }

    /**
     * Deletes the outdated rows of changes that are waiting for a unique value to become free, commits, and returns
     * those changes.
     */
    default List<RowChange> removeOutdated(List<RowChange> changes) {
        return List.of();
    }
}
