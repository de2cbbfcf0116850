package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsCleaner;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import io.effectivelyonce.postgres.AdvisoryLock;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves the retention cutoff, deletes the claims from before that day, and creates the partitions of the next days.
 * Each step is a short transaction that only one task runs at a time. A step that would have to wait for a lock gives
 * up, and the next run continues.
 */
final class PostgresClaimsCleaner implements ClaimsCleaner {
    private static final int DAYS_AHEAD = 2;

    private static final int CLAIMS_AT_ONCE = 10_000;

    /**
     * Holds for a claim that was made within the last day, which is kept however old its event is. An application's own
     * table may have claims without a timestamp.
     */
    private static final String RECENT = "(processed_at > now() - interval '1 day') IS TRUE";

    private final TableName claims;
    private final RetentionConfig retention;
    private final String consumer;
    private final String timeZone;
    private final RetentionCutoffTable cutoffTable;
    private final AdvisoryLock lock;
    private final DailyPartitions days;
    private volatile Optional<LocalDate> cutoff = Optional.empty();
    private volatile Optional<LocalDate> oldestDay = Optional.empty();
    /** The cutoff of the last cleanup that has finished. Nothing is left to delete until the cutoff moves. */
    private Optional<LocalDate> cleanedBefore = Optional.empty();

    PostgresClaimsCleaner(ClaimsConfig config, RetentionConfig retention) {
        this.claims = config.table();
        this.retention = retention;
        this.consumer = config.consumer();
        this.timeZone = config.timeZone();
        this.cutoffTable = new RetentionCutoffTable(claims, retention, consumer);
        this.lock = new AdvisoryLock(claims);
        this.days = new DailyPartitions(claims);
    }

    @Override
    public boolean run(Connection connection) throws SQLException {
        if (!tablesExist(connection)) {
            return false;
        }
        if (retention.daily()) {
            prepareDays(connection);
            // The oldest day is read before the deletion too, in case the deletion fails to get its lock.
            oldestDay = days.oldest(connection);
        }
        boolean done = deleteExpired(connection);
        if (retention.daily()) {
            oldestDay = days.oldest(connection);
        }
        return done;
    }

    private boolean deleteExpired(Connection connection) throws SQLException {
        // The cutoff is committed before any claim is deleted, so that every later claim sees it.
        if (!lock.tryRun(connection, () -> cutoffTable.advance(connection))) {
            return false;
        }
        cutoff = cutoffTable.cutoffOfThisConnector(connection);
        if (cutoff.isEmpty() || cutoff.equals(cleanedBefore)) {
            return true;
        }
        LocalDate before = cutoff.get();
        boolean done = retention.daily() ? dropDays(connection, before) : deleteClaims(connection, before);
        cleanedBefore = done ? cutoff : cleanedBefore;
        return done;
    }

    @Override
    public Optional<LocalDate> cutoff() {
        return cutoff;
    }

    @Override
    public Optional<LocalDate> oldestDay() {
        return oldestDay;
    }

    private boolean tablesExist(Connection connection) throws SQLException {
        return Catalog.exists(connection, claims) && Catalog.exists(connection, cutoffTable.table());
    }

    private void prepareDays(Connection connection) throws SQLException {
        LocalDate today = Sql.text(connection, "SELECT (now() AT TIME ZONE 'UTC')::date::text")
                .map(LocalDate::parse)
                .orElseThrow();
        days.createMissing(
                connection,
                Stream.iterate(today, day -> day.plusDays(1))
                        .limit(DAYS_AHEAD + 1L)
                        .toList());
    }

    private boolean dropDays(Connection connection, LocalDate before) throws SQLException {
        boolean all = true;
        List<DailyPartitions.Partition> old = days.partitions(connection).stream()
                .filter(one -> !one.until().isAfter(before))
                .toList();
        for (DailyPartitions.Partition day : old) {
            all &= lock.tryRun(connection, () -> drop(connection, day));
        }
        return all;
    }

    /**
     * Drops a partition unless it has recent claims. The lock on the partition waits for uncommitted claims, so that
     * the test misses none.
     */
    private void drop(Connection connection, DailyPartitions.Partition day) throws SQLException {
        Sql.run(connection, "LOCK TABLE " + day.name() + " IN SHARE MODE");
        Sql.text(connection, PostgresClaimsTable.SET_TIME_ZONE, timeZone);
        if (!Catalog.isTrue(connection, "SELECT EXISTS (SELECT FROM " + day.name() + " WHERE " + RECENT + ")")) {
            Sql.run(connection, "DROP TABLE " + day.name());
        }
    }

    /**
     * Deletes in batches that go through the table once in physical order, so that no batch scans the rows that an
     * earlier batch has deleted.
     */
    private boolean deleteClaims(Connection connection, LocalDate before) throws SQLException {
        Batch batch = new Batch();
        while (batch.more) {
            if (!lock.tryRun(connection, () -> batch.delete(connection, before.toString()))) {
                return false;
            }
        }
        return true;
    }

    /** Deletes the expired claims, one batch in each call of {@link #delete}. */
    private final class Batch {
        /** The physical position ({@code ctid}) of the last deleted claim, after which the next batch begins. */
        private String last = "(0,0)";

        private boolean more = true;

        void delete(Connection connection, String before) throws SQLException {
            Sql.run(connection, "SET LOCAL synchronize_seqscans = off");
            Sql.text(connection, PostgresClaimsTable.SET_TIME_ZONE, timeZone);
            String delete = "WITH old AS (SELECT ctid FROM " + claims.sql()
                    + " WHERE ctid > ?::tid AND consumer = ? AND event_day < ?::date AND NOT (" + RECENT + ") LIMIT "
                    + CLAIMS_AT_ONCE + "), gone AS (DELETE FROM " + claims.sql()
                    + " WHERE ctid = ANY (ARRAY(SELECT ctid FROM old)) AND consumer = ?"
                    + " AND event_day < ?::date AND NOT (" + RECENT + ") RETURNING ctid)"
                    + " SELECT (SELECT ctid::text FROM gone ORDER BY ctid DESC LIMIT 1), count(*) FROM gone";
            Sql.forEach(connection, delete, this::deleted, last, consumer, before, consumer, before);
        }

        private void deleted(ResultSet row) throws SQLException {
            last = row.getString(1);
            more = row.getLong(2) >= CLAIMS_AT_ONCE;
        }
    }
}
