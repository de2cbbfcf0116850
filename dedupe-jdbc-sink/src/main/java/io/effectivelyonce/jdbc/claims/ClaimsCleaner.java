package io.effectivelyonce.jdbc.claims;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Moves the retention cutoff, commits it, and then deletes the claims before it.
 *
 * <p>A claim that was made within the last day is kept, however old its event is. So an event that was applied despite its age is still
 * recognised on redelivery.
 */
public interface ClaimsCleaner {
    /**
     * Runs all steps. Throws errors of the server, such as a lock timeout or a missing privilege.
     *
     * @return false if the tables don't exist yet or another task is cleaning
     */
    boolean run(Connection connection) throws SQLException;

    /** The retention cutoff when it was last read: claims of earlier days may be gone. Thread-safe. */
    Optional<LocalDate> cutoff();

    /** The day of the oldest partition when it was last read. Thread-safe. */
    default Optional<LocalDate> oldestDay() {
        return Optional.empty();
    }
}
