package io.effectivelyonce.sink.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.connect.runtime.SinkTaskRuntime.FetchedRecord;
import org.apache.kafka.connect.sink.SinkRecord;

/** The consumer of a {@link SinkTaskHarness}. The test says what each poll does, and nothing waits. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
final class ScriptedConsumer extends ClusterConsumer {
    private static final TopicPartition NEVER_FOUND = new TopicPartition("never found", 0);

    private Supplier<List<ConsumerRecord<byte[], byte[]>>> nextPoll = List::of;
    private boolean failsNextCommit;

    ScriptedConsumer(FakeCluster cluster) {
        super(cluster);
    }

    void inNextPoll(Supplier<List<ConsumerRecord<byte[], byte[]>>> poll) {
        nextPoll = poll;
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        Supplier<List<ConsumerRecord<byte[], byte[]>>> poll = nextPoll;
        nextPoll = List::of;
        return inOrder(poll.get());
    }

    List<ConsumerRecord<byte[], byte[]>> fetch(int atMost) {
        throwIfWokenUp();
        return fetch(atMost, partition -> true);
    }

    /**
     * Fetches exactly these records. A partition that isn't assigned yet is assigned at the offset of its first record.
     */
    List<ConsumerRecord<byte[], byte[]>> fetch(Collection<SinkRecord> records) {
        List<TopicPartition> known = new ArrayList<>(assignment());
        int before = known.size();
        for (SinkRecord record : records) {
            if (!known.contains(FakeCluster.partitionOf(record))) {
                known.add(FakeCluster.partitionOf(record));
                cluster.commit(FakeCluster.partitionOf(record), record.originalKafkaOffset());
            }
        }
        if (known.size() > before) {
            completeRebalance(known.subList(before, known.size()));
        }
        List<ConsumerRecord<byte[], byte[]>> fetched = new ArrayList<>();
        for (SinkRecord record : records) {
            fetched.add(new FetchedRecord(FakeCluster.partitionOf(record), record.originalKafkaOffset(), record));
            moveTo(FakeCluster.partitionOf(record), record.originalKafkaOffset() + 1);
        }
        return fetched;
    }

    /** Assigns partitions, and is woken up when Connect asks for the position of a further one. */
    void assignUntilWokenUp(Collection<TopicPartition> partitions) {
        add(partitions);
        List<TopicPartition> announced = new ArrayList<>(partitions);
        announced.add(NEVER_FOUND);
        announce(announced);
    }

    @Override
    public long position(TopicPartition partition) {
        if (partition.equals(NEVER_FOUND)) {
            throw new WakeupException();
        }
        return super.position(partition);
    }

    void failNextCommit() {
        failsNextCommit = true;
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (failsNextCommit) {
            failsNextCommit = false;
            throw new TimeoutException("the coordinator did not respond");
        }
        offsets.forEach((partition, next) -> cluster.commit(partition, next.offset()));
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        try {
            commitSync(offsets);
            callback.onComplete(offsets, null);
        } catch (TimeoutException e) {
            callback.onComplete(offsets, e);
        }
    }
}
