package io.effectivelyonce.jdbc.offsets;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Tracks which partition rows of the offsets table are <em>established</em>, meaning that the task has seen them for at
 * least a minute. A failover loses only recent commits, so it can't explain the loss of an established row. An outage
 * doesn't count towards the minute, unless the row is still there afterwards.
 *
 * <p>This state survives a rebalance, but not a task restart, because Connect stops the tasks before it resets offsets.
 * {@link JdbcOffsetStore} calls this class under its lock. Times are nanoseconds of the monotonic clock.
 */
final class SeenRows {
    private static final Duration ESTABLISHED_AFTER = Duration.ofMinutes(1);

    private final Set<TopicPartition> established = new HashSet<>();

    /** For each younger row, this map has the time at which its minute ends. */
    private final Map<TopicPartition, Long> minuteEnds = new HashMap<>();

    void found(TopicPartition row, long now) {
        if (!established.contains(row)
                && now - minuteEnds.computeIfAbsent(row, first -> now + ESTABLISHED_AFTER.toNanos()) >= 0) {
            minuteEnds.remove(row);
            established.add(row);
        }
    }

    /** Lets the minute of a younger row begin again when that row is next written. */
    void missed(TopicPartition row) {
        minuteEnds.remove(row);
    }

    boolean isEstablished(TopicPartition row) {
        return established.contains(row);
    }

    /** Returns the pause after a check, which ends early with a row's minute, because a quiet topic reads no rows. */
    Duration pauseAfter(long lastCheck, Duration usual) {
        return Duration.ofNanos(minuteEnds.values().stream()
                .mapToLong(end -> end - lastCheck)
                .filter(pause -> pause > 0)
                .reduce(usual.toNanos(), Math::min));
    }
}
