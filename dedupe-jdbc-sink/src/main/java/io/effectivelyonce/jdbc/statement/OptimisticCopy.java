package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.postgres.DatabaseException;
import java.sql.SQLException;
import java.util.List;

/**
 * Decides when upserts are tried as COPY, which is half the work for the server. If COPY succeeds, no row existed and the upserts would have
 * inserted the same. If a row exists, the transaction is repeated with upserts. Each such failure costs time and a line in the server's
 * log, so only a backlog is tried, and ever more rarely.
 */
public final class OptimisticCopy {
    /** Smaller batches show that the sink keeps up anyway. */
    public static final int BACKLOG = 1_000;

    private static final int PAUSE_FACTOR = 64;
    private static final int LONGEST_PAUSE = PAUSE_FACTOR * PAUSE_FACTOR;
    private static final String UNIQUE_VIOLATION = "23505";

    private int pause = 1;

    /** The first batch is written by the upsert itself, which shows that the server accepts it. */
    private int batchesToSkip = 1;

    /** Whether the next batch is to be tried. */
    public boolean isDue(int rows) {
        if (rows >= BACKLOG && batchesToSkip > 0) {
            batchesToSkip--;
            return false;
        }
        return rows >= BACKLOG;
    }

    /**
     * Inserts the rows.
     *
     * @throws DatabaseException a conflict, if one exists
     */
    public void run(TextCopy copy, List<? extends RowToInsert> rows) throws SQLException, DatabaseException {
        try {
            copy.run(rows);
            pause = Math.max(1, pause - 1);
        } catch (SQLException e) {
            pause = Math.min(LONGEST_PAUSE, pause * PAUSE_FACTOR);
            batchesToSkip = pause;
            if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
                throw DatabaseException.conflict("a row that was expected to be new exists");
            }
            throw e;
        }
    }
}
