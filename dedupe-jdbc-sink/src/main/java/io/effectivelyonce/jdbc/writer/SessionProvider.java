package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a writer's database session when it is first needed, and again after the session has failed. Only the writer's
 * thread uses this class.
 */
final class SessionProvider {
    private static final Logger LOG = LoggerFactory.getLogger(SessionProvider.class);

    private final SessionSource source;
    private final Consumer<WriteSession> onOpen;
    private final AtomicBoolean connectedBefore;
    private WriteSession session;
    private BooleanSupplier staleCredentials = () -> false;
    private Optional<String> warned = Optional.empty();

    /**
     * @param connectedBefore whether any writer of the task has opened a session; shared by all of them
     * @param onOpen is called with each new session
     */
    SessionProvider(SessionSource source, AtomicBoolean connectedBefore, Consumer<WriteSession> onOpen) {
        this.source = source;
        this.connectedBefore = connectedBefore;
        this.onOpen = onOpen;
    }

    /** Returns the open session, or opens a new one. */
    WriteSession session() throws DatabaseException {
        if (session == null || session.closed()) {
            staleCredentials = source.staleCredentialsCheck();
            session = source.open(connectedBefore.get());
            connectedBefore.set(true);
            onOpen.accept(session);
            if (!warned.equals(session.warning())) {
                warned = session.warning();
                warned.ifPresent(LOG::warn);
            }
        }
        return session;
    }

    /** Returns the current session without opening one. */
    Optional<WriteSession> current() {
        return Optional.ofNullable(session);
    }

    /** Returns whether a session was opened before, which shows that the connection options are correct. */
    boolean hasConnected() {
        return connectedBefore.get();
    }

    /** Returns whether the last attempt to connect has used a password that may have been rotated since. */
    boolean usedStaleCredentials() {
        return staleCredentials.getAsBoolean();
    }

    /** Closes the session, so that the next call of {@link #session} opens a new one. */
    void drop() {
        WriteSession old = session;
        session = null;
        if (old != null) {
            old.close();
        }
    }
}
