package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;

/**
 * The table of retention cutoffs, which lets all tasks agree on one: for each consumer it contains the day before which claims may have
 * been deleted.
 *
 * <p>The day is committed <em>before</em> the first claim of an earlier day is deleted, and a task reads it <em>after</em> it has claimed,
 * in the same transaction. So a claim that succeeded only because an older one was deleted is always noticed, even if the workers'
 * clocks differ or the retention was changed.
 *
 * <p>Daily partitions contain the claims of all consumers. For them the day is stored under an empty name, and applies to all.
 */
final class HorizonTable {
    private static final String ALL_CONSUMERS = "";

    private final TableName table;
    private final RetentionConfig retention;
    private final String consumer;

    HorizonTable(TableName claims, RetentionConfig retention, String consumer) {
        this.table = ClaimsTable.horizonOf(claims);
        this.retention = retention;
        this.consumer = consumer;
    }

    /** The table for these claims; empty if they are kept forever. */
    static Optional<HorizonTable> of(ClaimsConfig claims) {
        return claims.retention().map(how -> new HorizonTable(claims.table(), how, claims.consumer()));
    }

    TableName table() {
        return table;
    }

    /** The table's definition, as an administrator would type it. */
    String definition() {
        return "CREATE TABLE IF NOT EXISTS " + table.sql()
                + " (consumer text PRIMARY KEY, forgotten_before date NOT NULL)";
    }

    /** The query for the day, with the consumer as its only parameter. It returns null if claims of all days are kept. */
    String cutoffQuery() {
        return cutoffQuery("?");
    }

    /** The same with this SQL for the consumer. */
    String cutoffQuery(String consumerSql) {
        return "SELECT max(forgotten_before)::text FROM " + table.sql() + " WHERE consumer IN ('" + ALL_CONSUMERS
                + "', " + consumerSql + ")";
    }

    /**
     * Stores the day before any event is claimed, so that a first run over old events doesn't get its cutoff half way through.
     */
    void begin(Connection connection) throws SQLException {
        move(connection, "NOTHING");
    }

    /** Moves the day forward as time passes. It never moves back, because the claims are already deleted. */
    void advance(Connection connection) throws SQLException {
        move(
                connection,
                "UPDATE SET forgotten_before = EXCLUDED.forgotten_before"
                        + " WHERE horizon.forgotten_before < EXCLUDED.forgotten_before");
    }

    private void move(Connection connection, String onConflict) throws SQLException {
        if (retention.keep().isEmpty()) {
            return;
        }
        Duration keep = retention.keep().get();
        String insert = "INSERT INTO " + table.sql()
                + " AS horizon VALUES (?, ((now() AT TIME ZONE 'UTC') - ? * interval '1 ms')::date)"
                + " ON CONFLICT (consumer) DO " + onConflict;
        Sql.execute(connection, insert, key(), keep.toMillis());
    }

    /** Returns the cutoff of the claims that this connector may delete, which is the day that it has stored itself. */
    Optional<LocalDate> ownCutoff(Connection connection) throws SQLException {
        String query = "SELECT forgotten_before::text FROM " + table.sql() + " WHERE consumer = ?";
        return retention.keep().isEmpty()
                ? Optional.empty()
                : Sql.text(connection, query, key()).map(LocalDate::parse);
    }

    private String key() {
        return retention.daily() ? ALL_CONSUMERS : consumer;
    }
}
