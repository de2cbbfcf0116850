package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.IllegalWorkerStateException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** The context of a sink task. As in Connect, only the task thread may use it, and only for assigned partitions. */
public final class FakeSinkTaskContext implements SinkTaskContext {
    private final List<DeadLetter> deadLetters = Collections.synchronizedList(new ArrayList<>());
    private final FakePluginMetrics metrics = new FakePluginMetrics();
    private final Set<TopicPartition> pausedByTask = new HashSet<>();
    private final Map<TopicPartition, Long> requestedRewinds = new HashMap<>();
    private final FakeConsumer consumer;
    private volatile Map<String, String> config;
    private ErrantRecordReporter reporter = this::report;
    private Error missingMetrics;
    private Thread taskThread = Thread.currentThread();
    private RuntimeException pauseRefusal;
    private long timeout = -1;
    private boolean commitRequested;

    public FakeSinkTaskContext(Map<String, String> config) {
        this(config, new FakeCluster());
    }

    public FakeSinkTaskContext(Map<String, String> config, FakeCluster cluster) {
        this.config = config;
        this.consumer = new FakeConsumer(cluster);
    }

    /** Sets the reporter, which is null in Connect if there is neither a dead letter queue nor an error log. */
    public FakeSinkTaskContext withReporter(ErrantRecordReporter other) {
        reporter = other;
        return this;
    }

    /** Simulates a worker before Kafka 4.1, which doesn't support plugin metrics and fails with this error. */
    public FakeSinkTaskContext withoutPluginMetrics(Error missing) {
        missingMetrics = missing;
        return this;
    }

    /** Assigns partitions, for a test that runs the task without a harness. */
    public FakeSinkTaskContext assign(Collection<TopicPartition> partitions) {
        consumer.assign(partitions);
        return this;
    }

    private SentReport report(SinkRecord record, Throwable error) {
        deadLetters.add(new DeadLetter(record, error));
        return new SentReport();
    }

    /** Makes the current thread the task thread. */
    void enter() {
        taskThread = Thread.currentThread();
    }

    FakeConsumer consumer() {
        return consumer;
    }

    /** Changes the configuration, as when a config provider returns another value. */
    public void configure(Map<String, String> changed) {
        config = changed;
    }

    public List<DeadLetter> deadLetters() {
        return deadLetters;
    }

    public FakePluginMetrics metrics() {
        return metrics;
    }

    /** Pauses the partitions again that the task had paused before a rebalance and still has. */
    void pauseAgain() {
        pausedByTask.retainAll(consumer.assignment());
        consumer.paused().addAll(pausedByTask);
    }

    /** Returns and clears the rewinds that the task has requested. */
    Map<TopicPartition, Long> takeRewinds() {
        Map<TopicPartition, Long> taken = Map.copyOf(requestedRewinds);
        requestedRewinds.clear();
        return taken;
    }

    /** Returns and clears whether the task has requested a commit. */
    public boolean takeCommitRequest() {
        boolean taken = commitRequested;
        commitRequested = false;
        return taken;
    }

    public boolean commitRequested() {
        return commitRequested;
    }

    void clearTimeout() {
        timeout = -1;
    }

    /** The timeout of Connect's next poll in milliseconds; -1 if it may last until the next commit. */
    public long timeout() {
        return timeout;
    }

    public void refusePauseWith(RuntimeException why) {
        pauseRefusal = why;
    }

    @Override
    public Map<String, String> configs() {
        return config;
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {
        requireTaskThread();
        requestedRewinds.putAll(offsets);
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
        offset(Map.of(partition, offset));
    }

    @Override
    public void timeout(long millis) {
        requireTaskThread();
        timeout = millis;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Collections.unmodifiableSet(consumer.assignment());
    }

    @Override
    public void pause(TopicPartition... partitions) {
        requireAssigned(partitions);
        if (pauseRefusal != null) {
            throw pauseRefusal;
        }
        pausedByTask.addAll(List.of(partitions));
        consumer.paused().addAll(List.of(partitions));
    }

    @Override
    public void resume(TopicPartition... partitions) {
        requireAssigned(partitions);
        List.of(partitions).forEach(pausedByTask::remove);
        List.of(partitions).forEach(consumer.paused()::remove);
    }

    @Override
    public void requestCommit() {
        requireTaskThread();
        commitRequested = true;
    }

    @Override
    public ErrantRecordReporter errantRecordReporter() {
        return reporter == null
                ? null
                : (record, error) -> {
                    requireTaskThread();
                    return reporter.report(record, error);
                };
    }

    @Override
    public PluginMetrics pluginMetrics() {
        if (missingMetrics != null) {
            throw missingMetrics;
        }
        return metrics;
    }

    private void requireAssigned(TopicPartition... partitions) {
        requireTaskThread();
        if (!consumer.assignment().containsAll(List.of(partitions))) {
            throw new IllegalWorkerStateException("not assigned: " + List.of(partitions));
        }
    }

    private void requireTaskThread() {
        if (Thread.currentThread() != taskThread) {
            throw new AssertionError("the context was used by " + Thread.currentThread());
        }
    }
}
