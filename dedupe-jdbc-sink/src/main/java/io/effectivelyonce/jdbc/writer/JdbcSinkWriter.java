package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.claims.ClaimsCleanerThread;
import io.effectivelyonce.jdbc.config.BatchOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.jdbc.offsets.CheckpointPolicy;
import io.effectivelyonce.jdbc.offsets.JdbcOffsetStore;
import io.effectivelyonce.jdbc.offsets.WrittenOffsets;
import io.effectivelyonce.jdbc.statement.ExplanationLog;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.OffsetStore;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.QueuedSinkWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.limit.InFlightLimit;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Dispatches records to the writer threads. Each thread has a queue and a connection, and writes one transaction at a
 * time, while the task's thread converts the records for the next transaction. A record's key determines its thread, so
 * events with the same key keep their order.
 */
public final class JdbcSinkWriter extends QueuedSinkWriter<JdbcEvent> {
    /** A task pauses its partitions when its records take this much memory, even if its share is larger. */
    private static final long BYTES_HELD = 56L << 20;

    private final JdbcSinkConfig config;
    private final WriterContext context;
    private final Optional<JdbcOffsetStore<JdbcEvent>> offsets;
    private final Optional<ClaimsCleanerThread> cleaner;

    /** Has one queue for each writer, in the order of {@link #writers}. */
    private final List<BatchQueue> queues = new ArrayList<>();

    private final List<Writer> writers = new ArrayList<>();

    /** Holds the parts of a writer that the task's thread calls. */
    private record Writer(
            BatchWriter batches, CommitFence fence, SlowTransactionMonitor monitor, Scheduler.Started thread) {}

    /**
     * Creates the writers and starts their threads. A writer connects when it has something to write.
     *
     * @param sources creates the source of database sessions for each writer
     * @param taskName the name of the task, which becomes part of the threads' names
     */
    public JdbcSinkWriter(
            JdbcSinkConfig config,
            Supplier<SessionSource> sources,
            Optional<ClaimsCleanerThread> cleaner,
            Scheduler scheduler,
            ErrorTolerance tolerance,
            String taskName,
            TaskMetrics taskMetrics) {
        super(scheduler);
        this.config = config;
        this.cleaner = cleaner;
        for (int i = 0; i < config.writers(); i++) {
            queues.add(new BatchQueue(config.batchSize(), config.linger(), scheduler));
        }
        // Only the first writer stores the offsets, so only it is woken when they advance without records.
        this.offsets = config.offsets()
                .map(table -> new JdbcOffsetStore<>(scheduler, CheckpointPolicy.of(config), queues.get(0)::wakeUp));
        WriterMetrics metrics = new WriterMetrics(taskMetrics);
        metrics.registerDays(
                () -> cleaner.flatMap(ClaimsCleanerThread::cutoff),
                () -> cleaner.flatMap(ClaimsCleanerThread::oldestDay));
        InFlightLimit limit =
                new InFlightLimit(config.batchSize() * config.writers(), taskMetrics, scheduler::nanoTime);
        this.context = new WriterContext(
                config,
                scheduler,
                tolerance,
                results,
                offsets,
                limit,
                metrics,
                new BackOffWarning(),
                /* hasWritten= */ new AtomicBoolean());
        startThreads(sources, taskName, taskMetrics);
    }

    private void startThreads(Supplier<SessionSource> sources, String taskName, TaskMetrics taskMetrics) {
        ExplanationLog explanations = new ExplanationLog();
        AtomicBoolean connectedBefore = new AtomicBoolean();
        TooOldRecordHandler tooOld = new TooOldRecordHandler(config.tooOld(), taskMetrics);
        RecreatedTopicCheck recreatedTopics = new RecreatedTopicCheck(config, taskMetrics, scheduler());
        EmptiedClaimsCheck emptiedClaims = new EmptiedClaimsCheck(config);
        Map<PartitionAssignment, WrittenOffsets.Own> writtenBefore = new ConcurrentHashMap<>();
        for (int i = 0; i < queues.size(); i++) {
            boolean first = i == 0;
            BatchQueue queue = queues.get(i);
            SessionSource source = sources.get();
            SessionProvider sessions = new SessionProvider(source, connectedBefore, session -> {
                offsets.ifPresent(JdbcOffsetStore::checkAllNext);
                explanations.update(session.changes().explain());
            });
            CommitFence fence = new CommitFence(scheduler(), source);
            SlowTransactionMonitor monitor = new SlowTransactionMonitor(scheduler());
            taskMetrics.waiting().add(monitor::slowSince, () -> WaitCause.LOCK);
            TransactionWriter transactions = new TransactionWriter(
                    new NewEventFilter(context, tooOld),
                    new OffsetSteps(context, recreatedTopics, new MovedKeyCheck(config, scheduler(), writtenBefore)),
                    emptiedClaims,
                    config,
                    fence,
                    monitor);
            BatchWriter batches = new BatchWriter(queue, sessions, transactions, context, i);
            String name = "dedupe-jdbc-sink-" + taskName + (first ? "" : "-" + (i + 1));
            writers.add(new Writer(batches, fence, monitor, scheduler().start(name, batches::run, results::fail)));
        }
    }

