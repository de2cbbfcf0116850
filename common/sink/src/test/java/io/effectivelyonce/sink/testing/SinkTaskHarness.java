package io.effectivelyonce.sink.testing;

import static org.awaitility.Awaitility.await;

import io.effectivelyonce.sink.task.TaskNote;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.awaitility.core.ConditionFactory;

/**
 * Runs a sink task in the same steps as Connect 3.9 to 4.3, but one at a time, so that a test can do something between them. It is stricter
 * in one respect: it never waits for dead letter reports before it calls {@code preCommit}.
 *
 * <p>Records come either from the test, with {@link #put}, or from the {@link FakeCluster}, with {@link #poll()}. Only the latter can
 * deliver a record again when the task requests it.
 */
public final class SinkTaskHarness extends SinkTaskResults implements AutoCloseable {
    private final Supplier<? extends SinkTask> newTask;
    private final SinkTask task;
    private final FakeConsumer consumer;
    private boolean stopped;
    private int rewinds;

    private SinkTaskHarness(Supplier<? extends SinkTask> newTask, FakeSinkTaskContext context) {
        super(context);
        this.newTask = newTask;
        this.task = newTask.get();
        this.consumer = context.consumer();
        task.initialize(context);
        task.start(context.configs());
    }

    public static SinkTaskHarness start(Supplier<? extends SinkTask> task, Map<String, String> config) {
        return start(task, new FakeSinkTaskContext(config));
    }

    public static SinkTaskHarness start(Supplier<? extends SinkTask> task, FakeSinkTaskContext context) {
        return new SinkTaskHarness(task, context);
    }

    /** Assigns partitions in a rebalance. Partitions that the task had paused and still has stay paused. */
    public SinkTaskHarness assign(TopicPartition... partitions) {
        beginPoll();
        open(List.of(partitions));
        return this;
    }

    /** Assigns partitions without telling the task, as Connect does if the connector is paused at that moment. */
    public SinkTaskHarness assignWithoutOpen(TopicPartition... partitions) {
        beginPoll();
        consumer.assign(List.of(partitions));
        return this;
    }

    /** Revokes partitions in a rebalance: {@code preCommit} is called, the task closes the partitions, and their offsets are committed. */
    public void revoke(TopicPartition... partitions) {
        beginPoll();
        closeAndCommit(List.of(partitions));
        consumer.unassign(List.of(partitions));
    }

    public void revokeAll() {
        revoke(consumer.assignment().toArray(TopicPartition[]::new));
    }

    /** Revokes partitions and assigns them again, as in an eager rebalance. */
    public void revokeAndAssignAgain(TopicPartition... partitions) {
        revoke(partitions);
        open(List.of(partitions));
    }

    /** The task loses partitions, which the group has already assigned to another member. It closes them, and no offsets are committed. */
    public void lose(TopicPartition... partitions) {
        beginPoll();
        task.close(List.of(partitions));
        consumer.forget(List.of(partitions));
        consumer.unassign(List.of(partitions));
    }

    /** Connect first checks for a requested commit, and rewinds partitions right before it polls. */
    private void beginPoll() {
        context.enter();
        if (context.takeCommitRequest()) {
            commit();
        }
        rewind();
    }

    private void rewind() {
        Map<TopicPartition, Long> requested = context.takeRewinds();
        rewinds += requested.size();
        requested.forEach((partition, offset) -> {
            if (consumer.cluster().log(partition).isEmpty()) {
                throw new AssertionError("the task requests " + partition + " from offset " + offset
                        + " on again, which only a cluster can deliver");
            }
            consumer.seek(partition, offset);
        });
    }

    private void open(Collection<TopicPartition> partitions) {
        consumer.assign(partitions);
        context.pauseAgain();
        task.open(partitions);
        rewind();
    }

    /** Polls all records. */
    public SinkTaskHarness poll() {
        return poll(Integer.MAX_VALUE);
    }

    /** Polls at most this many records and calls {@code put}, even if there are none. */
    public SinkTaskHarness poll(int atMost) {
        beginPoll();
        deliver(consumer.poll(atMost));
        consumer.delivered();
        return this;
    }

    private void deliver(Collection<SinkRecord> records) {
        context.clearTimeout();
        try {
            task.put(records);
        } catch (RetriableException e) {
            throw new AssertionError("Connect would deliver records again that the task has already accepted", e);
        }
    }

    /**
     * Delivers exactly these records, as in one poll. If a partition isn't assigned yet, it is assigned at the offset of the record. The
     * current offset is that after the last record, even if the task stops at one of them.
     */
    public SinkTaskHarness put(Collection<SinkRecord> records) {
        beginPoll();
        Set<TopicPartition> added = consumer.commitUpTo(records);
        if (!added.isEmpty()) {
            open(added);
        }
        consumer.fetch(records);
        consumer.delivered();
        deliver(records);
        return this;
    }

    public SinkTaskHarness put(SinkRecord... records) {
        return put(List.of(records));
    }

    /** Delivers these records and polls until each has an outcome. */
    public SinkTaskHarness write(Collection<SinkRecord> records) {
        return put(records).awaitOutcomes();
    }

    public SinkTaskHarness write(SinkRecord... records) {
        return write(List.of(records));
    }

