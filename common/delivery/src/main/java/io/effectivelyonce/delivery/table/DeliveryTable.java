package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.OwnTable;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The delivery table, with the operations that each kind of database does in its own way. */
public abstract class DeliveryTable extends OwnTable {
    final DeliveryTableConfig config;

    DeliveryTable(DeliveryTableConfig config) {
        super(config.database(), "delivery table", config.tableName(), unless(config.create(), DeliveryOptions.CREATE));
        this.config = config;
    }

    public static DeliveryTable of(DeliveryTableConfig config) {
        return switch (config.database().kind()) {
            case POSTGRES -> new PostgresTable(config);
            case MYSQL -> new MySqlTable(config);
        };
    }

    @Override
    protected String loss() {
        return "no longer exists, although this task has written to it: with an empty one, requests could be sent"
                + " again. Restore it under this name, or, if no records can be read again, create it with: "
                + definition();
    }

    /**
     * Writes the results, then the claims, and commits. It can be repeated if the connection was lost before the
     * response: a claim recognises its own row by its id, and a result that was already written stays unchanged.
     *
     * @param lease how long no other task can claim a request
     * @param tooOld the events that are too old unless they have a row
     */
    abstract Written write(
            Connection connection, TableWork work, Duration lease, Map<String, ClaimResponse.TooOld> tooOld)
            throws SQLException, DatabaseException;

    /**
     * What a transaction has written, by event id.
     *
     * @param results the recorded results, each with the claim that its row had; empty if the row was lost
     */
    record Written(Map<String, Optional<UUID>> results, Map<String, ClaimResponse> answers) {}

    /**
     * Deletes some sent and rejected requests, and moves the cutoff if there were any, which it returns. They are kept
     * for an hour longer than the retention, which allows for clocks that differ. The caller commits.
     */
    abstract boolean forget(Connection connection, Duration retention, String cutoffConsumer) throws SQLException;

    /** Records an event as sent, and commits. Returns false if a task is sending it. */
    abstract boolean dismiss(Connection connection, String eventId) throws SQLException, DatabaseException;
}
