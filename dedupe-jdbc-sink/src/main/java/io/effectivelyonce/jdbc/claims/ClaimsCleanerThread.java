package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.core.TimedWait;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.database.SqlStateClassifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes expired claims every hour on a separate connection. An error never fails the task, and only means that claims
 * are kept longer.
 */
public final class ClaimsCleanerThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClaimsCleanerThread.class);

    private static final Duration PERIOD = Duration.ofHours(1);

    /**
     * A failed cleanup is retried soon enough to create the next day's partition, and rarely enough not to disturb a
     * session that holds a lock for long.
     */
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final DatabaseKind kind;
    private final ConnectionFactory connections;
    private final ClaimsCleaner cleaner;
    private String lastProblem = "";
    private boolean closed;

    private ClaimsCleanerThread(RefreshableConnectionConfig connections, ClaimsCleaner cleaner) {
        this.kind = connections.current().kind();
        this.connections = connections;
        this.cleaner = cleaner;
    }

    public static ClaimsCleanerThread start(
            RefreshableConnectionConfig connections, ClaimsCleaner cleaner, String taskName) {
        ClaimsCleanerThread cleanerThread = new ClaimsCleanerThread(connections, cleaner);
        TaskThread.factory("dedupe-jdbc-sink-retention-" + taskName)
                .newThread(cleanerThread::run)
                .start();
        return cleanerThread;
    }

    /** Returns the retention cutoff as it was last read. Claims of earlier days may be gone. */
    public Optional<LocalDate> cutoff() {
        return cleaner.cutoff();
    }

    /**
     * Returns the day of the claims table's oldest partition as it was last read, or nothing if the table has no
     * partitions.
     */
    public Optional<LocalDate> oldestDay() {
        return cleaner.oldestDay();
    }

    private void run() {
        try {
            Duration pause = cleanUp();
            while (isOpenAfter(pause)) {
                pause = cleanUp();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration cleanUp() {
        try (Connection connection = connections.open()) {
            boolean done = cleaner.run(connection);
            lastProblem = "";
            return done ? PERIOD : RETRY;
        } catch (SQLException e) {
            String problem = SqlStateClassifier.ofStatement(kind, "Purging expired event IDs", e)
                    .getMessage();
            // A lock timeout is not logged, because it is normal for the claims table to be locked for a moment.
            if (!problem.equals(lastProblem) && SqlStateClassifier.causeOf(kind, e) != FailureCause.LOCK_TIMEOUT) {
                LOG.warn(
                        "{}. It is retried every {} seconds; until then, expired event IDs are not deleted.{}",
                        problem,
                        RETRY.toSeconds(),
                        advice(SqlStateClassifier.causeOf(kind, e)));
            }
            lastProblem = problem;
            return RETRY;
        }
    }

    private static String advice(FailureCause cause) {
        return cause == FailureCause.NO_PRIVILEGE
                ? " The role needs DELETE on the dedupe table. With dedupe.table.layout=daily it must own that table"
                        + " and have CREATE on its schema to add new partitions; see docs/reference/tables.md."
                : "";
    }

    private synchronized boolean isOpenAfter(Duration pause) throws InterruptedException {
        return !TimedWait.until(this, () -> closed, pause);
    }

    /** Stops the thread without waiting for a cleanup in progress, whose transactions are short and safe to lose. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
