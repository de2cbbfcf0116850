package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.claims.ClaimsCleanerThread;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.offsets.JdbcOffsetStore;
import io.effectivelyonce.jdbc.statement.ExplanationLog;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OffsetStore;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.QueuedSinkWriter;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.replay.TooOldRecords;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes records to the threads that write them. Each thread has its own queue and connection and writes one transaction at a time,
 * while the task's thread converts the records of the next. A record's key determines its thread, so events with the same key keep
 * their order.
 */
public final class JdbcSinkWriter extends QueuedSinkWriter<JdbcEvent> {
    private final boolean claimsEvents;
    private final Optional<JdbcOffsetStore<JdbcEvent>> offsets;
    private final Optional<ClaimsCleanerThread> cleaner;
    private final List<SlowTransactionMonitor> monitors = new ArrayList<>();

    /** One for each thread, in the same order. */
    private final List<BatchQueue> queues = new ArrayList<>();

    private final List<WriterThread> threads = new ArrayList<>();

    private JdbcSinkWriter(
            boolean claimsEvents,
            Optional<JdbcOffsetStore<JdbcEvent>> offsets,
            Optional<ClaimsCleanerThread> cleaner) {
        this.claimsEvents = claimsEvents;
        this.offsets = offsets;
        this.cleaner = cleaner;
    }

    /**
     * Creates the writers and starts their threads. A writer connects when it has something to write.
     *
     * @param task the name of the task, for its threads
     */
    public static JdbcSinkWriter start(
            JdbcSinkConfig config,
            Dialect dialect,
            RefreshableConnectionConfig connection,
            ErrorTolerance tolerance,
            String task,
            WriterMetrics metrics) {
        BatchQueue first = new BatchQueue(config.batchSize(), config.linger());
        Optional<JdbcOffsetStore<JdbcEvent>> offsets =
                config.offsets().map(table -> new JdbcOffsetStore<>(table, first::wakeUp));
        Optional<ClaimsCleanerThread> cleaner = dialect.claimsTable()
                .flatMap(ClaimsTable::cleaner)
                .map(steps -> ClaimsCleanerThread.start(connection, steps, task));
        metrics.showDays(
                () -> cleaner.flatMap(ClaimsCleanerThread::cutoff),
                () -> cleaner.flatMap(ClaimsCleanerThread::oldestDay));

        JdbcSinkWriter writer = new JdbcSinkWriter(config.claims().isPresent(), offsets, cleaner);
        ResultQueue<JdbcEvent> results = writer.results;
        ExplanationLog explanations = new ExplanationLog();
        AtomicBoolean connectedBefore = new AtomicBoolean();
        TooOldRecords tooOld = new TooOldRecords(config.tooOld(), metrics.ofTask());
        RecreatedTopicCheck recreatedTopics = new RecreatedTopicCheck(config, metrics.ofTask());
        for (int i = 0; i < config.writers(); i++) {
            BatchQueue queue = i == 0 ? first : new BatchQueue(config.batchSize(), config.linger());

            SessionProvider sessions = new SessionProvider(dialect, connection, connectedBefore, session -> {
                explanations.update(session.statements().explain(config.runOrder()));
                if (queue == first) {
                    session.warnOfSharedConsumer();
                }
            });
            CommitFence fence = new CommitFence();
            SlowTransactionMonitor monitor = new SlowTransactionMonitor(InstantSource.system());
            metrics.waiting().add(monitor::slowSince, () -> WaitCause.LOCK);
            TransactionWriter transactions = new TransactionWriter(
                    new NewEventFilter(config, dialect.offsetsTable(), tolerance, tooOld, recreatedTopics),
                    config.runOrder(),
                    fence,
                    monitor);
            BatchWriter batches =
                    new BatchWriter(queue, sessions, transactions, results, tolerance, config, metrics, offsets, i);
            String name = "dedupe-jdbc-sink-" + task + (i == 0 ? "" : "-" + (i + 1));
            writer.queues.add(queue);
            writer.monitors.add(monitor);
            writer.threads.add(new WriterThread(name, queue, batches, fence, sessions, results));
        }
        writer.threads.forEach(WriterThread::start);
        return writer;
    }

    @Override
    public void write(List<PendingRecord<JdbcEvent>> records) {
        if (queues.size() == 1) {
            queues.get(0).add(records);
            return;
        }
        Map<BatchQueue, List<PendingRecord<JdbcEvent>>> byQueue = new HashMap<>();
        for (PendingRecord<JdbcEvent> record : records) {
            BatchQueue queue =
                    queues.get(KeyPartitioner.writerFor(record.record().key(), queues.size()));
            byQueue.computeIfAbsent(queue, first -> new ArrayList<>()).add(record);
        }
        byQueue.forEach(BatchQueue::add);
    }

    @Override
    public List<PendingRecord<JdbcEvent>> heldUp() {
        return threads.stream().flatMap(thread -> thread.heldUp().stream()).toList();
    }

    @Override
    public Optional<OffsetStore<JdbcEvent>> offsetStore() {
        return offsets.map(store -> store);
    }

    @Override
    public List<WriteResult<JdbcEvent>> takeResults() {
        monitors.forEach(SlowTransactionMonitor::logIfSlow);
        return results.takeResults();
    }

    /**
     * Drops the waiting records of these partitions, and waits for a COMMIT that has started. Without claims, the COMMIT is cancelled if
     * it takes too long: its events would not be recognised as duplicates, and could be written after those of the next owner.
     */
    @Override
    public void revoke(Set<PartitionAssignment> revoked, Duration atMost) {
        queues.forEach(BatchQueue::dropRevoked);
        threads.forEach(thread -> thread.finishCommits(revoked, atMost.dividedBy(threads.size()), !claimsEvents));
    }

    @Override
    public void close(Duration atMost) {
        queues.forEach(BatchQueue::close);
        cleaner.ifPresent(ClaimsCleanerThread::close);
        Duration half = atMost.dividedBy(2);
        List<WriterThread> late = stillRunningAfter(half, threads);
        late.forEach(WriterThread::stopNow);
        stillRunningAfter(half, late);
    }

    private static List<WriterThread> stillRunningAfter(Duration atMost, List<WriterThread> threads) {
        long until = System.nanoTime() + atMost.toNanos();
        List<WriterThread> running = new ArrayList<>();
        for (WriterThread thread : threads) {
            if (!thread.join(Duration.ofNanos(until - System.nanoTime()))) {
                running.add(thread);
            }
        }
        return running;
    }
}
