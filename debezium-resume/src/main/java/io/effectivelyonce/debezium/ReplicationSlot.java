package io.effectivelyonce.debezium;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a logical replication slot without moving it. */
record ReplicationSlot(Connection connection, String name, String publication) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationSlot.class);
    private static final String OBJECT_IN_USE = "55006";
    private static final int FIRST_VERSION_WITH_MESSAGES = 14;
    private static final long POSTGRES_EPOCH_MICROS =
            ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse("2000-01-01T00:00:00Z"));

    /**
     * A role's time limits don't apply to Debezium's stream, which decodes the same log. They are lifted for only one
     * transaction, because a pooler may hand the session on. PostgreSQL has transaction_timeout from version 17.
     */
    private static final String LIFT_TIME_LIMITS = """
            SELECT set_config(name, '0', true)
            FROM pg_settings
            WHERE name IN ('statement_timeout', 'transaction_timeout')""";

    /**
     * Counts the messages up to a position and then asks for one more, which makes the server decode one further
     * transaction. The message Begin of pgoutput has the letter B, eight bytes of a position, and the commit time.
     */
    private static final String FIND_TRANSACTION = """
            SELECT 1
            FROM (SELECT ?::name AS slot_name, ?::pg_lsn AS last_commit, ?::text[] AS options) given
            JOIN pg_replication_slots USING (slot_name),
            pg_logical_slot_peek_binary_changes(slot_name, NULL, (
                SELECT count(*)::int + 1
                FROM pg_logical_slot_peek_binary_changes(slot_name, last_commit, NULL, VARIADIC options)
                WHERE last_commit > confirmed_flush_lsn), VARIADIC options)
            WHERE xid::text = ? AND substr(data, 1, 1) = 'B' AND substr(data, 10, 8) = int8send(?)""";

    /** Returns the position from which the server sends transactions if its client asks for no later one. */
    String confirmedPosition() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                "SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = ?")) {
            query.setString(1, name);
            try (ResultSet row = query.executeQuery()) {
                if (!row.next() || row.getString(1) == null) {
                    throw new SQLException("The replication slot " + name + " is missing or has no position");
                }
                return row.getString(1);
            }
        }
    }

    /**
     * Returns whether the slot has a transaction with this ID and commit time, up to the position {@code lastCommit} or
     * directly after it. A new primary uses the IDs and positions of lost transactions again, but not with the same
     * microsecond. So finding the transaction proves that this server has the log that Debezium has read.
     */
    boolean hasTransaction(long id, long commitMicros, String lastCommit) throws SQLException {
        try (PreparedStatement liftLimits = connection.prepareStatement(LIFT_TIME_LIMITS);
                PreparedStatement query = connection.prepareStatement(FIND_TRANSACTION)) {
            // The transaction ends when the caller closes the connection.
            connection.setAutoCommit(false);
            liftLimits.execute();
            query.setString(1, name);
            query.setString(2, lastCommit);
            query.setArray(3, connection.createArrayOf("text", options()));
            query.setString(4, Integer.toUnsignedString((int) id));
            query.setLong(5, commitMicros - POSTGRES_EPOCH_MICROS);
            try (ResultSet row = query.executeQuery()) {
                return row.next();
            }
        } catch (SQLException e) {
            if (OBJECT_IN_USE.equals(e.getSQLState())) {
                // The previous task's connection still has the slot, so Debezium couldn't stream yet either.
                throw e;
            }
            LOG.warn("Could not look for the stored offset in the slot {}, so events may be published again", name, e);
            return false;
        }
    }

    /** These are Debezium's own options for pgoutput, so that both see the same transactions. */
    private String[] options() throws SQLException {
        return connection.getMetaData().getDatabaseMajorVersion() >= FIRST_VERSION_WITH_MESSAGES
                ? new String[] {"proto_version", "1", "publication_names", publication, "messages", "true"}
                : new String[] {"proto_version", "1", "publication_names", publication};
    }
}
