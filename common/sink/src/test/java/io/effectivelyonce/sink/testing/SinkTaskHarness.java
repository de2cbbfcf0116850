package io.effectivelyonce.sink.testing;

import io.effectivelyonce.sink.task.CommitMetadata;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.SinkTaskRuntime;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.awaitility.core.ConditionFactory;

/**
 * Runs a sink task inside Kafka's own {@code WorkerSinkTask}, one poll at a time, so that a test can do something
 * between the polls. Connect's clock stands still, so it commits only when the test or the task requests that. What the
 * task throws reaches the test unwrapped.
 *
 * <p>Records come either from the test, with {@link #put}, or from the {@link FakeCluster}, with {@link #poll()}. Only
 * the latter can deliver a record again when the task requests it.
 */
public final class SinkTaskHarness extends SinkTaskResults implements AutoCloseable {
    private final Supplier<? extends SinkTask> newTask;
    private final SinkTask task;
    private final HarnessedTask harnessed;
    private final ScriptedConsumer consumer;
    private final SinkTaskRuntime runtime;
    private boolean stopped;
    private boolean failsOnUncheckedRejections;

    private SinkTaskHarness(Supplier<? extends SinkTask> newTask, FakeSinkTaskContext context) {
        super(context);
        this.newTask = newTask;
        this.task = newTask.get();
        this.harnessed = new HarnessedTask(task, context);
        this.consumer = new ScriptedConsumer(context.cluster());
        this.runtime = new SinkTaskRuntime(harnessed, context.configs(), consumer, context.queue(), () -> 0);
        harnessed.step(false, runtime::start);
    }

    public static SinkTaskHarness start(Supplier<? extends SinkTask> task, Map<String, String> config) {
        return start(task, new FakeSinkTaskContext(config));
    }

    public static SinkTaskHarness start(Supplier<? extends SinkTask> task, FakeSinkTaskContext context) {
        return new SinkTaskHarness(task, context);
    }

    /**
     * Makes {@link #close} fail if the test has ignored dead letters. A rejected record has no effect either, so a test
     * of a duplicate that only looks at the target would otherwise pass.
     */
    public SinkTaskHarness failingOnUncheckedRejections() {
        failsOnUncheckedRejections = true;
        return this;
    }

    /** Assigns partitions in a rebalance. */
    public SinkTaskHarness assign(TopicPartition... partitions) {
        pollWithoutPut(() -> consumer.completeRebalance(List.of(partitions)));
        return this;
    }

    /** Assigns partitions in a poll that also returns their first records, so that no commit comes between the two. */
    public void assignAndPoll(TopicPartition... partitions) {
        iterate(false, () -> {
            consumer.completeRebalance(List.of(partitions));
            return consumer.fetch(Integer.MAX_VALUE);
        });
    }

    /** Assigns partitions without telling the task, as Connect does if the connector is paused at that moment. */
    public SinkTaskHarness assignWithoutOpen(TopicPartition... partitions) {
        pollWithoutPut(() -> consumer.assignUntilWokenUp(List.of(partitions)));
        return this;
    }

    /**
     * Revokes partitions in a cooperative rebalance: {@code preCommit} is called, the task closes them, and their
     * offsets are committed.
     */
    public void revoke(TopicPartition... partitions) {
        pollWithoutPut(() -> {
            consumer.revoke(List.of(partitions));
            consumer.completeRebalance(List.of());
        });
    }

    /** Closes partitions that the consumer still lists in the next {@code put}, as the new group protocol does. */
    public void beginRevocation(TopicPartition... partitions) {
        iterate(false, () -> {
            consumer.announceRevocation(List.of(partitions));
            return List.of();
        });
    }

    public void revokeAll() {
        revoke(consumer.assignment().toArray(TopicPartition[]::new));
    }

    /**
     * Revokes partitions and assigns them again, as in an eager rebalance. Those that the task had paused stay paused.
     */
    public void revokeAndAssignAgain(TopicPartition... partitions) {
        pollWithoutPut(() -> {
            consumer.revoke(List.of(partitions));
            consumer.completeRebalance(List.of(partitions));
        });
    }

    /**
     * The task loses partitions, which the group has already assigned to another member. It closes them, and no offsets
     * are committed.
     */
    public void lose(TopicPartition... partitions) {
        pollWithoutPut(() -> consumer.lose(List.of(partitions)));
    }

    /** Pauses or resumes the connector. Connect goes on calling {@code put} while it is paused, but without records. */
    public void setPaused(boolean paused) {
        runtime.setPaused(paused);
        poll(0);
    }

    /** Connect calls {@code put} after each poll, unless the consumer is woken up. */
    private void pollWithoutPut(Runnable rebalance) {
        iterate(false, () -> {
            rebalance.run();
            throw new WakeupException();
        });
    }

