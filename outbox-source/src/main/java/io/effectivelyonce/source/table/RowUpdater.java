package io.effectivelyonce.source.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Locates rows that were read earlier. It identifies each row by its key, because a range would include rows that were
 * committed late and never read.
 */
public interface RowUpdater {
    /**
     * Updates or deletes the rows that are not yet published and whose compared columns are as they were read, and
     * returns their number. It fails without the grant, also for no rows.
     */
    int setAsPublished(Connection connection, ReadRows rows) throws SQLException;

    /** The keys of the rows that are still as they were read. */
    List<List<String>> unchanged(Connection connection, ReadRows rows) throws SQLException;

    /** Those of the keys that pending rows have. */
    List<List<String>> pending(Connection connection, List<List<String>> keys) throws SQLException;
}
