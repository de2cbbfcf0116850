package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.sink.inspect.Effect;
import java.sql.SQLException;
import java.util.List;

/** Reads, locks and writes rows, in the transaction of one connection. */
public interface RowStore {
    /**
     * Returns the states of rows in the order of the changes, which have one table and the same key columns.
     *
     * @param lock whether the rows that exist are locked until the transaction ends
     */
    List<RowState> read(List<EncodedChange> rows, boolean lock) throws SQLException;

    /**
     * Writes the steps, which may be for several tables, with the same result as one by one.
     *
     * @param locked whether they were planned from the states of their rows
     * @throws DatabaseException a conflict, if another session has changed such a state
     */
    void write(List<WritePlanner.Step> steps, boolean locked) throws SQLException, DatabaseException;

    /** Writes all rows in a way that is faster than planning them, or does nothing and returns false. */
    default boolean writeBacklog(List<EncodedChange> rows) throws SQLException, DatabaseException {
        return false;
    }

    /**
     * Returns whether the sink checks lengths and ranges when it encodes a value, instead of leaving that to the server. Such a check must
     * not reject a change that is too old to be written.
     */
    default boolean encodingChecksLimits() {
        return false;
    }

    /** Whether this many rows may be stored wrongly, without an error, if the definition of their table is outdated. */
    boolean dependsOnDefinition(int rows);

    /** Drops what was prepared for tables, because they may have been altered. */
    default void forgetTables() {}

    /** Notes a write that the server's loop is to make, for {@link #hasNamed}. */
    default void planned(RowWrite write) {}

    /** Whether any statement for this table has named the column. */
    boolean hasNamed(TableDefinition table, String column);

    /** The table that is being written, for messages. */
    String target();

    /** The statement for one write, with its parameters. */
    Effect preview(String action, RowWrite write);
}
