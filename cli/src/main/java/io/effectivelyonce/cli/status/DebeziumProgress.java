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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Diagnoses whether a running Debezium connector for PostgreSQL publishes. A recent offset proves that it does. Without
 * one, its topics tell a connector that catches up from one that is stuck.
 */
record DebeziumProgress(Connector connector, Cluster cluster, Heartbeats heartbeats) {
    static final String PAGE = "docs/operating/troubleshooting.md#debezium-publishes-nothing";

    /** This is too short to wait for a commit, because monitoring runs {@code status} every minute. */
    private static final Duration WATCH = Duration.ofSeconds(10);

    /**
     * Finds a session that explains an old offset: the slot's stream has just begun, or Debezium has just connected or
     * created its slot and doesn't stream yet, or it reads a snapshot. A snapshot that Kafka holds up fetches no rows,
     * and so isn't found.
     */
    private static final String STARTING_SESSION = """
            SELECT 1 FROM pg_stat_activity, (SELECT now() - ? * interval '1 second' AS recently,
                (SELECT active_pid FROM pg_replication_slots WHERE slot_name = ?) AS stream) AS given
            WHERE pid = stream AND state_change > recently
                OR datname = current_database() AND backend_type = 'walsender' AND stream IS NULL AND state_change > recently
                OR datname = current_database() AND application_name LIKE 'Debezium General%'
                    AND (stream IS NULL AND backend_start > recently
                        OR backend_xmin IS NOT NULL AND (state = 'active' OR state_change > recently) IS NOT FALSE)""";

    /** Describes a connector without a recent offset. The list has the old offsets that it has committed lately. */
    private record Delay(String why, List<DebeziumOffset> offsets) {}

    /** Returns empty if the connector is up to date, or has had no time for that yet. */
    Optional<Health> check(Connection database, String slot) throws SQLException {
        Optional<Delay> before = findDelay(database, slot);
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Set<String> topics = new OutboxTopics(connector, cluster).names();
        topics.add(heartbeats.topic());
        boolean topicsGrow = grow(topics);
        // The first look may have come just after a resume, or between the snapshot and the stream.
        Optional<Delay> after = findDelay(database, slot);
        if (after.isEmpty()) {
            return Optional.empty();
        }
        List<DebeziumOffset> offsets = after.get().offsets();
        List<OffsetRange> recentHeartbeats = heartbeatsWithin(heartbeats.period());
        boolean writes = topicsGrow || recentHeartbeats.stream().anyMatch(range -> range.size() > 0);
        boolean hadTimeToCommit = hasHeartbeatsBefore(recentHeartbeats);
        // Without exactly-once support, heartbeats pass a record that Kafka doesn't take, but the offset doesn't.
        if (!writes || (hadTimeToCommit && offsets.isEmpty())) {
            return Optional.of(stuck(after.get().why(), topics));
        }
        if (!hadTimeToCommit || offsets.stream().allMatch(DebeziumOffset::isInSnapshot)) {
            return Optional.empty();
        }
        return Optional.of(behind(before.get(), after.get()));
    }

    private Optional<Delay> findDelay(Connection database, String slot) throws SQLException {
        Duration maxAge = heartbeats.maxOffsetAge();
        if (Sql.text(database, STARTING_SESSION, maxAge.toSeconds(), slot).isPresent()) {
            return Optional.empty();
        }
        // The offset's time comes from the database's clock.
        Instant now = Sql.query(
                        database, "SELECT now()", row -> row.getTimestamp(1).toInstant())
                .get(0);
        List<DebeziumOffset> offsets =
                DebeziumOffset.committed(connector, cluster, Instant.now().minus(maxAge));
        Optional<Duration> age = offsets.stream()
                .map(offset -> Duration.between(offset.time(), now))
                .min(Duration::compareTo);
        if (age.isPresent() && age.get().compareTo(maxAge) <= 0) {
            return Optional.empty();
        }
        String why = age.map(time -> "its offset is " + Notice.roughly(time) + " behind the database")
                .orElse("it has committed no offset for at least " + Notice.roughly(maxAge));
        return Optional.of(new Delay(why, offsets));
    }

    /** An offset that moves proves that Kafka takes the connector's records, so it needs no attention. */
    private static Health behind(Delay before, Delay after) {
        Set<DebeziumOffset> seen = new HashSet<>(before.offsets());
        seen.addAll(after.offsets());
        if (seen.size() > 1) {
            return new Health(Health.State.BEHIND, after.why() + ", and is moving", "", Optional.empty(), true);
        }
        String remedy = "wait if that time falls, because the connector is catching up; otherwise see " + PAGE
                + " before any restart";
        return new Health(Health.State.BEHIND, after.why(), remedy);
    }

    private Health stuck(String why, Set<String> topics) {
        List<String> missing =
                cluster.admin(cluster.logins().producer(connector)).missingAmong(topics);
        return Health.stuck(
                missing.isEmpty() ? why : why + ", and the topic " + String.join(", ", missing) + " doesn't exist",
                "if the worker's log names a topic with UNKNOWN_TOPIC_OR_PARTITION, create it before any restart, which"
                        + " could block the whole worker. Give a deleted topic as many partitions as it had. Restart"
                        + " the task only if it fails afterwards. For other causes, see "
                        + PAGE);
    }

    /** Compares where the ranges start, because further heartbeats can arrive between the two requests. */
    private boolean hasHeartbeatsBefore(List<OffsetRange> recent) {
        Map<TopicPartition, Long> starts = OffsetRange.starts(recent);
        return heartbeatsWithin(heartbeats.maxOffsetAge()).stream()
                .anyMatch(range -> range.from() < starts.getOrDefault(range.partition(), 0L));
    }

    private List<OffsetRange> heartbeatsWithin(Duration time) {
        return reader().ranges(List.of(heartbeats.topic()), Instant.now().minus(time));
    }

    /** A snapshot has no heartbeats, and those of a backlog wait behind its events. */
    private boolean grow(Set<String> topics) {
        Map<TopicPartition, Long> before = OffsetRange.ends(reader().ranges(topics));
        Polling.pause(WATCH);
        return !OffsetRange.ends(reader().ranges(topics)).equals(before);
    }

    private TopicReader reader() {
        return cluster.reader(cluster.logins().producer(connector).with("isolation.level", "read_uncommitted"));
    }
}
