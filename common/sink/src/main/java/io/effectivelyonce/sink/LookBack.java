package io.effectivelyonce.sink;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches Kafka for {@link EarlierRecords}. Connect exposes neither a partition's earliest offset nor whether the task
 * starts at a committed offset. The task therefore seeks to the beginning, reads up to its start offset without
 * writing, and seeks back.
 *
 * <p>Connect regards the offset of a seek as committed, so the task commits nothing while {@link #isAway}. A task that
 * dies meanwhile has changed nothing. Writers call {@link #exist}, and only the task thread calls the other methods.
 */
final class LookBack<E> implements EarlierRecords {
    private static final Logger LOG = LoggerFactory.getLogger(LookBack.class);

    /** A partition that retention has emptied delivers no record, so the search ends after this time without one. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    /**
     * A partition that has delivered a record will deliver it again, so silence means a slow broker or a pause. There
     * is still a limit, because with {@code auto.offset.reset=latest} the seek in a trimmed topic lands at the end.
     */
    private static final Duration MAX_SILENCE_BEFORE_KNOWN_RECORD = Duration.ofMinutes(5);

    private record Question(Predicate<String> topics, CompletableFuture<Boolean> answer) {}

    private final SinkTaskContext context;
    private final RecordConverter<E> converter;
    private final OffsetTracker<E> tracker;
    private final Rewinder<E> rewinder;
    private final Scheduler clock;

    /** The first question is being answered if {@link #isSearching} is true. */
    private final Queue<Question> questions = new ConcurrentLinkedQueue<>();

    /** The assignments that are being read from the beginning, with the offsets that they had before. */
    private final Map<PartitionAssignment, AssignmentOffsets> reading = new HashMap<>();

    /** The topics in which an assignment has started after offset 0. */
    private volatile Set<String> lateTopics = Set.of();

    private volatile boolean stopped;
    private boolean isSearching;
    private boolean isAway;
    private boolean hasJustReturned;
    private boolean found;
    private long lastRecordAt;

    LookBack(
            SinkTaskContext context,
            RecordConverter<E> converter,
            OffsetTracker<E> tracker,
            Rewinder<E> rewinder,
            Scheduler clock) {
        this.clock = clock;
        this.context = context;
        this.converter = converter;
        this.tracker = tracker;
        this.rewinder = rewinder;
    }

    @Override
    public boolean exist(Predicate<String> topics) throws InterruptedException {
        if (!startsLate(topics)) {
            return false;
        }
        Question question = new Question(topics, new CompletableFuture<>());
        questions.add(question);
        if (stopped) {
            stop();
        }
        try {
            return question.answer().get();
        } catch (CancellationException | ExecutionException e) {
            throw new InterruptedException("the task has stopped");
        }
    }

    /** Returns whether a partition of these topics has started after offset 0. Writers may call this method too. */
    boolean startsLate(Predicate<String> topics) {
        return lateTopics.stream().anyMatch(topics);
    }

    /** Must be called before the writer learns of records or offsets, because it may then call {@link #exist}. */
    void publishStarts() {
        Map<PartitionAssignment, AssignmentOffsets> offsets = tracker.offsets();
        // Without any assignment, the writer may still be working for the previous ones.
        if (!offsets.isEmpty()) {
            lateTopics = offsets.keySet().stream()
                    .filter(assignment -> tracker.startOffset(assignment) > 0)
                    .map(assignment -> assignment.partition().topic())
                    .collect(Collectors.toSet());
        }
    }

    /** Examines the records that belong to the search, and returns the other records of the poll. */
    Collection<SinkRecord> take(Collection<SinkRecord> records) {
        // Connect has done all seeks before this poll.
        hasJustReturned = isAway && reading.isEmpty();
        if (hasJustReturned) {
            // Only a commit shows the starts of idle partitions that were assigned during the search.
            context.requestCommit();
        }
        isAway = !reading.isEmpty();
        if (!isAway) {
            return records;
        }
        Map<Boolean, List<SinkRecord>> bySearch = records.stream()
                .collect(Collectors.partitioningBy(record -> readFor(record).isPresent()));
        for (SinkRecord record : bySearch.get(true)) {
            lastRecordAt = clock.nanoTime();
            readFor(record).ifPresent(assignment -> examine(assignment, record));
        }
        return bySearch.get(false);
    }

    private Optional<PartitionAssignment> readFor(SinkRecord record) {
        return tracker.assignment(new TopicPartition(record.originalTopic(), record.originalKafkaPartition()))
                .filter(reading::containsKey);
    }

    private void examine(PartitionAssignment assignment, SinkRecord record) {
        long start = tracker.startOffset(assignment);
        found = found || (record.originalKafkaOffset() < start && wouldBeWritten(record));
        if (record.originalKafkaOffset() + 1 >= start) {
            seekBack(assignment);
        }
    }

    private boolean wouldBeWritten(SinkRecord record) {
        try {
            return converter.convert(record) instanceof RecordConverter.Converted;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return false;
        }
    }

    private void seekBack(PartitionAssignment assignment) {
        rewinder.readLater(assignment, reading.remove(assignment).next());
    }

    /** Ends or begins a search. Must be called after a {@code put} has taken its records and made its other seeks. */
    void proceed() {
        // The search begins again after a rebalance, because it hasn't seen the records of the lost partitions.
        boolean interrupted = reading.keySet().removeIf(assignment -> !assignment.isActive());
        if (isSearching && (found || interrupted || reading.isEmpty() || hasTimedOut())) {
            List.copyOf(reading.keySet()).forEach(this::seekBack);
            isSearching = false;
            if (found || !interrupted) {
                questions.remove().answer().complete(found);
            }
        } else if (!isSearching
                && !hasJustReturned
                && !questions.isEmpty()
                && !tracker.offsets().isEmpty()) {
            begin(questions.element().topics());
        }
    }

    private boolean hasTimedOut() {
        boolean awaitsKnownRecord = reading.keySet().stream().anyMatch(tracker::hasSeenAny);
        Duration limit = awaitsKnownRecord ? MAX_SILENCE_BEFORE_KNOWN_RECORD : MAX_SILENCE;
        return clock.nanoTime() - lastRecordAt >= limit.toNanos();
    }

    private void begin(Predicate<String> topics) {
        tracker.offsets().forEach((assignment, offsets) -> {
            if (topics.test(assignment.partition().topic()) && tracker.startOffset(assignment) > 0) {
                reading.put(assignment, offsets);
                rewinder.seekToBeginning(assignment);
            }
        });
        LOG.info("The sink has no stored state. Reading {} from the beginning to see whether it is new.", partitions());
        isSearching = true;
        isAway = true;
        found = false;
        lastRecordAt = clock.nanoTime();
    }

    /** Returns the partitions that the search reads, which must not be paused. */
    Set<TopicPartition> partitions() {
        return reading.keySet().stream().map(PartitionAssignment::partition).collect(Collectors.toSet());
    }

    /** Returns whether Connect's position in some partition may be that of the search. */
    boolean isAway() {
        return isAway;
    }

    boolean hasWork() {
        return isAway || !questions.isEmpty();
    }

    void stop() {
        stopped = true;
        questions.forEach(question -> question.answer().cancel(false));
    }
}
