package io.effectivelyonce.jdbc.postgres.locks;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Shortens {@code lock_timeout} while a batch locks rows. A batch holds many locks, so it can deadlock with an
 * application that single events would not disturb, and the server ends whichever session first waits for
 * {@code deadlock_timeout}. With the short timeout, the batch fails before that. Each connection has one instance.
 *
 * <p>The sink may set a timeout only while the transaction runs SQL that is proved harmless. A user's trigger or
 * function could catch the timeout's error and skip its work. If a migration adds such code, the comparison of the
 * catalog before the commit rolls the batch back. Claims, single events and the commit loop have no such comparison, so
 * they keep the usual timeout, which is that of the role.
 *
 * <p>PostgreSQL applies no statement timeout to a COMMIT. If a deferred trigger waits there, the sink reconnects after
 * its socket timeout, and the server still commits the event when it gets the lock.
 */
public final class LockTimeout {
    /** Returns the current timeout, and lowers it for the rest of the transaction. A timeout of 0 means none. */
    private static final String SHORTEN = """
            SELECT usual, set_config('lock_timeout', ceil(1000 * extract(epoch FROM
                least(nullif(usual::interval, '0'), %s)))::text, true)
            FROM current_setting('lock_timeout') AS usual""";

    private static final String TO_BACK_OFF =
            SHORTEN.formatted("'100 ms', current_setting('deadlock_timeout')::interval / 2");
    private static final String TO_WAIT = SHORTEN.formatted("'10 s'");

    private final Connection connection;
    private final boolean backsOff;

    /** Holds the timeout to restore while the sink's own applies. */
    private Optional<String> usual = Optional.empty();

    /** @param backsOff false if {@link #shorten} is to let a batch wait for ten seconds */
    public LockTimeout(Connection connection, boolean backsOff) {
        this.connection = connection;
        this.backsOff = backsOff;
    }

    /** Records that a transaction begins, which has the usual timeout. */
    public void reset() {
        usual = Optional.empty();
    }

    /** Returns whether the transaction has the timeout after which a batch backs off. */
    public boolean isShort() {
        return backsOff && usual.isPresent();
    }

    public void shorten() throws SQLException {
        if (usual.isEmpty()) {
            usual = Sql.text(connection, backsOff ? TO_BACK_OFF : TO_WAIT);
        }
    }

    public void restore() throws SQLException {
        if (usual.isPresent()) {
            Sql.text(connection, "SELECT set_config('lock_timeout', ?, true)", usual.orElseThrow());
            reset();
        }
    }
}
