package io.effectivelyonce.sink.task;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** How fast the committed offset of each partition rises, over about the last minute. */
final class CommitRates {
    private static final long WINDOW_NANOS = Duration.ofMinutes(1).toNanos();

    private record Sample(long offset, long nanos) {}

    private final Map<TopicPartition, Deque<Sample>> samples = new HashMap<>();

    /** Gives the first commit something to compare with. */
    void delivered(TopicPartition partition, long offset) {
        if (!samples.containsKey(partition)) {
            committed(partition, offset, false);
        }
    }

    void close(Collection<TopicPartition> partitions) {
        partitions.forEach(samples::remove);
    }

    /** Offsets a second; 0 if the partition has neither moved nor pending records. */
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
