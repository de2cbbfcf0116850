package io.effectivelyonce.sink;

import io.effectivelyonce.core.RedactedException;
import io.effectivelyonce.core.memory.MemoryPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running sink task: converts records, hands them to the writer, processes the results and lets Connect commit
 * offsets up to the watermark, which is the lowest offset without an outcome.
 *
 * <p>{@link #put} returns before the server has responded. That is safe because offsets follow results and not
 * deliveries, and because only the task thread uses the task's context, the dead letter reporter and the offset
 * tracker. The writer has its own threads, and returns results through a queue.
 *
 * <p>{@link #put} never throws {@code RetriableException}, because Connect would redeliver records that are already
 * pending: the writer retries while the task keeps polling. {@link #preCommit} never throws, because Connect would
 * rewind while work is in progress.
 *
 * @param <E> what a record is converted to
 */
public final class StartedSinkTask<E> {
    private static final Logger LOG = LoggerFactory.getLogger(StartedSinkTask.class);

    /**
     * How soon {@code put} is called again while results are pending. Without new records Connect would call it only at
     * the next offset commit.
     */
    private static final Duration POLL_WHILE_PENDING = Duration.ofMillis(100);

    private final SinkTaskContext context;
    private final RecordConverter<E> converter;
    private final SinkWriter<E> writer;
    private final Limits limits;
    private final MemoryPool.Share share;
    private final RecordMemory memory = new RecordMemory();
    private final OutcomeMetrics outcomes;
    private final DeadLetterReporter<E> deadLetters;
    private final Backpressure backpressure;
    private final OffsetTracker<E> tracker = new OffsetTracker<>();
    private final CommittableOffsets<E> committable;
    private final Rewinder<E> rewinder;
    private final LookBack<E> lookBack;
    private final List<OutcomeCheck<E>> checks = new ArrayList<>();

    /** The first reason to stop, which {@link #put} throws. */
    private Optional<ConnectException> failure = Optional.empty();

    /** The number of pending records that will never get an outcome, because the task fails at them. */
    private int recordsThatStopTask;

    /** The last result of {@link #preCommit}, which keeps an idle task from logging the same commit again. */
    private Map<TopicPartition, OffsetAndMetadata> lastCommit = Map.of();

    private String lastRemark = "";

    public StartedSinkTask(
            SinkTaskContext context,
            RecordConverter<E> converter,
            SinkWriter<E> writer,
            ErrorTolerance tolerance,
            Limits limits,
            OutcomeMetrics outcomes) {
        this.context = context;
        this.converter = converter;
        this.writer = writer;
        this.limits = limits;
        this.outcomes = outcomes;
        this.deadLetters = new DeadLetterReporter<>(tolerance, writer.scheduler());
        this.backpressure = new Backpressure(context);
        this.committable = new CommittableOffsets<>(context, writer, tracker);
        this.rewinder = new Rewinder<>(context, writer, tracker, committable);
        this.lookBack = new LookBack<>(context, converter, tracker, rewinder, writer.scheduler());
        this.share = limits.pool().join();
    }

    /** Adds a check, before the first record. */
    public void add(OutcomeCheck<E> check) {
        checks.add(check);
    }

    /** Tells the task the average size that its latest records had in Kafka, before the converters and transforms. */
    public void setAverageFetched(long bytes) {
        memory.setAverageFetched(bytes);
    }

    /** This method must be called when the task gets partitions. */
    public void open(Collection<TopicPartition> partitions) {
        LOG.debug("Opening {}", partitions);
        for (TopicPartition partition : partitions) {
            tracker.open(partition).ifPresent(this::revokeNow);
        }
        backpressure.partitionsAdded();
        committable.begin(partitions);
    }

    /**
     * Takes the records of a poll, which may be empty, and processes the results of earlier records.
     *
     * @throws ConnectException if the task has to stop: at a record, or because the writer can't continue
     */
    public void put(Collection<SinkRecord> polled) {
        rewinder.polled(backpressure::isPaused);
        Collection<SinkRecord> records = lookBack.take(polled);
        if (polled.isEmpty() && !backpressure.hasPaused() && !lookBack.isAway()) {
            committable.polledNothing();
        }
        processResults();
        stopIfFailed();
        dispatch(convert(records));
        rewinder.rewindRequested();
        lookBack.proceed();
        processResults();
        waitForRoom();
        stopIfFailed();
        committable.publishOffsets(List.of());
        scheduleNextPoll();
    }

    private void scheduleNextPoll() {
        if (tracker.hasPending()
                || committable.isBehind()
                || committable.awaitsRecords()
                || rewinder.hasWork()
                || lookBack.hasWork()) {
            context.timeout(POLL_WHILE_PENDING.toMillis());
        }
        outcomes.pending(tracker.oldestPending(), tracker.oldestTimestamp(), tracker.lag());
    }

    /** Returns the offsets from which Connect delivers the latest poll again, because the task had no room for it. */
    public Map<TopicPartition, Long> untaken() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (PartitionAssignment assignment : tracker.assignments()) {
            assignment.firstWithoutRoom.ifPresent(offset -> offsets.put(assignment.partition(), offset));
        }
        return offsets;
    }

    /** Returns the writer's remark on the record that was applied last. */
    public String lastRemark() {
        return lastRemark;
    }

    public EarlierRecords earlierRecords() {
        return lookBack;
    }

    /** Returns whether a partition of these topics has started after offset 0. Any thread may call this method. */
    public boolean startsLate(Predicate<String> topics) {
        return lookBack.startsLate(topics);
    }

    /** Returns whether the task is looking for {@link EarlierRecords}, so that Connect's positions show no progress. */
    public boolean isLookingBack() {
        return lookBack.isAway();
    }

    /** Returns whether a delivered record has no outcome yet. */
    public boolean hasPending() {
        return tracker.hasPending();
    }

    /**
     * Returns the offsets that may be committed. For each partition this is the lowest offset without an outcome, or
     * Connect's position if all records have an outcome. If the server stores offsets, the result is never higher than
     * the stored offset.
     */
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        processResults();
        if (lookBack.isAway()) {
            return Map.of();
        }
        committable.advanceTo(delivered);
        lookBack.publishStarts();
        committable.publishOffsets(List.of());
        scheduleNextPoll();
        Map<TopicPartition, OffsetAndMetadata> safe = new HashMap<>();
        delivered.forEach((partition, next) -> {
            Optional<PartitionAssignment> assignment = tracker.assignment(partition);
            if (assignment.isPresent()) {
                committable
                        .toCommit(assignment.get(), next.offset())
                        .ifPresent(
                                most -> safe.put(partition, most < next.offset() ? new OffsetAndMetadata(most) : next));
            }
        });
        // Connect also asks an idle task, and then commits nothing.
        if (!safe.equals(lastCommit) || !safe.equals(delivered)) {
            committable.logCommit(safe, delivered);
        }
        lastCommit = safe;
        return safe;
    }

    /**
     * This method must be called when the task loses partitions. Records that were not sent are dropped; records that
     * the server confirms from now on are delivered again, as duplicates.
     */
    public void close(Collection<TopicPartition> partitions) {
        LOG.debug("Closing {}; records without an outcome will be delivered again", partitions);
        backpressure.partitionsRemoved(partitions);
        Set<PartitionAssignment> ended = tracker.end(partitions);
        if (!ended.isEmpty()) {
            writer.revoke(ended, limits.close());
        }
    }

    /** Ends the writer. */
    public void stop() {
        share.close();
        lookBack.stop();
        writer.close(limits.close());
        // A worker keeps a failed task until somebody restarts it, so the task must not keep records.
        writer.takeResults();
        deadLetters.clear();
        outcomes.close();
    }

    private void dispatch(List<PendingRecord<E>> entries) {
        lookBack.publishStarts();
        committable.publishOffsets(entries);
        if (!entries.isEmpty()) {
            writer.write(entries);
        }
    }

    private List<PendingRecord<E>> convert(Collection<SinkRecord> records) {
        List<PendingRecord<E>> entries = new ArrayList<>(records.size());
        Predicate<TopicPartition> hasRoom = Backpressure.room(tracker, updateShare(), limits, writer);
        for (SinkRecord record : records) {
            if (failure.isPresent()) {
                break;
            }
            assignmentFor(record).ifPresent(assignment -> take(assignment, record, hasRoom, entries));
        }
        if (LOG.isDebugEnabled() && !records.isEmpty()) {
            LOG.debug("Handing {} to the writer, of {} polled", BatchSummary.of(entries), records.size());
        }
        return entries;
    }

    private void take(
            PartitionAssignment assignment,
            SinkRecord record,
            Predicate<TopicPartition> hasRoom,
            List<PendingRecord<E>> entries) {
        if (assignment.firstWithoutRoom.isPresent()) {
            return;
        }
        rewinder.read(assignment, record);
        switch (assignment.state()) {
            case WRITING -> {
                if (hasRoom.test(assignment.partition())) {
                    convert(assignment, record, entries);
                } else {
                    rewinder.readLater(assignment, record.originalKafkaOffset());
                }
            }
            case SCANNING -> {
                LOG.trace("Record {}@{}: skipped after a rewind", assignment.partition(), record.originalKafkaOffset());
                tracker.rememberDelivered(assignment, record);
            }
            case SEEKING, CHECKING_CHECKPOINT, REWIND_REQUESTED -> {
                // The record will be delivered again.
            }
        }
    }

    private void convert(PartitionAssignment assignment, SinkRecord record, List<PendingRecord<E>> entries) {
        try {
            RecordConverter.Conversion<E> conversion = converter.convert(record);
            if (conversion instanceof RecordConverter.Converted<E> read) {
                RecordMemory.Kept kept = memory.keep(record, read);
                PendingRecord<E> entry = tracker.add(assignment, kept.record(), read.event(), kept.bytes());
                entries.add(entry);
                checks.forEach(check -> check.converted(entry, record));
            } else {
                tracker.rememberDelivered(assignment, record);
                outcomes.add(Outcome.FILTERED);
                trace(record, Outcome.FILTERED);
            }
        } catch (RecordException error) {
            rejectUnconverted(assignment, record, error, entries);
        } catch (StackOverflowError | OutOfMemoryError e) {
            rejectUnconverted(assignment, record, MemoryErrorClassifier.exception(e), entries);
        } catch (RuntimeException e) {
            tracker.add(assignment, record, null, 0);
            stopAt(RedactedException.taskFailure(
                    Coordinates.of(record) + ": reading the record failed unexpectedly ("
                            + e.getClass().getName()
                            + "); please report this. Its message is left out because it may contain values",
                    e));
        }
    }

    private void rejectUnconverted(
            PartitionAssignment assignment, SinkRecord record, RecordException error, List<PendingRecord<E>> entries) {
        Optional<E> event = writer.eventForInvalid(record, error);
        if (event.isPresent()) {
            entries.add(tracker.add(assignment, record, event.get(), memory.of(record) + RecordMemory.ofReport(error)));
        } else {
            reject(tracker.add(assignment, record, null, memory.of(record)), error);
        }
    }

    private static void trace(SinkRecord record, Outcome outcome) {
        if (LOG.isTraceEnabled()) {
            LOG.trace(
                    "Record {}-{}@{}: {}",
                    record.originalTopic(),
                    record.originalKafkaPartition(),
                    record.originalKafkaOffset(),
                    outcome.label());
        }
    }

    /**
     * Returns the assignment that a record belongs to. A record at or below an offset that was seen means that Connect
     * has rewound the partition by itself: a new assignment begins, unless the task is about to rewind it anyway.
     */
    private Optional<PartitionAssignment> assignmentFor(SinkRecord record) {
        TopicPartition partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
        Optional<PartitionAssignment> assignment = tracker.assignment(partition);
        if (assignment.isEmpty()) {
            fail(new ConnectException(Coordinates.of(record)
                    + ": the record claims to come from a partition that is not assigned to this task, so its offset"
                    + " can't be tracked; a transform that changes the topic must keep the original coordinates"
                    + " (SinkRecord.newRecord does)"));
            return assignment;
        }
        if (!assignment.get().ignoresRecords() && tracker.hasSeen(assignment.get(), record.originalKafkaOffset())) {
            LOG.debug("Connect has rewound {} to offset {}", partition, record.originalKafkaOffset());
            if (assignment.get().needsOffsetInCommits) {
                // Connect may have gone back only to a seek past pending records, and a rewind goes back to those too.
                assignment
                        .get()
                        .requestRewind(Rewind.to(Rewind.Reason.UNWRITTEN_RECORDS, record.originalKafkaOffset()));
            } else {
                tracker.open(partition).ifPresent(this::revokeNow);
            }
            return tracker.assignment(partition);
        }
        return assignment;
    }

    private void processResults() {
        List<PendingRecord<E>> duplicates = new ArrayList<>();
        for (WriteResult<E> result : writer.takeResults()) {
            if (result instanceof WriteResult.Done<E> done && done.outcome() == Outcome.DUPLICATE) {
                duplicates.add(done.entry());
            } else if (result instanceof WriteResult.Done<E> done) {
                lastRemark = done.remark();
                checkAndComplete(done.entry(), done.outcome());
            } else if (result instanceof WriteResult.Rejected<E> rejected && tracker.isPending(rejected.entry())) {
                reject(rejected.entry(), rejected.error());
            } else if (result instanceof WriteResult.RejectedBefore<E>) {
                tracker.complete(result.entry());
                LOG.trace("Record {}: still a dead letter", result.entry());
            } else if (result instanceof WriteResult.Dropped<E>) {
                tracker.complete(result.entry());
                LOG.trace("Record {}: dropped from memory, to be read again", result.entry());
            } else if (result instanceof WriteResult.ReadAgain<E>) {
                result.entry()
                        .assignment()
                        .requestRewind(Rewind.to(Rewind.Reason.UNWRITTEN_RECORDS, Rewind.COMMITTABLE));
            }
        }
        duplicates.forEach(entry -> checkAndComplete(entry, Outcome.DUPLICATE));
        try {
            deadLetters.processCompleted(this::completeRejected);
        } catch (ConnectException e) {
            stopAt(e);
        }
    }

    private void completeRejected(PendingRecord<E> entry, RecordException error) {
        if (tracker.complete(entry)) {
            outcomes.rejected(error.reason());
            trace(entry.record(), Outcome.REJECTED);
        }
    }

    private void checkAndComplete(PendingRecord<E> entry, Outcome outcome) {
        Optional<RecordException> error = Optional.empty();
        for (OutcomeCheck<E> check : checks) {
            Optional<RecordException> found = check.completed(entry, outcome);
            error = error.isPresent() ? error : found;
        }
        if (error.isPresent() && tracker.isPending(entry)) {
            reject(entry, error.get());
        } else {
            complete(entry, outcome);
        }
    }

    private void complete(PendingRecord<E> entry, Outcome outcome) {
        if (tracker.complete(entry)) {
            outcomes.add(outcome);
            trace(entry.record(), outcome);
        }
    }

    /** Sends the dead letter. The record stays pending until {@link #completeRejected} is called for it. */
    private void reject(PendingRecord<E> entry, RecordException error) {
        tracker.addBytes(entry, RecordMemory.ofReport(error));
        try {
            deadLetters.report(entry, error);
        } catch (ConnectException e) {
            stopAt(e);
        }
    }

    /** A record that fails the task stays pending, so that the task never commits past it. */
    private void stopAt(ConnectException e) {
        recordsThatStopTask++;
        fail(e);
    }

    /** Keeps the first failure, because later failures follow from the first. */
    private void fail(ConnectException e) {
        failure = failure.or(() -> Optional.of(e));
    }

    private void stopIfFailed() {
        failure = failure.or(writer::failure);
        if (failure.isPresent()) {
            drainEarlierWork();
            throw neverRetriable(failure.get());
        }
    }

    /**
     * Waits for the records before the record at which the task fails, for at most as long as a stop may take. If they
     * were dropped, every restart would reach the same record and drop them again.
     */
    private void drainEarlierWork() {
        processResultsWhile(() -> tracker.hasMorePendingThan(recordsThatStopTask), limits.close());
    }

    private void processResultsWhile(BooleanSupplier needed, Duration atMost) {
        long until = writer.scheduler().nanoTime() + atMost.toNanos();
        while (needed.getAsBoolean() && writer.failure().isEmpty()) {
            long left = until - writer.scheduler().nanoTime();
            if (left <= 0 || !awaitResults(Duration.ofNanos(left))) {
                return;
            }
            processResults();
        }
    }

    private static ConnectException neverRetriable(ConnectException e) {
        return e instanceof RetriableException ? new ConnectException(e.getMessage(), e) : e;
    }

    /**
     * Waits briefly while the task is full, and then pauses or resumes its partitions, including new ones, which
     * Connect assigns unpaused.
     */
    private void waitForRoom() {
        backpressure.keepReading(lookBack.partitions());
        processResultsWhile(
                () -> Backpressure.isFull(tracker, updateShare(), writer) && failure.isEmpty() && !lookBack.hasWork(),
                limits.put());
        backpressure.apply(tracker, updateShare(), limits, writer);
    }

    /** Tells the pool and the metrics what the task holds, and returns the limits within the task's current share. */
    private Limits updateShare() {
        Limits current = limits.withBytesAtMost(share.update(tracker.bytes()));
        outcomes.memory(tracker.bytes(), current.bytes());
        return current;
    }

    /** Waits until the next {@link #put} has results to process. Returns false if there are none in time. */
    public boolean awaitResults(Duration atMost) {
        try {
            return writer.awaitResults(atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void revokeNow(PartitionAssignment assignment) {
        writer.revoke(Set.of(assignment), Duration.ZERO);
    }
}
