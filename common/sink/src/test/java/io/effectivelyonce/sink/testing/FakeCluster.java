package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;

/** The records of the topics and the committed offsets, which outlive a task. */
public final class FakeCluster {
    private final Map<TopicPartition, List<SinkRecord>> records = new HashMap<>();
    private final Map<TopicPartition, BitSet> gaps = new HashMap<>();
    private final Map<TopicPartition, Long> firstOffsets = new HashMap<>();
    private final Map<TopicPartition, Long> committed = new HashMap<>();

    private boolean hasHistory;

    /** Lets a task that finds no state read the records before its start, as it does in a worker. */
    public FakeCluster withHistory() {
        hasHistory = true;
        return this;
    }

    boolean hasHistory() {
        return hasHistory;
    }

    /** Appends records with these values at the end of the partition. */
    public void append(TopicPartition partition, String... values) {
        for (String value : values) {
            log(partition)
                    .add(new SinkRecord(
                            partition.topic(),
                            partition.partition(),
                            null,
                            null,
                            null,
                            value,
                            log(partition).size()));
        }
    }

    /** Appends these records at their offsets. */
    public FakeCluster append(Collection<SinkRecord> records) {
        for (SinkRecord record : records) {
            TopicPartition partition = partitionOf(record);
            while (end(partition) < record.originalKafkaOffset()) {
                appendGap(partition);
            }
            log(partition).add(record);
        }
        return this;
    }

    public static TopicPartition partitionOf(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }

    /**
     * Makes an empty partition begin at this offset, because retention has removed the earlier records before the sink
     * was created.
     */
    public void beginAt(TopicPartition partition, long offset) {
        while (end(partition) < offset) {
            appendGap(partition);
        }
        commit(partition, offset);
    }

    /** Appends an offset that has no record, such as that of a transaction's marker. */
    public void appendGap(TopicPartition partition) {
        gaps(partition).set(log(partition).size());
        log(partition).add(null);
    }

    private BitSet gaps(TopicPartition partition) {
        return gaps.computeIfAbsent(partition, p -> new BitSet());
    }

    /** The first offset from this one on that is no gap. */
    public long nextRecord(TopicPartition partition, long from) {
        return from >= end(partition) ? from : gaps(partition).nextClearBit((int) from);
    }

    public FakeCluster append(SinkRecord... records) {
        return append(List.of(records));
    }

    /**
     * Simulates retention, which has deleted all records below this offset. A consumer with a lower position continues
     * at the end (auto.offset.reset=latest).
     */
    public void expire(TopicPartition partition, long below) {
        firstOffsets.put(partition, below);
    }

    long reset(TopicPartition partition, long position) {
        return position < firstOffsets.getOrDefault(partition, 0L) ? end(partition) : position;
    }

    /** Appends a record whose topic a transform changes. */
    public void appendUnderAnotherTopic(TopicPartition partition, String topicAfterTransforms, String value) {
        long offset = log(partition).size();
        log(partition)
                .add(new SinkRecord(
                        topicAfterTransforms,
                        partition.partition(),
                        null,
                        null,
                        null,
                        value,
                        offset,
                        null,
                        TimestampType.NO_TIMESTAMP_TYPE,
                        null,
                        partition.topic(),
                        partition.partition(),
                        offset));
    }

    /** Appends a record that a converter or transform drops, so that the task never sees its offset. */
    public void appendDroppedByConnect(TopicPartition partition) {
        log(partition).add(null);
    }

    /** The records by offset, with null for a gap and for a record that Connect drops. */
    public List<SinkRecord> log(TopicPartition partition) {
        return records.computeIfAbsent(partition, p -> new ArrayList<>());
    }

    public long end(TopicPartition partition) {
        return log(partition).size();
    }

    public long committed(TopicPartition partition) {
        return committed.getOrDefault(partition, 0L);
    }

    public void commit(TopicPartition partition, long offset) {
        committed.put(partition, offset);
    }
}
