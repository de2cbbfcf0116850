package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import java.sql.SQLException;

/**
 * Decides when to try a faster write that fails if an assumption is wrong, such as COPY for upserts whose rows may all
 * be new. After a failure, the transaction is repeated in the usual way. That costs time and may add an error to the
 * server's log, so the faster write is tried only during a backlog, and more rarely after each failure.
 */
public final class OptimisticWrites {
    /** A batch of this size indicates a backlog. With smaller batches, the sink keeps up without the faster write. */
    public static final int BACKLOG = 1_000;

    private static final int PAUSE_FACTOR = 64;
    private static final int MAX_PAUSE = PAUSE_FACTOR * PAUSE_FACTOR;

    private final int backlog;

    /**
     * The number of large batches to skip after a failure. Each failure multiplies it, and each success takes one off.
     */
    private int pause = 1;

    /** The first batch is written in the usual way, which shows that the server accepts the configured statement. */
    private int batchesToSkip = 1;

    public OptimisticWrites() {
        this(BACKLOG);
    }

    /** Creates an instance that tries the faster write for batches of at least this many rows. */
    public OptimisticWrites(int backlog) {
        this.backlog = backlog;
    }

    /** Performs the faster write, and throws if its assumption is wrong. */
    public interface Attempt {
        void run() throws SQLException, DatabaseException;
    }

    /**
     * Returns whether to try the faster write for a batch with this many rows. Each large batch that is skipped counts
     * towards the next try.
     */
    public boolean isDue(int rows) {
        if (rows >= backlog && batchesToSkip > 0) {
            batchesToSkip--;
            return false;
        }
        return rows >= backlog;
    }

    /**
     * Runs the faster write, and adjusts how many batches are skipped before the next try.
     *
     * @throws DatabaseException a conflict, if the assumption was wrong
     */
    public void run(Attempt attempt) throws SQLException, DatabaseException {
        try {
            attempt.run();
            pause = Math.max(1, pause - 1);
        } catch (SQLException | DatabaseException e) {
            pause = Math.min(MAX_PAUSE, pause * PAUSE_FACTOR);
            batchesToSkip = pause;
            if (e instanceof SQLException error
                    && SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, error) == FailureCause.DUPLICATE_KEY) {
                throw new RepeatException(RepeatReason.ROW_EXISTS);
            }
            throw e;
        }
    }
}
