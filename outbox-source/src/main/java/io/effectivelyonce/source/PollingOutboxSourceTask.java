package io.effectivelyonce.source;

import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands Connect one batch at a time, and polls again when all of it is confirmed.
 *
 * <p>The task relies on three things that Connect doesn't promise, and that {@code SourceOnWorkersIT} tests. Connect
 * calls {@code sourceOffset()} in order, and only for records that it sends. With exactly-once support, it calls
 * {@link #commit} after each batch. And {@link #stop} runs on the polling thread, after the last {@link #commit}.
 */
public final class PollingOutboxSourceTask extends SourceTask {
    private static final Logger LOG = LoggerFactory.getLogger(PollingOutboxSourceTask.class);

    /** Connect can stop a task only between two polls. */
    private static final Duration MAX_WAIT = Duration.ofMillis(200);

    private static final Duration STOP_WAIT = Duration.ofSeconds(1);
    private static final Duration LATE = Duration.ofSeconds(30);

    private static final MemoryPool MEMORY = MemoryPool.forPlugin();

    private final InstantSource clock;
    private final ProducerSilence silence;
    private final MemoryPool memory;
    private volatile Batch batch = new Batch(List.of(), List.of(), List.of());
    private volatile Thread pollingThread;
    /** Whether Connect has ended the batch's transaction. {@link #commit} sets it, and the next poll resets it. */
    private volatile boolean transactionEnded;
    /** When the current batch was handed to Connect, in milliseconds since 1970. */
    private volatile long sentAt;

    private TaskThread watcher;
    private RefreshableConnectionConfig connections;
    private TaskMetrics metrics;
    private OutboxCleaner cleaner;
    private OutboxPoller poller;

    public PollingOutboxSourceTask() {
        this(InstantSource.system(), MEMORY);
    }

    /** @param clock measures how long the producer has been silent, and the age of the outbox's definition */
    PollingOutboxSourceTask(InstantSource clock, MemoryPool memory) {
        this.memory = memory;
        this.clock = clock;
        this.silence = new ProducerSilence(clock);
    }

    @Override
    public String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public void start(Map<String, String> configured) {
        PluginVersion.logStart(getClass());
        SourceConfig config = SourceConfig.of(configured);
        SourceOptions.INSTANCE.logWarnings(SourceOptions.INSTANCE.parse(configured));
        Optional<BatchOffset> committed =
                BatchOffset.of(context.offsetStorageReader().offset(BatchOffset.PARTITION));
        connections = new RefreshableConnectionConfig(config.connection());
        metrics = TaskMetrics.of(context);
        cleaner = new OutboxCleaner(config, connections);
        poller = new OutboxPoller(config, connections, committed, metrics, memory, clock);
        metrics.waiting().add(this::lateSince);
        watcher = new TaskThread(
                "outbox-source-watcher",
                () -> watch(config),
                end -> LOG.debug("The watcher has ended: {}", end.getMessage()));
        watcher.start();
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        pollingThread = Thread.currentThread();
        metrics.registerWaiting();
        if (!awaitConfirmed() || !poller.awaitDue(MAX_WAIT)) {
            return null;
        }
        connections.refreshIfRefused(() -> SourceConfig.of(context.configs()).connection());
        Optional<OutboxSession.Poll> poll = poller.poll(batch);
        if (poll.isEmpty()) {
            return null;
        }
        cleaner.startOnce();
        sentAt = System.currentTimeMillis();
        batch = poll.get().batch();
        if (batch.size() > 0) {
            silence.sending();
            return poll.get().records();
        }
        if (silence.becomesTooLong() && poller.requestRestart()) {
            silence.restartRequested();
        }
        return null;
    }

    private boolean awaitConfirmed() throws InterruptedException {
        if (batch.isUnacknowledged()) {
            throw new ConnectException(
                    "Kafka returned no offsets for the records, so it may not have them, and their rows stay"
                            + " pending. The worker has producer.acks=0; set producer.override.acks=all on this connector");
        }
        if (transactionEnded) {
            requireWholeTransaction();
            batch.confirmAll();
            silence.transactionEnded(batch.hasSentAny());
            transactionEnded = false;
        }
        return batch.awaitConfirmed(MAX_WAIT);
    }

    /**
     * After a commit, Connect confirms every record of a batch, or none if it has dropped them all. But Kafka's
     * producer can report a commit without the last records, if its thread is held up just after it has found nothing
     * to send. Their rows must not be marked as published, because their events would then be lost.
     */
    private void requireWholeTransaction() {
        if (batch.isPartlyConfirmed()) {
            throw new ConnectException("Kafka's producer has committed a transaction without "
                    + batch.describeUnconfirmed().orElse("its last rows")
                    + ". They stay pending in the outbox; restart the task, which publishes them");
        }
    }

    /**
     * Returns the time at which the current batch was handed to Connect, if Kafka has left the batch unconfirmed for
     * longer than {@link #LATE}; otherwise returns 0. A batch whose transaction has ended is never late, because a
     * paused task is not polled and so cannot mark the batch as confirmed.
     */
    private long lateSince() {
        boolean waiting = !transactionEnded && !batch.isConfirmed();
        return waiting && System.currentTimeMillis() - sentAt > LATE.toMillis() ? sentAt : 0;
    }

    /**
     * Has its own thread: the task's may be blocked in the producer, and with exactly-once support Connect calls the
     * task on no other.
     */
    private void watch(SourceConfig config) throws InterruptedException {
        RepeatedWarning late = new RepeatedWarning(InstantSource.system());
        try (StallWatcher stalls = new StallWatcher(config, connections, poller.metrics())) {
            while (true) {
                TimeUnit.SECONDS.sleep(1);
                if (lateSince() != 0 && late.isDue("")) {
                    warnOfUnconfirmed();
                }
                stalls.check(poller.polledAt(), stall());
            }
        }
    }

    private Optional<Stall> stall() {
        Instant since = poller.polledAt();
        Batch sent = batch;
        return poller.failing()
                .map(reason -> new Stall(since, reason, List.of()))
                .or(() -> sent.describeUnconfirmed()
                        .filter(rows -> !transactionEnded)
                        .map(rows -> new Stall(since, "Kafka has not confirmed " + rows, sent.unconfirmedTopics())));
    }

    private void warnOfUnconfirmed() {
        batch.describeUnconfirmed()
                .ifPresent(rows -> LOG.warn(
                        "After {} s, Kafka has not confirmed {}. They stay pending in the outbox. If the task"
                                + " has failed, see its error. Otherwise, if this happens repeatedly, create the topic if it is missing, or check the brokers,"
                                + " a schema registry, and the size limits of the producer and the topic.",
                        (System.currentTimeMillis() - sentAt) / 1000,
                        rows));
    }

    /**
     * A record without metadata was dropped. If another poll follows, a transform has done that, and the poll marks its
     * row as published too. Otherwise the row would be read forever. Nothing else changes such a row.
     */
    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) {
        ((BatchRecord) record).confirm(metadata);
    }

    /**
     * With exactly-once support, Connect doesn't call {@link #commitRecord} for a batch whose records were all dropped,
     * but only this method, on the polling thread. The call counts only if another poll follows: any worker also makes
     * it when a task ends. Without that support a timer's thread makes the other calls, which prove nothing.
     */
    @Override
    public void commit() {
        if (Thread.currentThread().equals(pollingThread)) {
            transactionEnded = true;
        }
    }

    @Override
    public void stop() {
        if (watcher == null) { // Connect also stops a task that failed to start
            return;
        }
        watcher.interrupt();
        cleaner.stop();
        metrics.close();
        try {
            batch.awaitConfirmed(STOP_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        warnOfUnconfirmed();
        if (!batch.isConfirmed() && silence.mayExplainFailure() && poller.requestRestart()) {
            LOG.info("If the task has failed, the connector restarts it once, in case the cause is only that"
                    + " the producer's transactional ID has expired.");
        }
        poller.stop(batch);
    }
}
