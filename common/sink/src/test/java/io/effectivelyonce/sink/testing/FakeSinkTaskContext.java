package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.runtime.WorkerSinkTaskContext;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;

/**
 * The context of a task in a test. It supplies the configuration, the metrics and the dead letter queue, and requires
 * that only the task's thread uses it. In a {@link SinkTaskHarness} it passes every request on to Connect's own
 * context. A test of a part of a task can use it without a harness, and then pauses, rewinds and requested commits have
 * no effect.
 */
public final class FakeSinkTaskContext implements SinkTaskContext {
    private final List<DeadLetter> deadLetters = Collections.synchronizedList(new ArrayList<>());
    private final FakePluginMetrics metrics = new FakePluginMetrics();
    private final Set<TopicPartition> assignedByTest = new LinkedHashSet<>();
    private final FakeCluster cluster;
    private volatile Map<String, String> config;
    private ErrantRecordReporter queue = this::send;
    private SentReport lastSent = new SentReport();
    private Error missingMetrics;
    private Thread taskThread = Thread.currentThread();
    private RuntimeException pauseRefusal;
    private long timeout = -1;
    private int rewinds;
    private boolean commitRequested;

    /** Null without a harness. */
    private WorkerSinkTaskContext connect;

    public FakeSinkTaskContext(Map<String, String> config) {
        this(config, new FakeCluster());
    }

    public FakeSinkTaskContext(Map<String, String> config, FakeCluster cluster) {
        this.config = config;
        this.cluster = cluster;
    }

    /**
     * Sets where Connect sends dead letters. With null the task gets no reporter, as if there were neither a queue nor
     * an error log.
     */
    public FakeSinkTaskContext withReporter(ErrantRecordReporter other) {
        queue = other;
        return this;
    }

    /** Simulates a worker before Kafka 4.1, which doesn't support plugin metrics and fails with this error. */
    public FakeSinkTaskContext withoutPluginMetrics(Error missing) {
        missingMetrics = missing;
        return this;
    }

    /** Assigns partitions, for a test that runs the task without a harness. */
    public FakeSinkTaskContext assign(Collection<TopicPartition> partitions) {
        assignedByTest.addAll(partitions);
        return this;
    }

    private SentReport send(SinkRecord record, Throwable error) {
        deadLetters.add(new DeadLetter(record, error));
        lastSent = new SentReport();
        return lastSent;
    }

    void attach(WorkerSinkTaskContext ofConnect) {
        connect = ofConnect;
    }

    /** Makes the current thread the task thread. */
    void enter() {
        taskThread = Thread.currentThread();
    }

    public FakeCluster cluster() {
        return cluster;
    }

    ErrantRecordReporter queue() {
        return queue;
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

    /** The number of rewinds that the task has requested. */
    int rewinds() {
        return rewinds;
    }

    /** Returns and clears whether the task has requested a commit. */
    public boolean takeCommitRequest() {
        enter();
        boolean taken = commitRequested();
        commitRequested = false;
        request(() -> connect.clearCommitRequest());
        return taken;
    }

    public boolean commitRequested() {
        return connect == null ? commitRequested : connect.isCommitRequested();
    }

    /** The rewinds that Connect will carry out before its next poll. */
    Set<TopicPartition> rewinding() {
        return connect.offsets().keySet();
    }

    void clearTimeout() {
        timeout = -1;
    }

    /**
     * The poll timeout in milliseconds that the task has set since the last {@code put} began; -1 if it has set none.
     */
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
        rewinds += offsets.size();
        request(() -> connect.offset(offsets));
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
        offset(Map.of(partition, offset));
    }

    @Override
    public void timeout(long millis) {
        timeout = millis;
        request(() -> connect.timeout(millis));
    }

    @Override
    public Set<TopicPartition> assignment() {
        return connect == null ? Collections.unmodifiableSet(assignedByTest) : connect.assignment();
    }

    @Override
    public void pause(TopicPartition... partitions) {
        if (pauseRefusal != null) {
            throw pauseRefusal;
        }
        request(() -> connect.pause(partitions));
    }

    @Override
    public void resume(TopicPartition... partitions) {
        request(() -> connect.resume(partitions));
    }

    @Override
    public void requestCommit() {
        commitRequested = true;
        request(() -> connect.requestCommit());
    }

    @Override
    public ErrantRecordReporter errantRecordReporter() {
        return queue == null ? null : this::report;
    }

    private Future<Void> report(SinkRecord record, Throwable error) {
        requireTaskThread();
        Future<Void> report = (connect == null ? queue : connect.errantRecordReporter()).report(record, error);
        lastSent.returnedToTask();
        return report;
    }

    @Override
    public PluginMetrics pluginMetrics() {
        if (missingMetrics != null) {
            throw missingMetrics;
        }
        return metrics;
    }

    private void request(Runnable ofConnect) {
        requireTaskThread();
        if (connect != null) {
            ofConnect.run();
        }
    }

    private void requireTaskThread() {
        if (Thread.currentThread() != taskThread) {
            throw new AssertionError("the context was used by " + Thread.currentThread());
        }
    }
}
