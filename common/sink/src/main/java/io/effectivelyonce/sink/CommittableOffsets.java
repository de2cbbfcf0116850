package io.effectivelyonce.sink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which offsets may be committed. If the server stores offsets and has lost commits, this class also rewinds the
 * partitions. It does the same before and after a {@link MarkCheck}. Only the task thread uses this class.
 */
final class CommittableOffsets<E> {
    private static final Logger LOG = LoggerFactory.getLogger(CommittableOffsets.class);

    private final SinkTaskContext context;
    private final SinkWriter<E> writer;
    private final Optional<OffsetStore<E>> offsetStore;
    private final OffsetTracker<E> tracker;
    private final Map<TopicPartition, Long> rewinds = new HashMap<>();
    private final List<PartitionAssignment> toReadAgain = new ArrayList<>();
    private final Map<PartitionAssignment, ReadPosition> toCheck = new HashMap<>();
    private final Map<TopicPartition, MarkCheck> checks = new HashMap<>();
    private Map<PartitionAssignment, PartitionProgress> published = Map.of();

    CommittableOffsets(SinkTaskContext context, SinkWriter<E> writer, OffsetTracker<E> tracker) {
        this.context = context;
        this.writer = writer;
        this.offsetStore = writer.offsetStore();
        this.tracker = tracker;
    }

    /**
     * This method must be called when the task gets partitions. Requests a commit, because only then does Connect pass its
     * positions, and the server may have lost commits of partitions without new records too.
     */
    void begin(Collection<TopicPartition> partitions) {
        forget(partitions);
        if (offsetStore.isPresent() && !partitions.isEmpty()) {
            context.requestCommit();
        }
    }

    /** Forgets the rewinds of partitions that were revoked or newly assigned; their next owner rewinds them if necessary. */
    void forget(Collection<TopicPartition> partitions) {
        partitions.forEach(rewinds::remove);
        partitions.forEach(checks::remove);
    }

    /** This method must be called at each {@code put}: by then Connect has carried out the rewinds. */
    void clearRewinds() {
        rewinds.clear();
    }

    /** Makes the next {@link #requestRewinds} go back to the offset that may be committed. The partition must have a pending record. */
    void readAgain(PartitionAssignment assignment) {
        toReadAgain.add(assignment);
    }

    /** Makes the next {@link #requestRewinds} begin a check of this mark. The partition must have a pending record. */
    void checkMark(PartitionAssignment assignment, ReadPosition mark) {
        toCheck.putIfAbsent(assignment, mark);
    }

    /** This method must be called at each {@code put}, so that the checks of marks can count their time. */
    void polled(Predicate<TopicPartition> paused) {
        checks.forEach((partition, check) -> check.polled(writer.scheduler().nanoTime(), paused.test(partition)));
    }

    /** Returns whether a check of a mark is running or about to begin. */
    boolean isCheckingMarks() {
        return !checks.isEmpty() || !toCheck.isEmpty();
    }

    /**
     * Rewinds the partitions whose commits the server has lost, and those that the writer has asked to read again. Their
     * unfinished work is dropped.
     */
    void requestRewinds() {
        offsetStore
                .map(OffsetStore::lostCommits)
                .orElseGet(Map::of)
                .forEach((assignment, stored) -> rewind(assignment, stored, "the server has lost commits"));
        toReadAgain.forEach(assignment -> rewindToPending(assignment, "the writer has left records to be read again"));
        toReadAgain.clear();
        List.copyOf(checks.keySet()).forEach(this::endCheckIfDue);
        toCheck.forEach(this::beginCheck);
        toCheck.clear();
    }

    private void rewindToPending(PartitionAssignment assignment, String reason) {
        tracker.lowestPending(assignment.partition())
                .ifPresent(pending -> rewind(assignment, upperBound(assignment).orElse(pending), reason));
    }

    /** The check begins with a rewind, because the mark's last record may have been delivered already. */
    private void beginCheck(PartitionAssignment assignment, ReadPosition mark) {
        if (assignment.isActive()) {
            TopicPartition partition = assignment.partition();
            LOG.info(
                    "{}: a record is newer than those that the sink has read up to offset {}. Reading ahead to that"
                            + " offset for at most {} s, to see whether the topic is still the same.",
                    partition,
                    mark.offset(),
                    MarkCheck.TIME_LIMIT.toSeconds());
            rewindToPending(assignment, "a mark has to be checked");
            checks.put(
                    partition,
                    new MarkCheck(
                            mark, rewinds.get(partition), writer.scheduler().nanoTime()));
        }
    }

    private void endCheckIfDue(TopicPartition partition) {
        if (checks.get(partition).hasEnded()) {
            MarkCheck check = checks.remove(partition);
            PartitionAssignment assignment = tracker.assignment(partition).orElseThrow();
            assignment.noteResultOf(check);
            check.logResult(partition);
            rewind(assignment, check.from(), "the mark has been checked");
        }
    }

