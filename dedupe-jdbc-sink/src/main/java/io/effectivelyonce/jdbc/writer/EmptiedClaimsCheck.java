package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import java.sql.SQLException;

/**
 * Makes a running task wait if the claims table had rows and is now empty, although the offsets table still shows that
 * the consumer has claims. A failover or a restore loses that evidence together with the claims, so the task then
 * rewrites the events. A table that is empty from the task's start is left to {@code LostTablesCheck}.
 *
 * <p>All writers of a task share one instance.
 */
final class EmptiedClaimsCheck {
    private final JdbcSinkConfig config;
    private volatile boolean hadRows;

    EmptiedClaimsCheck(JdbcSinkConfig config) {
        this.config = config;
    }

    /** Must be called before the transaction begins, because another writer may commit the first claim meanwhile. */
    boolean expectsRows() {
        return hadRows;
    }

    /**
     * Rejects the transaction if it has found the table emptied. Its offsets must have been verified.
     *
     * @param expectedRows whether the transaction has events, and {@link #expectsRows} was true before it
     */
    void check(WriteSession session, boolean expectedRows) throws DatabaseException {
        if (!session.transactionStarter().foundTableEmpty()) {
            hadRows = true;
        } else if (expectedRows && offsetsShowClaims(session)) {
            throw DatabaseException.lostState("dedupe table "
                    + config.claims().orElseThrow().table()
                    + " has been emptied, so redelivered events would be applied twice");
        }
    }

    private boolean offsetsShowClaims(WriteSession session) throws DatabaseException {
        try {
            return !session.partitionStartRows().read(OffsetsTable.CLAIMED).isEmpty();
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "reading the offsets table", e);
        }
    }

    void claimsCommitted() {
        hadRows = true;
    }

    /** Lost commits explain an empty table. */
    void rewinding() {
        hadRows = false;
    }
}
