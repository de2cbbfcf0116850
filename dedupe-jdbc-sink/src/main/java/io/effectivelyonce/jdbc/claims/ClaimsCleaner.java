package io.effectivelyonce.jdbc.claims;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Moves the retention cutoff, commits the cutoff, and then deletes the claims from before that day.
 *
 * <p>A claim that was made within the last day is kept, however old its event is. An event that was applied despite its
 * age is therefore still deduplicated on redelivery.
 */
public interface ClaimsCleaner {
    /**
     * Runs one cleanup. Errors of the server, such as a lock timeout or a missing privilege, are thrown.
     *
     * @return false if the tables don't exist yet or another task is cleaning
     */
    boolean run(Connection connection) throws SQLException;

    /**
     * Returns the retention cutoff as it was last read. Claims of earlier days may be gone. The method is thread-safe.
     */
    Optional<LocalDate> cutoff();

    /** Returns the day of the claims table's oldest partition as it was last read. The method is thread-safe. */
    default Optional<LocalDate> oldestDay() {
        return Optional.empty();
    }
}
