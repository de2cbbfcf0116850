package io.effectivelyonce.jdbc.statement;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Counts the rows that an execution has changed or returned. */
public final class AffectedRows {
    private AffectedRows() {}

    /** Reads the current result, which has {@code rows} or a count. */
    public static int of(Statement statement, boolean rows) throws SQLException {
        if (!rows) {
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