    private void iterate(boolean hideFailure, Supplier<List<ConsumerRecord<byte[], byte[]>>> poll) {
        consumer.inNextPoll(poll);
        harnessed.step(hideFailure, runtime::iterate);
    }

    /** Polls all records. */
    public SinkTaskHarness poll() {
        return poll(Integer.MAX_VALUE);
    }

    /** Polls at most this many records and calls {@code put}, even if there are none. */
    public SinkTaskHarness poll(int atMost) {
        requireRecordsToRewindTo();
        iterate(false, () -> consumer.fetch(harnessed.putFailed() ? 0 : atMost));
        return this;
    }

    private void requireRecordsToRewindTo() {
        for (TopicPartition partition : context.rewinding()) {
            if (context.cluster().log(partition).isEmpty()) {
                throw new AssertionError("the task requests " + partition + " again, which only a cluster can deliver");
            }
        }
    }

    /**
     * Delivers exactly these records in one poll. If a partition isn't assigned yet, it is assigned at the offset of
     * the record. The current offset is that after the last record even if the task stops at one of them, so that it
     * doesn't matter how quickly a writer fails.
     */
    public SinkTaskHarness put(Collection<SinkRecord> records) {
        requireRecordsToRewindTo();
        iterate(true, () -> harnessed.putFailed() ? List.of() : consumer.fetch(records));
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
        return withoutNotes(task.preCommit(currentOffsets(partitions))).equals(currentOffsets(partitions))
                && partitions.stream().allMatch(consumer::isAtEnd);
    }

    /** Polls until the task fails, and returns the exception. */
    public ConnectException awaitFailure() {
        return await().until(this::failureOfAPoll, Optional::isPresent).orElseThrow();
    }

    /**
     * Delivers these records, and returns the exception with which the task fails. A quick writer lets it fail during
     * the delivery.
     */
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

    /** The periodic commit. Connect first waits for the dead letters that were reported before. */
    public void commit() {
        context.enter();
        context.requestCommit();
        pollWithoutPut(() -> {});
    }

    /** Makes the broker fail the next commit, whether it is periodic or part of a rebalance. */
    public void failNextCommit() {
        consumer.failNextCommit();
    }

    /** Makes Connect see an exception from {@code preCommit}, so that it rewinds to the last committed offsets. */
    public void goBackToLastCommitted() {
        if (!currentOffsets(consumer.assignment()).isEmpty()) {
            harnessed.failNextPreCommit();
            commit();
        }
    }

    /** What the task would let Connect commit now. Nothing is committed, and no dead letter is awaited. */
    public Map<TopicPartition, OffsetAndMetadata> preCommit() {
        context.enter();
        return withoutNotes(task.preCommit(currentOffsets(consumer.assignment())));
    }

    /** The notes that such a commit would contain. */
    public List<CommitMetadata> notes() {
        context.enter();
        return task.preCommit(currentOffsets(consumer.assignment())).values().stream()
                .flatMap(offset -> CommitMetadata.parse(offset.metadata()).stream())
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
        return context.cluster().committed(partition);
    }

    /** Commits, and returns the committed offset of the only partition. */
    public long committable() {
        Set<TopicPartition> all = currentOffsets().keySet();
        if (all.size() > 1) {
            throw new IllegalStateException("choose one of " + all);
        }
        return all.isEmpty() ? 0 : committable(all.iterator().next());
    }

    /** Commits for the last time, which includes partitions that were revoked before, and stops the task. */
    public void stop() {
        if (!stopped) {
            stopped = true;
            harnessed.step(false, runtime::finish);
        }
    }

    /** Stops the task and starts another one with the same cluster and configuration, but without partitions. */
    public SinkTaskHarness restart() {
        stop();
        return start(newTask, new FakeSinkTaskContext(context.configs(), context.cluster()));
    }

    @Override
    public void close() {
        stop();
        if (failsOnUncheckedRejections) {
            requireCheckedRejections();
        }
    }

    /** The offsets that the last commit would pass to {@code preCommit}. */
    public Map<TopicPartition, OffsetAndMetadata> currentOffsets() {
        return new HashMap<>(runtime.currentOffsets());
    }

    private Map<TopicPartition, OffsetAndMetadata> currentOffsets(Collection<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = currentOffsets();
        offsets.keySet().retainAll(Set.copyOf(partitions));
        return offsets;
    }

    public Set<TopicPartition> paused() {
        return consumer.paused();
    }

    public SinkTask task() {
        return task;
    }

    /** The number of rewinds that the task has requested. */
    public int rewinds() {
        return context.rewinds();
    }
}
