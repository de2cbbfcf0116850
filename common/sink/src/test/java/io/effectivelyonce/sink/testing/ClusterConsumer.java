package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.connect.runtime.SinkTaskRuntime.FetchedRecord;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Kafka's {@link MockConsumer} on a {@link FakeCluster}. A subclass decides what happens in each poll and what becomes
 * of each commit.
 *
 * <p>Only one thread at a time uses it. Its methods are not synchronized, because a simulated thread must not own a
 * monitor while it waits.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
public abstract class ClusterConsumer extends MockConsumer<byte[], byte[]> {
    static {
        System.setProperty(
                "org.slf4j.simpleLogger.log.org.apache.kafka.clients.consumer.internals.SubscriptionState", "off");
    }

    protected final FakeCluster cluster;

    /** In the order in which the partitions were assigned. */
    private final Set<TopicPartition> assigned = new LinkedHashSet<>();

    private ConsumerRebalanceListener listener;
    private boolean wokenUp;

    protected ClusterConsumer(FakeCluster cluster) {
        super("earliest");
        this.cluster = cluster;
    }

    /** The mock doesn't get the listener, because it knows neither eager rebalances nor lost partitions. */
    @Override
    public final void subscribe(Collection<String> topics, ConsumerRebalanceListener connect) {
        listener = connect;
        subscribe(topics);
    }

    /** Takes partitions away in a rebalance. Connect commits their offsets. */
    public final void revoke(Collection<TopicPartition> partitions) {
        listener.onPartitionsRevoked(partitions);
        remove(partitions);
    }

    /** Tells Connect of a revocation. With {@code group.protocol=consumer}, the assignment changes only later. */
    final void announceRevocation(Collection<TopicPartition> partitions) {
        listener.onPartitionsRevoked(partitions);
    }

    /** Takes partitions away that the group has already given to another member. */
    public final void lose(Collection<TopicPartition> partitions) {
        listener.onPartitionsLost(partitions);
        remove(partitions);
    }

    private void remove(Collection<TopicPartition> partitions) {
        resume(partitions.stream().filter(assigned::contains).toList());
        partitions.forEach(assigned::remove);
        rebalance(assigned);
    }

    /** Ends a rebalance, which may add no partition at all. New partitions are read from their committed offsets. */
    public final void completeRebalance(Collection<TopicPartition> added) {
        add(added);
        announce(added);
    }

    final void add(Collection<TopicPartition> partitions) {
        assigned.addAll(partitions);
        rebalance(assigned);
        partitions.forEach(partition -> moveTo(partition, cluster.committed(partition)));
    }

    final void announce(Collection<TopicPartition> partitions) {
        listener.onPartitionsAssigned(partitions);
    }

    /** Sets the position without the notice of a subclass that watches Connect's calls of {@code seek}. */
    final void moveTo(TopicPartition partition, long offset) {
        super.seek(partition, offset);
    }

    /** Whether a poll would return a record. */
    public final boolean hasRecords() {
        Set<TopicPartition> paused = paused();
        for (TopicPartition partition : assigned) {
            if (!paused.contains(partition) && !isAtEnd(partition)) {
                return true;
            }
        }
        return false;
    }

    final boolean isAtEnd(TopicPartition partition) {
        return cluster.nextRecord(partition, position(partition)) >= cluster.end(partition);
    }

    /**
     * Fetches from the partitions that are chosen and not paused. Records that a transform drops don't count towards
     * the limit.
     */
    protected final List<ConsumerRecord<byte[], byte[]>> fetch(int atMost, Predicate<TopicPartition> chosen) {
        List<ConsumerRecord<byte[], byte[]>> fetched = new ArrayList<>();
        Set<TopicPartition> paused = new HashSet<>(paused());
        int left = atMost;
        for (TopicPartition partition : assigned) {
            moveTo(partition, cluster.reset(partition, position(partition)));
            boolean fetches = !paused.contains(partition) && chosen.test(partition);
            while (fetches && left > 0 && !isAtEnd(partition)) {
                long offset = cluster.nextRecord(partition, position(partition));
                SinkRecord record = cluster.log(partition).get((int) offset);
                fetched.add(new FetchedRecord(partition, offset, record == null ? null : transform(record)));
                moveTo(partition, offset + 1);
                left -= record == null ? 0 : 1;
            }
        }
        return fetched;
    }

    /** What the connector's transforms make of a record. */
    protected SinkRecord transform(SinkRecord record) {
        return record;
    }

    /** The result of a poll that keeps the order of these records, also across partitions. */
    protected static ConsumerRecords<byte[], byte[]> inOrder(List<ConsumerRecord<byte[], byte[]>> records) {
        return new ConsumerRecords<>(Map.of(), Map.<TopicPartition, OffsetAndMetadata>of()) {
            @Override
            public Iterator<ConsumerRecord<byte[], byte[]>> iterator() {
                return records.iterator();
            }

            @Override
            public int count() {
                return records.size();
            }

            @Override
            public boolean isEmpty() {
                return records.isEmpty();
            }
        };
    }

    @Override
    public final void wakeup() {
        wokenUp = true;
    }

    protected final boolean isWokenUp() {
        return wokenUp;
    }

    /** To be called where Kafka's consumer would block. */
    protected final void throwIfWokenUp() {
        if (wokenUp) {
            wokenUp = false;
            throw new WakeupException();
        }
    }

    /** A test may still look at a consumer whose task has stopped. */
    @Override
    public final void close() {}
}
