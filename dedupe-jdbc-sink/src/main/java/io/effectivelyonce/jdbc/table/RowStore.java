package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Effect;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads, locks and writes rows, in the transaction of one connection. */
public interface RowStore {
    /** Locks rows of one table and returns their states in the order of the changes. All keys have the same columns. */
    List<RowState> lock(List<EncodedChange> rows) throws SQLException;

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

    /** Whether the row of a change exists. Takes no lock. */
    boolean exists(TableDefinition table, RowChange change) throws SQLException;

    /** Whether the version of a change lets it through. Takes no lock. */
    boolean isNewer(TableDefinition table, RowChange change) throws SQLException;

    /** The outcome of a change whose values can't be encoded; empty if it is rejected. */
    default Optional<Outcome> outcomeWithoutValues(TableDefinition table, RowChange change) throws SQLException {
        return Optional.empty();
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
