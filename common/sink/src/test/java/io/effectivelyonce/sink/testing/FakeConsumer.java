package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** The consumer of a task, with the offsets that Connect tracks for it. */
final class FakeConsumer {
    private final FakeCluster cluster;
    private final Set<TopicPartition> assignment = new LinkedHashSet<>();
    private final Set<TopicPartition> paused = new HashSet<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<TopicPartition, Long> fetched = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> currentOffsets = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> lastCommitted = new HashMap<>();

    FakeConsumer(FakeCluster cluster) {
        this.cluster = cluster;
    }

    FakeCluster cluster() {
        return cluster;
    }

    Set<TopicPartition> assignment() {
        return assignment;
    }

    Set<TopicPartition> paused() {
        return paused;
    }

    /** Assigns partitions, whose positions are the committed offsets. */
    void assign(Collection<TopicPartition> partitions) {
        assignment.addAll(partitions);
        partitions.forEach(partition -> seek(partition, cluster.committed(partition)));
    }

    void unassign(Collection<TopicPartition> partitions) {
        lastCommitted.keySet().removeAll(partitions);
        assignment.removeAll(partitions);
        positions.keySet().removeAll(partitions);
        paused.removeAll(partitions);
    }

    /** Removes the offsets of lost partitions. Connect keeps those of revoked ones until the task stops. */
    void forget(Collection<TopicPartition> partitions) {
        currentOffsets.keySet().removeAll(partitions);
        fetched.keySet().removeAll(partitions);
    }

    List<SinkRecord> poll(int atMost) {
        List<SinkRecord> batch = new ArrayList<>();
        for (TopicPartition partition : assignment) {
            positions.compute(partition, (same, position) -> cluster.reset(partition, position));
            while (!paused.contains(partition)
                    && batch.size() < atMost
                    && positions.get(partition) < cluster.end(partition)) {
                long offset = positions.get(partition);
                SinkRecord record = cluster.log(partition).get((int) offset);
                if (record != null) {
                    batch.add(record);
                }
                fetch(partition, offset);
            }
        }
        return batch;
    }

    /** Returns the partitions of these records that are not assigned yet, and commits the offset of the first record of each. */
    Set<TopicPartition> commitUpTo(Collection<SinkRecord> records) {
        Set<TopicPartition> added = new LinkedHashSet<>();
        for (SinkRecord record : records) {
            if (!assignment.contains(partition(record)) && added.add(partition(record))) {
                cluster.commit(partition(record), record.originalKafkaOffset());
            }
        }
        return added;
    }

    void fetch(Collection<SinkRecord> records) {
        records.forEach(record -> fetch(partition(record), record.originalKafkaOffset()));
    }

    private static TopicPartition partition(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }

    private void fetch(TopicPartition partition, long offset) {
        positions.put(partition, offset + 1);
        fetched.put(partition, offset + 1);
    }

    /** To be called when all fetched records have been delivered to the task. */
    void delivered() {
        fetched.forEach((partition, next) -> currentOffsets.put(partition, new OffsetAndMetadata(next)));
        fetched.clear();
    }

    /** Whether there are no more records to poll from these partitions. */
    boolean atEnd(Collection<TopicPartition> partitions) {
        return partitions.stream().allMatch(partition -> positions.get(partition) >= cluster.end(partition));
    }

    void seek(TopicPartition partition, long offset) {
        positions.put(partition, offset);
        lastCommitted.put(partition, new OffsetAndMetadata(offset));
        currentOffsets.put(partition, new OffsetAndMetadata(offset));
    }

    void seekToLastCommitted() {
        for (TopicPartition partition : assignment) {
            positions.put(partition, lastCommitted.get(partition).offset());
            currentOffsets.put(partition, lastCommitted.get(partition));
        }
    }

    /** The offsets after the delivered records, including those of partitions that have been revoked since. */
    Map<TopicPartition, OffsetAndMetadata> currentOffsets() {
        return new HashMap<>(currentOffsets);
    }

    Map<TopicPartition, OffsetAndMetadata> currentOffsets(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = currentOffsets();
        offsets.keySet().retainAll(new HashSet<>(partitions));
        return offsets;
    }

    /**
     * Commits offsets as Connect does: one that is higher than the current one is ignored, a lower one is committed, and a missing
     * partition keeps its last offset.
     */
    void commit(Map<TopicPartition, OffsetAndMetadata> current, Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((partition, offset) -> {
            if (current.containsKey(partition)
                    && lastCommitted.containsKey(partition)
                    && offset.offset() <= current.get(partition).offset()
                    && !offset.equals(lastCommitted.get(partition))) {
                lastCommitted.put(partition, offset);
                cluster.commit(partition, offset.offset());
            }
        });
    }
}
