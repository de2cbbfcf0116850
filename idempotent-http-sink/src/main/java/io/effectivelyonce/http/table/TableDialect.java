package io.effectivelyonce.http.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The operations on the delivery table that each kind of database does in its own way. */
interface TableDialect {
    static TableDialect of(DeliveryTableConfig config) {
        return switch (config.database().kind()) {
            case POSTGRES -> new PostgresTable(config);
            case MYSQL -> new MySqlTable(config);
        };
    }

    /** The statement that creates the table. */
    String definition();

    /** Why the server or an existing table can't record requests; empty if they can. Changes nothing. */
    Optional<String> problem(Connection connection) throws SQLException;

    /** Adds to an existing table of an earlier format what the configuration needs. */
    default void upgrade(Connection connection) throws SQLException {}

    /**
     * Writes the results, then the claims, and commits. It can be repeated if the connection was lost before the response: a claim recognises
     * its own row by its id, and a result that was already written stays unchanged.
     *
     * @param lease how long no other task can claim a request
     * @param tooOld the events that are too old unless they have a row
     */
    Written write(Connection connection, TableWork work, Duration lease, Map<String, ClaimAnswer.TooOld> tooOld)
            throws SQLException, DatabaseException;

    /**
     * What a transaction has written, by event id.
     *
     * @param results the recorded results, each with the claim that its row had; empty if the row was lost
     */
    record Written(Map<String, Optional<UUID>> results, Map<String, ClaimAnswer> answers) {}

    /**
     * Deletes some sent and rejected requests, and moves the cutoff if there were any, which it returns. They are kept for an hour longer than
     * the retention, which allows for clocks that differ. The caller commits.
     */
    boolean forget(Connection connection, Duration retention, String cutoffConsumer) throws SQLException;

    /** Records an event as sent, and commits. Returns false if a task is sending it. */
    boolean dismiss(Connection connection, String eventId) throws SQLException, DatabaseException;
}
