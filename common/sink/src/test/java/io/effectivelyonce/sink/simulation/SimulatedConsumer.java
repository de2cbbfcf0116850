package io.effectivelyonce.sink.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.sink.testing.ClusterConsumer;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The consumer of a simulated task. It waits on the virtual clock, and takes part in rebalances inside {@code poll}, as
 * Kafka's does.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
final class SimulatedConsumer extends ClusterConsumer {
    private record Response(long due, Runnable callback) {}

    /** The group has given its partitions to others, and it doesn't know that yet. */
    boolean expelled;

    /** Its next rebalance is eager. */
    boolean revokesAll;

    /** Its task is about to stop, so it takes no further partitions. */
    boolean leaving;

    long stuckUntil;

    private final SimulatedConnect connect;
    private final SimulatedScheduler scheduler;
    private final History history;
    private final ConsumerGroup group;
    private final int task;
    private final String name;
    private final Deque<Response> responses = new ArrayDeque<>();
    private final Map<TopicPartition, Long> assignedAt = new HashMap<>();
    private boolean wokenUpInRebalance;

    SimulatedConsumer(SimulatedConnect connect, int task, String name) {
        super(connect.cluster);
        this.connect = connect;
        this.scheduler = connect.scheduler;
        this.history = connect.history;
        this.group = connect.group;
        this.task = task;
        this.name = name;
    }

    /** Lets other threads run, and faults come. */
    void step(long atMost) {
        history.step();
        scheduler.sleep(scheduler.random().nextLong(atMost));
        if (scheduler.now() < stuckUntil) {
            scheduler.sleep(stuckUntil - scheduler.now());
        }
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        scheduler.checkAlive();
        // Only this thread changes positions and pauses.
        boolean hasRecords = hasRecords();
        int arrivals = connect.arrivals;
        // Time has to pass while a commit is overdue too, and the short polls of a task without partitions would only
        // cost steps.
        long wait = Math.max(timeout.toNanos(), assignment().isEmpty() ? SECOND : SECOND / 50);
        scheduler.await(() -> hasRecords || connect.arrivals > arrivals || isWokenUp() || isRebalanceDue(), wait);
        if (scheduler.now() < stuckUntil) {
            step(1);
        }
        passOnResponses(scheduler.now());
        throwIfWokenUp();
        wokenUpInRebalance = false;
        if (isRebalanceDue()) {
            rebalanceNow();
        }
        if (wokenUpInRebalance) {
            // Connect throws that exception after this poll, and would drop its records.
            return ConsumerRecords.empty();
        }
        boolean single = assignment().size() == 1;
        List<ConsumerRecord<byte[], byte[]>> records = fetch(
                scheduler.random().nextInt(1, connect.maxInPoll + 1),
                partition -> single || scheduler.random().nextInt(4) > 0);
        if (!records.isEmpty()) {
            step(SECOND / 200);
            history.note(name, "gets records", new Offsets(records));
        }
        return inOrder(records);
    }

    private record Offsets(List<ConsumerRecord<byte[], byte[]>> records) {
        @Override
        public String toString() {
            return records.stream()
                    .map(record -> record.partition() + "@" + record.offset())
                    .collect(Collectors.joining(" "));
        }
    }

    @Override
    protected SinkRecord transform(SinkRecord record) {
        connect.sink.delivered(record);
        return connect.renamesTopics ? SinkRecords.renamed("renamed." + record.topic(), record) : record;
    }

    private boolean isRebalanceDue() {
        return expelled || revokesAll || group.hasChangeFor(this, task, !leaving);
    }

    private void rebalanceNow() {
        if (!expelled) {
            boolean eager = revokesAll;
            revokesAll = false;
            List<TopicPartition> revoked = assignment().stream()
                    .filter(partition -> eager || !group.isFor(partition, task))
                    .toList();
            if (!revoked.isEmpty()) {
                history.note(name, eager ? "gives up all of" : "gives up", revoked);
                revoke(revoked);
                group.release(this, revoked);
            }
        }
        // It may also have been expelled during the revocation.
        while (expelled) {
            expelled = false;
            history.note(name, "has lost its partitions", "");
            lose(List.copyOf(assignment()));
        }
        scheduler.checkAlive();
        List<TopicPartition> added = leaving ? List.of() : group.take(this, task);
        for (TopicPartition partition : added) {
            history.note(name, "is assigned", partition + " at " + cluster.committed(partition));
            assignedAt.put(partition, cluster.committed(partition));
            connect.sink.begunAnew(partition);
        }
        completeRebalance(added);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        history.note(name, "rewinds", partition + " to " + offset);
        if (offset < assignedAt.get(partition)) {
            scheduler.check(() -> connect.sink.wentBelowCommitted(partition, offset));
        }
        super.seek(partition, offset);
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        passOnResponses(Long.MAX_VALUE);
        wokenUpInRebalance |= isWokenUp();
        throwIfWokenUp();
        KafkaException failure = send(offsets);
        if (failure != null) {
            throw failure;
        }
    }

    /** Connect gets the response in a later call. */
    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        KafkaException failure = send(offsets);
        long delay =
                scheduler.now() < connect.slowCommitsUntil ? scheduler.random().nextLong(6 * SECOND) : 0;
        responses.add(new Response(scheduler.now() + delay, () -> callback.onComplete(offsets, failure)));
    }

    private void passOnResponses(long dueUntil) {
        while (!responses.isEmpty() && responses.peek().due() <= dueUntil) {
            responses.remove().callback().run();
        }
    }

    /** Returns why the commit has failed; null if it has succeeded. */
    private KafkaException send(Map<TopicPartition, OffsetAndMetadata> offsets) {
        step(SECOND / 200);
        if (expelled) {
            return new CommitFailedException();
        }
        if (connect.failsNextCommit) {
            connect.failsNextCommit = false;
            history.note(name, "loses an offset commit", "");
            return new TimeoutException("the coordinator did not respond");
        }
        offsets.forEach((partition, next) -> {
            history.note(name, "commits to Kafka", partition + " at " + next.offset());
            scheduler.check(() -> group.commit(partition, next.offset()));
        });
        return null;
    }
}
