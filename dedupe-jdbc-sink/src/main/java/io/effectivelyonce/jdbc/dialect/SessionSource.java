package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.database.DatabaseException;
import java.util.function.BooleanSupplier;

/**
 * Opens the sessions of one writer, one after the other. Other threads may end a session without waiting for the
 * server.
 */
public interface SessionSource {
    /**
     * Opens a session.
     *
     * @param connectedBefore whether this task has opened a session before; if so, missing tables aren't replaced by
     *     empty ones
     */
    WriteSession open(boolean connectedBefore) throws DatabaseException;

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    default BooleanSupplier staleCredentialsCheck() {
        return () -> false;
    }

    /** Cancels the statement that the server is running, and ends the session. */
    void cancelStatement();

    /**
     * Ends the session and prevents new ones.
     *
     * @param finishStatement whether the server may finish the statement that it is running
     */
    void stop(boolean finishStatement);
}