    /** Returns how many records and bytes the task may hold before it pauses its partitions. */
    public Limits limits() {
        return Limits.of(BatchOptions.BATCHES_HELD * config.batchSize() * config.writers(), BYTES_HELD);
    }

    @Override
    public void write(List<PendingRecord<JdbcEvent>> records) {
        if (queues.size() == 1) {
            queues.get(0).add(records);
            return;
        }
        Map<BatchQueue, List<PendingRecord<JdbcEvent>>> byQueue = new LinkedHashMap<>();
        for (PendingRecord<JdbcEvent> record : records) {
            BatchQueue queue =
                    queues.get(KeyPartitioner.writerFor(record.record().key(), queues.size()));
            byQueue.computeIfAbsent(queue, first -> new ArrayList<>()).add(record);
        }
        byQueue.forEach(BatchQueue::add);
    }

    /**
     * The writer decides about an invalid record that may block its key, or whose event may have been applied before.
     */
    @Override
    public Optional<JdbcEvent> eventForInvalid(SinkRecord record, RecordException error) {
        JdbcEvent event = invalidEvent(record, error);
        return context.holdsKeyAfter(record, error) || context.mayBeDuplicate(record, event)
                ? Optional.of(event)
                : Optional.empty();
    }

    private JdbcEvent invalidEvent(SinkRecord record, RecordException error) {
        Optional<SinkRecord> original =
                ifValid(() -> Optional.of(config.redrives() ? DeadLetterConverter.original(record) : record));
        Optional<EventId> id = ifValid(() -> original.flatMap(config.eventId()::select));
        Optional<Instant> time = id.flatMap(known ->
                ifValid(() -> config.eventTime().map(times -> times.of(original.orElseThrow(), known.asUuid()))));
        return new JdbcEvent(id, time, new Change.Invalid(error));
    }

    private static <T> Optional<T> ifValid(Supplier<Optional<T>> reading) {
        try {
            return reading.get();
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<PendingRecord<JdbcEvent>> heldUp() {
        return writers.stream()
                .flatMap(writer -> writer.batches().heldUp().stream())
                .toList();
    }

    @Override
    public boolean needsLaterRecords() {
        return writers.stream().anyMatch(writer -> writer.batches().needsLaterRecords());
    }

    @Override
    public Optional<OffsetStore<JdbcEvent>> offsetStore() {
        return offsets.map(store -> store);
    }

    @Override
    public List<WriteResult<JdbcEvent>> takeResults() {
        writers.forEach(writer -> writer.monitor().logIfSlow());
        return results.takeResults();
    }

    /**
     * Drops the queued records of these partitions, and waits for a COMMIT that has started. If the sink has neither
     * claims nor versions, a COMMIT that takes too long is cancelled, because its events could be written after those
     * of the partition's next owner. Otherwise a COMMIT is never cancelled: a transaction that waits for a standby
     * would become visible without being replicated, and the next owner would skip events that a failover can still
     * lose.
     */
    @Override
    public void revoke(Set<PartitionAssignment> revoked, Duration atMost) {
        queues.forEach(BatchQueue::dropRevoked);
        Duration each = atMost.dividedBy(writers.size());
        boolean unprotected = !config.recognisesRepeats();
        writers.forEach(writer -> writer.fence().finishCommits(revoked, each, unprotected));
    }

    @Override
    public void close(Duration atMost) {
        queues.forEach(BatchQueue::close);
        // An update makes the store drop the records of ended assignments, which a failed task would otherwise keep.
        offsets.ifPresent(store -> store.offsetsChanged(Map.of(), List.of()));
        cleaner.ifPresent(ClaimsCleanerThread::close);
        stillRunningAfter(atMost.dividedBy(2)).forEach(writer -> writer.fence().close());
        stillRunningAfter(atMost.dividedBy(2));
    }

    private List<Writer> stillRunningAfter(Duration atMost) {
        long until = scheduler().nanoTime() + atMost.toNanos();
        return writers.stream()
                .filter(writer -> !writer.thread()
                        .join(Duration.ofNanos(until - scheduler().nanoTime())))
                .toList();
    }
}
