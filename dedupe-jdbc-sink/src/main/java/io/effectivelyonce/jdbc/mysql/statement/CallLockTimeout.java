package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.mysql.MySqlSessions;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Chooses the lock timeout for a session's procedure calls, and rejects calls that took at least that long. A
 * procedure's handler can swallow the timeout error, so only a faster response proves that no timeout occurred.
 *
 * <p>Calls that are merely slow succeed in smaller batches. A single event can't be split, so it is repeated with a
 * lock timeout above the time that it took. That timeout is never raised a second time, because the application may be
 * waiting for a row that the event holds.
 */
final class CallLockTimeout {
    private static final Duration USUAL = MySqlSessions.LOCK_WAIT;

    private Duration current = USUAL;
    private Duration forNextSingleEvent = USUAL;
    private boolean alone;

    /** Returns the lock timeout for the calls of a new transaction. */
    Duration begin(boolean alone) {
        this.alone = alone;
        current = alone ? forNextSingleEvent : USUAL;
        forNextSingleEvent = USUAL;
        return current;
    }

    /**
     * Fails the transaction if calls that took this long may have hidden a lock timeout.
     *
     * @param names the calling statements, for error messages
     */
    void requireInTime(String names, Duration took) throws DatabaseException {
        if (!CancellableStatements.reaches(took, USUAL)) {
            return;
        }
        if (!CancellableStatements.reaches(took, current)) {
            // The longer timeout stays while the calls are slow, or every event would run twice.
            forNextSingleEvent = current;
            return;
        }
        if (alone && current.equals(USUAL)) {
            forNextSingleEvent = took.plus(took.dividedBy(2));
            throw new RepeatException(RepeatReason.SLOW_CALL, names);
        }
        // The writer makes its batches smaller after a statement timeout, but not after a lock timeout.
        SQLException timeout = CancellableStatements.lateResponse();
        throw SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, names, timeout)
                .withFix("the calls took " + took.toMillis() + " ms, so a handler may have hidden a lock timeout,"
                        + " which connection.socketTimeout doesn't change");
    }
}
