package io.effectivelyonce.sink;

import io.effectivelyonce.sink.PartitionAssignment.State;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which offsets may be committed, and reports the task's progress to the {@link OffsetStore}, if the writer has
 * one. Only the task thread uses this class.
 *
 * <ul>
 *   <li>The tracker knows the records without an {@link Outcome}.
 *   <li>The <em>offset store</em> keeps offsets on the target server, with the data. Kafka never gets a higher offset
 *       than the server has, so that a lower offset on the server reveals lost commits.
 *   <li>A <em>rewind</em> reads a partition again from a <em>new offset</em>, and begins a new assignment. That
 *       assignment is SEEKING until Connect has moved the consumer. It may then be CHECKING_CHECKPOINT, which only
 *       reads, to see whether the topic is still the same, or SCANNING, which skips records that already have an
 *       outcome.
 * </ul>
 */
final class CommittableOffsets<E> {
    private static final Logger LOG = LoggerFactory.getLogger(CommittableOffsets.class);

    private static final long NO_OFFSET = -1;

    private final SinkTaskContext context;
    private final Optional<OffsetStore<E>> offsetStore;
    private final OffsetTracker<E> tracker;

    /** The offsets that the offset store was last told. */
    private Map<PartitionAssignment, AssignmentOffsets> published = Map.of();

    CommittableOffsets(SinkTaskContext context, SinkWriter<E> writer, OffsetTracker<E> tracker) {
        this.context = context;
        this.offsetStore = writer.offsetStore();
        this.tracker = tracker;
    }

    /**
     * This method must be called when the task gets partitions. Requests a commit, because only then does Connect show
     * its positions, and the server may have lost commits of partitions without new records too.
     */
    void begin(Collection<TopicPartition> partitions) {
        if (offsetStore.isPresent() && !partitions.isEmpty()) {
            context.requestCommit();
        }
    }

    /**
     * Advances to Connect's positions, which are the offsets after the records that it has polled, except for
     * partitions that wait for their rewind.
     */
    void advanceTo(Map<TopicPartition, OffsetAndMetadata> positions) {
        positions.forEach((partition, next) -> tracker.assignment(partition)
                .filter(assignment -> !assignment.ignoresRecords())
                .ifPresent(assignment -> tracker.advanceTo(assignment, taken(assignment, next.offset()))));
    }

    /** Until its next poll, Connect's position also covers the records for which the task had no room. */
    private static long taken(PartitionAssignment assignment, long position) {
        return Math.min(position, assignment.firstWithoutRoom.orElse(position));
    }

    /**
     * Returns the offset that Connect is to commit, or empty if it is to keep its last one. Connect takes the offset of
     * a seek for its last one, so after a seek past pending records it always gets an offset.
     */
    OptionalLong toCommit(PartitionAssignment assignment, long position) {
        OptionalLong most = upperBound(assignment);
        if (most.isPresent()) {
            assignment.lastCommit = OptionalLong.of(Math.min(most.getAsLong(), taken(assignment, position)));
        }
        return most.isPresent() || assignment.needsOffsetInCommits ? assignment.lastCommit : OptionalLong.empty();
    }

    /**
     * Tells each assignment how far its records have their outcome. Then reports changed offsets to the offset store,
     * together with the records that the writer is about to get.
     */
    void publishOffsets(List<PendingRecord<E>> coming) {
        tracker.publishCompleted();
        if (offsetStore.isEmpty()) {
            return;
        }
        Map<PartitionAssignment, AssignmentOffsets> now = tracker.offsets();
        Map<PartitionAssignment, AssignmentOffsets> changed = new HashMap<>(now);
        changed.entrySet().removeAll(published.entrySet());
        if (!changed.isEmpty()) {
            offsetStore.get().offsetsChanged(changed, coming);
        }
        published = now;
    }

    /** Logs the offset that Connect may commit for each partition, and why that offset is not higher. */
    void logCommit(Map<TopicPartition, OffsetAndMetadata> safe, Map<TopicPartition, OffsetAndMetadata> positions) {
        if (!LOG.isDebugEnabled()) {
            return;
        }
        positions.forEach((partition, next) -> {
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
        if (tracker.assignment(partition).orElseThrow().ignoresRecords()) {
            return "the partition is being rewound";
        }
        return tracker.lowestPending(partition).equals(OptionalLong.of(offset))
                ? "the record at that offset has no outcome yet"
                : "the server has not stored a higher offset yet";
    }

    /** Must be called after a poll without records. If the offset store awaits records, it is told of that poll. */
    void polledNothing() {
        if (awaitsRecords()) {
            // A transform may have dropped the awaited records, which only Connect's positions at a commit show.
            context.requestCommit();
            offsetStore.orElseThrow().polledNothing();
        }
    }

    /** Returns whether a stored offset is ahead of the delivered records, and the store waits for Kafka to catch up. */
    boolean awaitsRecords() {
        return offsetStore.filter(OffsetStore::awaitsRecords).isPresent();
    }

    /**
     * Returns whether the server's offset of some partition is below the safe one, up to which all records have an
     * outcome.
     */
    boolean isBehind() {
        return offsetStore.isPresent()
                && published.entrySet().stream()
                        .anyMatch(entry ->
                                offsetStore.get().storedOffset(entry.getKey()).orElse(NO_OFFSET)
                                        < entry.getValue().safe());
    }

    /**
     * Returns the highest offset that may be committed, regardless of what was delivered; empty if none may be
     * committed yet.
     *
     * <ul>
     *   <li>While the task seeks or checks a checkpoint, that is the new offset of the rewind.
     *   <li>Otherwise it is the lowest offset without an outcome, but at most the offset that the offset store has.
     *   <li>If the offset store has no offset yet, only the new offset of a rewind may be committed, during its scan.
     * </ul>
     */
    OptionalLong upperBound(PartitionAssignment assignment) {
        if (assignment.state() == State.SEEKING || assignment.state() == State.CHECKING_CHECKPOINT) {
            return newOffsetOfRewind(assignment);
        }
        long pending = tracker.lowestPending(assignment.partition()).orElse(Long.MAX_VALUE);
        if (offsetStore.isEmpty()) {
            return OptionalLong.of(pending);
        }
        OptionalLong stored = offsetStore.get().storedOffset(assignment);
        if (stored.isPresent()) {
            return OptionalLong.of(Math.min(pending, stored.getAsLong()));
        }
        // Kafka may still lack the rewind's new offset, because Connect skips the commit before a seek while an earlier
        // commit is slow. If no record follows the seek, the server stores nothing, so that offset is offered again.
        return assignment.state() == State.SCANNING ? newOffsetOfRewind(assignment) : OptionalLong.empty();
    }

    /**
     * Returns the new offset of the rewind that began the assignment. A tentative rewind only looks whether commits
     * were lost. Its offset is not committed, so that a succeeding task finds the same offsets and looks again.
     */
    private static OptionalLong newOffsetOfRewind(PartitionAssignment assignment) {
        return assignment.begunBy().stream()
                .filter(rewind -> !rewind.isTentative())
                .mapToLong(Rewind::newOffset)
                .findFirst();
    }
}
