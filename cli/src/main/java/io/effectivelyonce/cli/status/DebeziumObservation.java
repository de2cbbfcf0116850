package io.effectivelyonce.cli.status;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of watching a Debezium connector, and the verdict that follows from that observation alone. A recent
 * offset proves that the connector is publishing. Without a recent offset, its topics show whether it is catching up or
 * stuck.
 *
 * @param maxAge the maximum age of a healthy connector's offset
 * @param before the offsets at the start of the watch
 * @param after the offsets at the end of the watch
 */
record DebeziumObservation(Duration maxAge, OffsetSample before, OffsetSample after, Topics topics) {
    /**
     * The state of the connector's topics.
     *
     * @param haveGrown whether any topic got a record during the watch
     * @param haveRecentHeartbeat whether a heartbeat arrived in the last {@link Heartbeats#period}
     * @param haveEarlierHeartbeat whether a heartbeat arrived in the period before that, so that its offset is due
     * @param missing the topics that don't exist
     */
    record Topics(boolean haveGrown, boolean haveRecentHeartbeat, boolean haveEarlierHeartbeat, List<String> missing) {}

    /** Returns empty if the connector is up to date, or has had no time for that yet. */
    Optional<Health> verdict() {
        // The watch may have begun just after a resume, or between the snapshot and the stream.
        if (!after.isOverdue(maxAge)) {
            return Optional.empty();
        }
        if (!topics.haveGrown() && !topics.haveRecentHeartbeat()) {
            return Optional.of(stuck());
        }
        if (!topics.haveEarlierHeartbeat()) {
            return Optional.empty();
        }
        // Without exactly-once support, heartbeats overtake a record that Kafka doesn't take, but the offset doesn't.
        if (after.offsets().isEmpty()) {
            return Optional.of(stuck());
        }
        return after.offsets().stream().allMatch(DebeziumOffset::isInSnapshot)
                ? Optional.empty()
                : Optional.of(behind());
    }

    /** An offset that moves proves that Kafka takes the connector's records, so it needs no attention. */
    private Health behind() {
        Set<DebeziumOffset> seen = new HashSet<>(before.offsets());
        seen.addAll(after.offsets());
        if (seen.size() > 1) {
            return Health.alwaysShown(Health.State.BEHIND, delay() + ", and is moving");
        }
        String fix = "wait if that lag is falling, because the connector is catching up; otherwise see "
                + DebeziumWatcher.PAGE + " before any restart";
        return new Health(Health.State.BEHIND, delay(), fix);
    }

    private Health stuck() {
        String missing = String.join(", ", topics.missing());
        return Health.stuck(
                missing.isEmpty() ? delay() : delay() + ", and the topic " + missing + " doesn't exist",
                "if the worker's log shows a topic with UNKNOWN_TOPIC_OR_PARTITION, create it before any restart, which"
                        + " could block the whole worker. Recreate a deleted topic with as many partitions as it had,"
                        + " and add any partition that a row specifies. Restart the task only if it fails afterwards."
                        + " If nothing is missing, check the brokers and the database. If you find no cause, don't"
                        + " restart the task, but stop its worker with SIGTERM and start it again; see "
                        + DebeziumWatcher.PAGE);
    }

    private String delay() {
        return after.age()
                .map(age -> "its offset is " + Notice.roughly(age) + " behind the database")
                .orElse("it has committed no offset for at least " + Notice.roughly(maxAge));
    }
}
