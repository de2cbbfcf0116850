package io.effectivelyonce.sink.simulation;

import io.effectivelyonce.sink.testing.FakeCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The group's coordinator. It knows who has each partition, and requires that no committed offset passes a record
 * without an outcome.
 */
final class ConsumerGroup {
    private final FakeCluster cluster;
    private final List<TopicPartition> partitions;
    private final Predicate<SinkRecord> hasOutcome;

    /** The number of the task that is to have each partition. */
    private final Map<TopicPartition, Integer> tasks = new HashMap<>();

    /** The member that has each partition. During a rebalance there is none. */
    private final Map<TopicPartition, SimulatedConsumer> holders = new HashMap<>();

    /** The records below these offsets are not the sink's business. */
    private final Map<TopicPartition, Long> beginnings = new HashMap<>();

    ConsumerGroup(FakeCluster cluster, List<TopicPartition> partitions, int tasks, Predicate<SinkRecord> hasOutcome) {
        this.cluster = cluster;
        this.partitions = partitions;
        this.hasOutcome = hasOutcome;
        partitions.forEach(partition -> add(partition, tasks));
    }

    /** Gives a new partition to one of this many tasks. */
    void add(TopicPartition partition, int ofTasks) {
        tasks.put(partition, tasks.size() % ofTasks);
        beginnings.put(partition, cluster.committed(partition));
    }

    /** Gives the partition to the next of this many tasks. */
    void move(TopicPartition partition, int ofTasks) {
        tasks.compute(partition, (same, task) -> (task + 1) % ofTasks);
    }

    boolean isFor(TopicPartition partition, int task) {
        return tasks.get(partition) == task;
    }

    /** Whether the member has to give up a partition, or can take one. */
    boolean hasChangeFor(SimulatedConsumer member, int task, boolean takesMore) {
        for (TopicPartition partition : partitions) {
            SimulatedConsumer holder = holders.get(partition);
            if (holder == member ? !isFor(partition, task) : takesMore && holder == null && isFor(partition, task)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the partitions that are meant for this task and that nobody had. */
    List<TopicPartition> take(SimulatedConsumer member, int task) {
        List<TopicPartition> taken = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            if (isFor(partition, task) && holders.putIfAbsent(partition, member) == null) {
                taken.add(partition);
            }
        }
        return taken;
    }

    void release(SimulatedConsumer member, List<TopicPartition> released) {
        released.forEach(partition -> holders.remove(partition, member));
    }

    void releaseAll(SimulatedConsumer member) {
        release(member, partitions);
    }

    void commit(TopicPartition partition, long next) {
        cluster.commit(partition, next);
        for (long offset = beginnings.get(partition); offset < next; offset++) {
            SinkRecord record = cluster.log(partition).get((int) offset);
            if (record != null && !hasOutcome.test(record)) {
                throw new AssertionError("an offset passes a record without an outcome: " + partition
                        + " is committed at " + next + ", beyond offset " + offset);
            }
        }
    }
}
