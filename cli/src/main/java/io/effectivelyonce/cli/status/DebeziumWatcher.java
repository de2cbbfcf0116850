package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Watches a running Debezium connector for PostgreSQL, so that {@link DebeziumObservation} can determine whether it is
 * publishing.
 */
record DebeziumWatcher(Connector connector, Cluster cluster, Heartbeats heartbeats) {
    static final String PAGE = "docs/operating/troubleshooting.md#debezium-publishes-nothing";

    /** This is too short to wait for a commit, because monitoring runs {@code status} every minute. */
    private static final Duration WATCH = Duration.ofSeconds(10);

    /**
     * Finds a session that explains an old offset: the slot's stream has just begun, or Debezium has just connected or
     * created its slot and doesn't stream yet, or it reads a snapshot. A snapshot that Kafka holds up fetches no rows,
     * and so isn't found.
     *
     * <p>The parameters are the number of seconds that count as recent, and the slot.
     */
    private static final String STARTING_SESSION = """
            SELECT 1 FROM pg_stat_activity, (SELECT now() - ? * interval '1 second' AS recently,
                (SELECT active_pid FROM pg_replication_slots WHERE slot_name = ?) AS stream) AS given
            WHERE pid = stream AND state_change > recently
                OR datname = current_database() AND backend_type = 'walsender' AND stream IS NULL AND state_change > recently
                OR datname = current_database() AND application_name LIKE 'Debezium General%'
                    AND (stream IS NULL AND backend_start > recently
                        OR backend_xmin IS NOT NULL AND (state = 'active' OR state_change > recently) IS NOT FALSE)""";

    /**
     * Returns a row if the given position is beyond the end of the write-ahead log. A standby is left out, because it
     * may only be behind.
     */
    private static final String IS_BEYOND_WAL =
            "SELECT 1 WHERE CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_lsn() - '0/0' < ? END";

    /** Returns empty if the connector is up to date, or has had no time for that yet. */
    Optional<Health> check(Connection database, String slot) throws SQLException {
        OffsetSample before = sampleOffsets(database, slot);
        if (!before.isOverdue(heartbeats.maxOffsetAge())) {
            return Optional.empty();
        }
        long lsn =
                before.offsets().stream().mapToLong(DebeziumOffset::lsn).min().orElse(0);
        if (Sql.text(database, IS_BEYOND_WAL, lsn).isPresent()) {
            return Optional.of(Health.stuck(
                    "its offset is beyond the end of the database's log, as after an upgrade or a restore, so it skips"
                            + " every change",
                    "take a new snapshot, with the steps in " + DebeziumHealth.snapshotPage(connector)));
        }
        DebeziumObservation.Topics topics = watchTopics();
        OffsetSample after = sampleOffsets(database, slot);
        return new DebeziumObservation(heartbeats.maxOffsetAge(), before, after, topics).verdict();
    }

    private OffsetSample sampleOffsets(Connection database, String slot) throws SQLException {
        Duration maxAge = heartbeats.maxOffsetAge();
        boolean isStarting =
                Sql.text(database, STARTING_SESSION, maxAge.toSeconds(), slot).isPresent();
        Instant now = Sql.query(
                        database, "SELECT now()", row -> row.getTimestamp(1).toInstant())
                .get(0);
        List<DebeziumOffset> offsets = isStarting
                ? List.of()
                : DebeziumOffset.committed(connector, cluster, Instant.now().minus(maxAge));
        return new OffsetSample(offsets, now, isStarting);
    }

    private DebeziumObservation.Topics watchTopics() {
        Set<String> topics = new OutboxTopics(connector, cluster).names();
        topics.add(heartbeats.topic());
        boolean haveGrown = growDuringWatch(topics);
        List<OffsetRange> recent = heartbeatsWithin(heartbeats.period());
        return new DebeziumObservation.Topics(
                haveGrown,
                recent.stream().anyMatch(range -> range.size() > 0),
                hasHeartbeatsBefore(recent),
                cluster.admin(cluster.logins().producer(connector)).missingAmong(topics));
    }

    /**
     * Returns whether a heartbeat arrived before the recent ones, but within the age that an offset can reach. It
     * compares where the ranges start, because further heartbeats can arrive between the two requests.
     */
    private boolean hasHeartbeatsBefore(List<OffsetRange> recent) {
        Map<TopicPartition, Long> starts = OffsetRange.starts(recent);
        return heartbeatsWithin(heartbeats.maxOffsetAge()).stream()
                .anyMatch(range -> range.from() < starts.getOrDefault(range.partition(), 0L));
    }

    private List<OffsetRange> heartbeatsWithin(Duration time) {
        return reader().ranges(List.of(heartbeats.topic()), Instant.now().minus(time));
    }

    /**
     * Waits, and returns whether any topic got a record meanwhile. The heartbeats alone wouldn't do, because a snapshot
     * has none, and those of a backlog wait behind its events.
     */
    private boolean growDuringWatch(Set<String> topics) {
        Map<TopicPartition, Long> before = OffsetRange.ends(reader().ranges(topics));
        Polling.pause(WATCH);
        return !OffsetRange.ends(reader().ranges(topics)).equals(before);
    }

    private TopicReader reader() {
        return cluster.reader(cluster.logins().producer(connector).with("isolation.level", "read_uncommitted"));
    }
}
