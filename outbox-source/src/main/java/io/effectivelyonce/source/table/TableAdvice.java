package io.effectivelyonce.source.table;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Generates the advice whose SQL depends on the database. Each statement must be safe to run while rows are waiting and
 * the application is writing. No statement rewrites the table or blocks inserts while it runs. A statement that briefly
 * needs a lock waits at most a second for it, because inserts queue behind it. Advice ends with a semicolon, so that
 * several pieces can be pasted together.
 */
public interface TableAdvice {
    /** What to do about that limit. */
    String REPEAT = "The application can go on writing. If a lock times out, repeat the SQL from that step.";

    /** The indexes that would make polls and cleanups fast, and whatever else only this database needs. */
    List<String> onSpeed(Connection connection) throws SQLException;

    /** How to stop sessions from caching numbers of the order column; empty if they don't. */
    default Optional<String> onCachedNumbers(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /** Whether the server's statistics suggest that rows are deleted as soon as they are inserted. */
    default boolean keepsNoRows(Connection connection) throws SQLException {
        return false;
    }

    /**
     * Statements that add a column which numbers new rows, and that give pending rows negative numbers in their present
     * order.
     */
    String addSerial(String column);

    /** Statements that add a column with a UUID for each unpublished and each new row. */
    String addUuid(String column);
}
