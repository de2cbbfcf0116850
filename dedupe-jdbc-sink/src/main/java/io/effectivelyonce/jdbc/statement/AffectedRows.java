package io.effectivelyonce.jdbc.statement;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Counts the rows that an execution has changed or returned. */
public final class AffectedRows {
    private AffectedRows() {}

    /**
     * Returns the number of rows in the statement's current result, which is a result set if {@code isResultSet} is
     * true, and an update count otherwise.
     */
    public static int of(Statement statement, boolean isResultSet) throws SQLException {
        if (!isResultSet) {
            return statement.getUpdateCount();
        }
        int count = 0;
        try (ResultSet result = statement.getResultSet()) {
            while (result.next()) {
                count++;
            }
        }
        return count;
    }
}
