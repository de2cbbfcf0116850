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
 * The table that lets all tasks agree on the retention cutoff. For each consumer it contains the day before which
 * claims may have been deleted.
 *
 * <p>The cutoff is committed <em>before</em> the first claim of an earlier day is deleted, and a task reads the cutoff
 * <em>after</em> it has claimed, in the same transaction. So a claim that succeeded only because an older claim was
 * deleted is always noticed, even if the workers' clocks differ or the retention was changed.
 *
 * <p>Daily partitions contain the claims of all consumers. With them the cutoff is stored under an empty consumer name,
 * and applies to all consumers.
 *
 * <p>Any other program that removes claims must first raise the cutoff here. The table on MySQL and MariaDB has the
 * same purpose, but a row with an empty consumer has no effect there.
 */
final class RetentionCutoffTable {
    private static final String ALL_CONSUMERS = "";

    private final TableName table;
    private final RetentionConfig retention;
    private final String consumer;

    RetentionCutoffTable(TableName claims, RetentionConfig retention, String consumer) {
        this.table = ClaimsTable.cutoffTableOf(claims);
        this.retention = retention;
        this.consumer = consumer;
    }

    /** Returns the cutoff table of this claims table, or nothing if claims are kept forever. */
    static Optional<RetentionCutoffTable> of(ClaimsConfig claims) {
        return claims.retention().map(how -> new RetentionCutoffTable(claims.table(), how, claims.consumer()));
    }

    TableName table() {
        return table;
    }

    /** Returns the CREATE TABLE statement, as an administrator would type it. */
    String definition() {
        return "CREATE TABLE IF NOT EXISTS " + table.sql()
                + " (consumer text PRIMARY KEY, forgotten_before date NOT NULL)";
    }

    /**
     * Returns the query for the retention cutoff, whose only parameter is the consumer. The query returns null if no
     * claims were ever due for deletion.
     */
    String cutoffQuery() {
        return cutoffQuery("?");
    }

    /** Returns the query for the retention cutoff, with this SQL expression in place of the consumer. */
    String cutoffQuery(String consumerSql) {
        return "SELECT max(forgotten_before)::text FROM " + table.sql() + " WHERE consumer IN ('" + ALL_CONSUMERS
                + "', " + consumerSql + ")";
    }

    /**
     * Stores the retention cutoff before any event is claimed. Otherwise a first run over old events would apply some
     * of them, and then find the rest outside the deduplication window.
     */
    void begin(Connection connection) throws SQLException {
        move(connection, "NOTHING");
    }

    /**
     * Moves the retention cutoff forward as time passes. The cutoff never moves back, because the claims before it are
     * already deleted.
     */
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

    /**
     * Returns the cutoff that this connector's own retention has stored. The connector deletes only claims from before
     * that day.
     */
    Optional<LocalDate> cutoffOfThisConnector(Connection connection) throws SQLException {
        String query = "SELECT forgotten_before::text FROM " + table.sql() + " WHERE consumer = ?";
        return retention.keep().isEmpty()
                ? Optional.empty()
                : Sql.text(connection, query, key()).map(LocalDate::parse);
    }

    private String key() {
        return retention.daily() ? ALL_CONSUMERS : consumer;
    }
}
