package io.effectivelyonce.sink.task;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Measures how fast the committed offset of each partition has advanced over about the last minute. */
final class CommitRates {
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

    private record Sample(long offset, long nanos) {}

    private final Map<TopicPartition, Deque<Sample>> samples = new HashMap<>();

    /** Stores the first delivered offset, so that a rate can be computed at the first commit. */
    void delivered(TopicPartition partition, long offset) {
        if (!samples.containsKey(partition)) {
            committed(partition, offset, false);
        }
    }

    void close(Collection<TopicPartition> partitions) {
        partitions.forEach(samples::remove);
    }

    /**
     * Returns the rate in offsets per second, or 0 if the offset has not moved and the partition has no pending
     * records.
     */
    double committed(TopicPartition partition, long offset, boolean pending) {
        Sample now = new Sample(offset, System.nanoTime());
        Deque<Sample> earlier = samples.computeIfAbsent(partition, absent -> new ArrayDeque<>());
        if (!earlier.isEmpty()
                && (offset < earlier.getLast().offset()
                        || (offset == earlier.getLast().offset() && !pending))) {
            earlier.clear(); // a rewind or a quiet time says nothing about the speed
        }
        while (earlier.size() > 1 && now.nanos() - earlier.getFirst().nanos() > WINDOW_NANOS) {
            earlier.removeFirst();
        }
        earlier.add(now);
        Sample first = earlier.getFirst();
        return (offset - first.offset()) * 1e9 / Math.max(1, now.nanos() - first.nanos());
    }
}
