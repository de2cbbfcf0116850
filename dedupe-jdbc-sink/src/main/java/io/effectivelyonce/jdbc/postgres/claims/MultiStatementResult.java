package io.effectivelyonce.jdbc.postgres.claims;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads the results of several statements that were sent as one message, in order. */
final class MultiStatementResult {
    private final PreparedStatement message;
    private boolean rows;
    private int lastCount;

    /** Executes the statements, whose parameters must already be bound. */
    MultiStatementResult(PreparedStatement message) throws SQLException {
        this.message = message;
        this.rows = message.execute();
    }

    /** Reads the rows of one statement. */
    @FunctionalInterface
    interface Reader {
        void read(ResultSet rows) throws SQLException;
    }

    /** Skips statements without a result set, and reads the next result set. */
    void rows(Reader reader) throws SQLException {
        counts();
        if (!rows) {
            throw new SQLException("The server returned fewer results than statements were sent");
        }
        try (ResultSet resultSet = message.getResultSet()) {
            reader.read(resultSet);
        }
        rows = message.getMoreResults();
    }

    /** Skips statements without a result set, and returns how many rows the last skipped statement has written. */
    int counts() throws SQLException {
        while (!rows && message.getUpdateCount() != -1) {
            lastCount = message.getUpdateCount();
            rows = message.getMoreResults();
        }
        return lastCount;
    }
}
