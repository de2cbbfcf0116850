package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.sink.inspect.Effect;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reads, locks and writes rows, in the transaction of one connection. */
public interface RowStore {
    /**
     * Returns the states of rows in the order of the changes, which have one table and the same key columns.
     *
     * @param lock whether the rows that exist are locked until the transaction ends
     */
    List<RowState> read(List<EncodedChange> rows, boolean lock) throws SQLException;

    /**
     * Returns whether a row has the change's key, without locking it.
     *
     * @param flag the column that marks the rows which don't count, because they are deleted
     */
    boolean hasRow(EncodedChange row, Optional<String> flag) throws SQLException;

    /**
     * Prepares a batch of several changes so that it avoids deadlocks with other sessions.
     *
     * @param groups the changes of each table
     * @param readsFirst whether {@link #read} will lock the rows before they are written
     */
    default void avoidDeadlocks(Collection<List<EncodedChange>> groups, boolean readsFirst) throws SQLException {}

    /**
     * Performs the planned writes, which may be for several tables, with the same result as if they ran one by one.
     *
     * @param locked whether the rows were locked and read before the writes were planned
     * @throws DatabaseException a conflict, if another session has changed one of those rows since then
     */
    void write(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException;

    /**
     * Writes a large batch without reading its rows first and returns true, or does nothing and returns false if the
     * batch isn't suitable.
     */
    default boolean writeBacklog(List<EncodedChange> rows) throws SQLException, DatabaseException {
        return false;
    }

    /**
     * Returns whether the sink checks lengths and ranges when it encodes a value, instead of leaving that to the
     * server. Such a check must not reject a stale change.
     */
    default boolean encodingChecksLimits() {
        return false;
    }

    /** Discards the statements that were prepared for tables, because the tables may have been altered. */
    default void forgetTables() {}

    /**
     * Records the columns of a write that runs in the commit loop and not through this store, so that
     * {@link #hasWrittenColumn} knows them.
     */
    default void rememberColumns(RowWrite write) {}

    /** Returns whether any statement of this session has written this column of the table. */
    boolean hasWrittenColumn(TableDefinition table, String column);

    /** Returns the name of the table that is being written, for error messages. */
    String target();

    /** Returns the statement for one write, with its parameters, without running it. */
    Effect preview(String action, RowWrite write);
}