    /** Polls until all delivered records have an outcome, so that their offsets may be committed. */
    public SinkTaskHarness awaitOutcomes() {
        await().until(() -> poll().isCommittable(consumer.assignment()));
        return this;
    }

    /** The same for work that takes longer. */
    public SinkTaskHarness awaitOutcomes(Duration atMost) {
        await().atMost(atMost).until(() -> poll().isCommittable(consumer.assignment()));
        return this;
    }

    /** Polls until all delivered records of these partitions have an outcome. */
    public void awaitOutcomes(TopicPartition... partitions) {
        await().until(() -> poll().isCommittable(List.of(partitions)));
    }

    /** Polls for a while, and checks that some delivered records still have no outcome and the task keeps running. */
    public SinkTaskHarness staysPending(Duration atLeast) {
        Waiting.awaitDuring(atLeast).until(() -> !poll().isCommittable(consumer.assignment()));
        return this;
    }

    /** Polls until the task reports that its server is unavailable. */
    public SinkTaskHarness awaitWaiting() {
        await().until(() -> poll().metric("waiting").intValue() == 1);
        return this;
    }

    private boolean isCommittable(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> delivered = consumer.currentOffsets(partitions);
        return withoutNotes(task.preCommit(consumer.currentOffsets(partitions))).equals(delivered)
                && consumer.atEnd(partitions);
    }

    /** Polls until the task fails, and returns the exception. */
    public ConnectException awaitFailure() {
        return await().until(this::failureOfAPoll, Optional::isPresent).orElseThrow();
    }

    /** Delivers these records, and returns the exception with which the task fails. A quick writer lets it fail during the delivery. */
    public ConnectException awaitFailureAt(Collection<SinkRecord> records) {
        try {
            put(records);
        } catch (ConnectException e) {
            return e;
        }
        return awaitFailure();
    }

    public ConnectException awaitFailureAt(SinkRecord record) {
        return awaitFailureAt(List.of(record));
    }

    private Optional<ConnectException> failureOfAPoll() {
        try {
            poll();
            return Optional.empty();
        } catch (ConnectException e) {
            return Optional.of(e);
        }
    }

    private static ConditionFactory await() {
        return Waiting.await().pollInterval(Duration.ofMillis(5));
    }

    /** The periodic commit. */
    public void commit() {
        context.enter();
        context.takeCommitRequest();
        Map<TopicPartition, OffsetAndMetadata> current = consumer.currentOffsets(consumer.assignment());
        consumer.commit(current, task.preCommit(consumer.currentOffsets(consumer.assignment())));
    }

    /** Rewinds to the last committed offsets, as Connect does if {@code preCommit} throws an exception. */
    public void goBackToLastCommitted() {
        preCommit();
        consumer.seekToLastCommitted();
    }

    /** The result of {@code preCommit}, for a commit that never reaches the broker. */
    public Map<TopicPartition, OffsetAndMetadata> preCommit() {
        context.enter();
        return withoutNotes(task.preCommit(consumer.currentOffsets(consumer.assignment())));
    }

    /** The notes that such a commit would contain. */
    public List<TaskNote> notes() {
        context.enter();
        return task.preCommit(consumer.currentOffsets(consumer.assignment())).values().stream()
                .flatMap(offset -> TaskNote.parse(offset.metadata()).stream())
                .toList();
    }

    private static Map<TopicPartition, OffsetAndMetadata> withoutNotes(Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<TopicPartition, OffsetAndMetadata> plain = new HashMap<>(offsets);
        plain.replaceAll((partition, next) -> new OffsetAndMetadata(next.offset(), next.leaderEpoch(), ""));
        return plain;
    }

    /** Commits, and returns the committed offset of the partition. */
    public long committable(TopicPartition partition) {
        commit();
        return consumer.cluster().committed(partition);
    }

    /** Commits, and returns the committed offset of the only partition. */
    public long committable() {
        Set<TopicPartition> all = consumer.currentOffsets().keySet();
        if (all.size() > 1) {
            throw new IllegalStateException("choose one of " + all);
        }
        return all.isEmpty() ? 0 : committable(all.iterator().next());
    }

    /** Commits for the last time, which includes partitions that were revoked before, and stops the task. */
    public void stop() {
        if (!stopped) {
            stopped = true;
            context.enter();
            closeAndCommit(consumer.currentOffsets().keySet());
            task.stop();
        }
    }

    /** Stops the task and starts another one with the same cluster and configuration, but without partitions. */
    public SinkTaskHarness restart() {
        stop();
        return start(newTask, new FakeSinkTaskContext(context.configs(), consumer.cluster()));
    }

    @Override
    public void close() {
        stop();
    }

    private void closeAndCommit(Collection<TopicPartition> partitions) {
        List<TopicPartition> closing = List.copyOf(partitions);
        Map<TopicPartition, OffsetAndMetadata> current = consumer.currentOffsets(closing);
        Map<TopicPartition, OffsetAndMetadata> committable;
        try {
            committable = task.preCommit(current);
        } finally {
            task.close(closing);
        }
        consumer.commit(current, committable);
    }

    /** The offsets that the last commit would pass to {@code preCommit}. */
    public Map<TopicPartition, OffsetAndMetadata> currentOffsets() {
        return consumer.currentOffsets();
    }

    public SinkTask task() {
        return task;
    }

    /** The number of rewinds that the task has requested. */
    public int rewinds() {
        return rewinds;
    }
}