    private void rewind(PartitionAssignment assignment, long stored, String reason) {
        if (assignment.isActive()) {
            TopicPartition partition = assignment.partition();
            // the server's offset may have passed a record whose dead letter isn't in the queue yet
            long offset = Math.min(stored, tracker.lowestPending(partition).orElse(stored));
            LOG.debug("Rewinding {} to offset {}: {}", partition, offset, reason);
            tracker.rewind(partition, offset);
            writer.revoke(Set.of(assignment), Duration.ZERO);
            rewinds.put(partition, offset);
            context.offset(partition, offset);
            // Connect commits before it seeks, and regards the new offset as committed after that
            context.requestCommit();
        }
    }

    /**
     * Returns whether the partition is about to be rewound. Records that are delivered before that will be delivered again.
     */
    boolean isRewinding(TopicPartition partition) {
        return rewinds.containsKey(partition) || checks.containsKey(partition);
    }

    /** Takes a record that was delivered while its partition {@linkplain #isRewinding is about to be rewound}. */
    void ignore(TopicPartition partition, SinkRecord record) {
        if (checks.containsKey(partition) && !rewinds.containsKey(partition)) {
            checks.get(partition).read(record);
        }
    }

    /** Advances to Connect's positions, except for partitions that wait for their rewind. */
    void advanceTo(Map<TopicPartition, OffsetAndMetadata> delivered) {
        delivered.forEach((partition, next) -> {
            if (!isRewinding(partition)) {
                tracker.assignment(partition).ifPresent(assignment -> tracker.advanceTo(assignment, next.offset()));
            }
        });
    }

    /** Reports changed progress to the offset store, together with the records that the writer is about to get. */
    void publishProgress(List<PendingRecord<E>> coming) {
        tracker.publishCompleted();
        if (offsetStore.isEmpty()) {
            return;
        }
        Map<PartitionAssignment, PartitionProgress> now = tracker.progress();
        Map<PartitionAssignment, PartitionProgress> changed = new HashMap<>(now);
        changed.entrySet().removeAll(published.entrySet());
        if (!changed.isEmpty()) {
            offsetStore.get().progress(changed, coming);
        }
        published = now;
    }

    /** Logs the offset that Connect may commit for each partition, and why that offset is not higher. */
    void logCommit(Map<TopicPartition, OffsetAndMetadata> safe, Map<TopicPartition, OffsetAndMetadata> delivered) {
        if (!LOG.isDebugEnabled()) {
            return;
        }
        delivered.forEach((partition, next) -> {
            if (safe.containsKey(partition)) {
                long offset = safe.get(partition).offset();
                LOG.debug(
                        "Committing offset {} of {}, read up to {}: {}",
                        offset,
                        partition,
                        next.offset(),
                        offset == next.offset() ? "all records have an outcome" : whyBehind(partition, offset));
            } else if (tracker.assignment(partition).isPresent()) {
                LOG.debug("Committing no offset of {}: the server has not confirmed one yet", partition);
            }
        });
    }

    private String whyBehind(TopicPartition partition, long offset) {
        if (isRewinding(partition)) {
            return "the partition is being rewound";
        }
        return tracker.lowestPending(partition).equals(OptionalLong.of(offset))
                ? "the record at that offset has no outcome yet"
                : "the server has not stored a higher offset yet";
    }

    /** See {@link OffsetStore#passesOver}. */
    boolean passesOver(PartitionAssignment assignment, SinkRecord record) {
        return assignment.rewoundTo().isPresent()
                && offsetStore.isPresent()
                && offsetStore.get().passesOver(assignment, record);
    }

    /** See {@link OffsetStore#polledNothing}. */
    void polledNothing() {
        if (awaitsRecords()) {
            // A transform may have dropped the awaited records, which only Connect's positions at a commit show.
            context.requestCommit();
            offsetStore.orElseThrow().polledNothing();
        }
    }

    /** See {@link OffsetStore#awaitsRecords}. */
    boolean awaitsRecords() {
        return offsetStore.filter(OffsetStore::awaitsRecords).isPresent();
    }

    /** Returns whether the server has not stored all progress yet. */
    boolean isBehind() {
        return offsetStore.isPresent()
                && published.entrySet().stream()
                        .anyMatch(entry ->
                                offsetStore.get().storedOffset(entry.getKey()).orElse(-1)
                                        < entry.getValue().safe());
    }

    /**
     * Returns the highest offset that may be committed, regardless of what was delivered; empty if none may be committed
     * yet.
     */
    OptionalLong upperBound(PartitionAssignment assignment) {
        Long rewind = rewinds.get(assignment.partition());
        if (rewind != null) {
            return OptionalLong.of(rewind);
        }
        if (checks.containsKey(assignment.partition())) {
            return OptionalLong.of(checks.get(assignment.partition()).from());
        }
        long pending = tracker.lowestPending(assignment.partition()).orElse(Long.MAX_VALUE);
        if (offsetStore.isEmpty()) {
            return OptionalLong.of(pending);
        }
        OptionalLong stored = offsetStore.get().storedOffset(assignment);
        return stored.isPresent() ? OptionalLong.of(Math.min(pending, stored.getAsLong())) : stored;
    }
}
