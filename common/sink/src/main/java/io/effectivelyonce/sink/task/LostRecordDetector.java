package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects records that Kafka deleted before the task could read them. The consumer resumes at the partition's new
 * beginning, and Connect doesn't notify the task.
 *
 * <p>Compaction, transactions and transforms also leave gaps in the offsets. So a gap counts as a loss only if the
 * oldest offset of the partition is now higher than the start of the gap. If the task doesn't know how far the sink had
 * read, it logs that and counts nothing. Only the task thread uses this class.
 *
 * <p>For example, the last record had the offset 99, the next has 150, and the partition now begins at 150. Then the
 * offsets 100 to 149 are lost. If the partition still begins at 0, the same gap is harmless.
 *
 * <p>Connect doesn't expose a partition's oldest offset, so this class computes it from the <em>lead</em>, a metric of
 * the consumer: its position minus the oldest offset.
 *
 * <p>Between {@link #open} and {@link #close}, a partition has a {@link PartitionState}, which has one method for each
 * call that Connect can cause. The calls may come in any order, and one for another partition is ignored:
 *
 * <pre>
 * call        BEFORE_FIRST_BATCH                 READING
 * committing  learns where the sink starts       follows dropped records and rewinds
 * idle        does nothing                       learns how far the consumer has read
 * check       examines the batch, then READING   examines the batch if it doesn't begin at the next offset
 * </pre>
 *
 * <p>Only one order matters: without a commit before the first batch, the start is unknown, and a loss before that
 * batch isn't counted. {@link #open} and {@link #keepPollsShortWhileUnassigned} cause Connect to make that commit.
 */
public final class LostRecordDetector {
    public static final Metric METRIC = Metric.of(
            "lost-records-total",
            "Offsets that Kafka deleted before the task read them. Single-offset gaps are excluded, but aborted"
                    + " transactions can be counted.");

    private static final Logger LOG = LoggerFactory.getLogger(LostRecordDetector.class);
    private static final long UNKNOWN = -1;

    /**
     * A poll with this timeout returns before a consumer whose offset was removed gets its first records, which takes
     * three requests.
     */
    private static final int SHORT_POLL_MS = 2;

    /**
     * This many short polls take about a minute, which is longer than a consumer group waits for a member that has
     * crashed.
     */
    private static final int MAX_SHORT_POLLS = 30_000;

    private static final int MAX_GAPS_KEPT = 3;

    private enum Phase {
        BEFORE_FIRST_BATCH,
        READING
    }

    private static final class PartitionState {
        Phase phase = Phase.BEFORE_FIRST_BATCH;
        /** The offset after the last delivered record. Before the first one, it is the committed offset, if known. */
        long next = UNKNOWN;
        /**
         * The consumer's position at the last empty poll since the last record. Only transaction markers and aborted
         * records lie between {@code next} and this offset.
         */
        long consumerPosition = UNKNOWN;
        /** The oldest offset that Kafka still has in the partition is at least this offset. Known while reading. */
        long beginning = UNKNOWN;

        void onPosition(long offset) {
            boolean wasRewound = offset < next;
            if (wasRewound) {
                consumerPosition = UNKNOWN;
            }
            next = offset;
        }

        void onEmptyPoll(long lead) {
            consumerPosition = Math.max(consumerPosition, beginning + lead);
        }

        void onBatch(OffsetSpan span, long estimatedBeginning) {
            phase = Phase.READING;
            beginning = estimatedBeginning;
            next = span.last() + 1;
            consumerPosition = UNKNOWN;
        }
    }

    private final SinkTaskContext context;

    /**
     * Returns a partition's lead, which is the distance from its oldest offset to the consumer's position. The result
     * is empty if the consumer doesn't expose it.
     */
    private final Function<TopicPartition, OptionalLong> leadOf;

    private final Map<TopicPartition, PartitionState> states = new HashMap<>();

    /** The largest losses of each partition, which outlast its assignment. */
    private final Map<TopicPartition, List<CommitMetadata.Gap>> gaps = new HashMap<>();

    private final LongAdder count = new LongAdder();

    /** How many short polls the task has asked for since it started or last got partitions. */
    private int shortPolls;

    LostRecordDetector(SinkTaskContext context, Function<TopicPartition, OptionalLong> leadOf, TaskMetrics metrics) {
        this.context = context;
        this.leadOf = leadOf;
        metrics.register(METRIC, count::sum);
    }

    /**
     * Connect shows a partition's committed offset only to a {@code preCommit} that comes before the partition's first
     * record. So the poll that assigns the partition has to return before that record arrives. A shorter poll delays no
     * record.
     */
    void keepPollsShortWhileUnassigned() {
        if (states.isEmpty() && shortPolls < MAX_SHORT_POLLS) {
            shortPolls++;
            context.timeout(SHORT_POLL_MS);
        }
    }

    void open(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> states.put(partition, new PartitionState()));
        shortPolls = 0;
        // The commit shows committing() the offsets at which the partitions start.
        context.requestCommit();
    }

    void close(Collection<TopicPartition> partitions) {
        partitions.forEach(states::remove);
    }

    /**
     * Adopts Connect's positions. They also advance past records that a transform has dropped, and they go back at a
     * rewind.
     */
    void committing(Map<TopicPartition, OffsetAndMetadata> delivered) {
        delivered.forEach((partition, next) -> continuesAt(partition, next.offset()));
    }

    /** Adopts the offset at which the consumer continues. */
    void continuesAt(TopicPartition partition, long offset) {
        PartitionState state = states.get(partition);
        if (state != null) {
            state.onPosition(offset);
        }
    }

    /**
     * Stores the consumer's position after an empty poll. The offsets between the last delivered record and that
     * position contained no records.
     */
    void idle() {
        states.forEach((partition, state) -> {
            if (state.phase == Phase.READING) {
                leadOf.apply(partition).ifPresent(state::onEmptyPoll);
            }
        });
    }

    /** This method must be called with each batch that Connect delivers. */
    void check(Map<TopicPartition, OffsetSpan> batch) {
        batch.forEach((partition, span) -> {
            PartitionState state = states.get(partition);
            if (state != null) {
                check(partition, span, state);
            }
        });
    }

    private void check(TopicPartition partition, OffsetSpan span, PartitionState state) {
        // The first batch is also examined without a gap, because idle() needs the beginning.
        if (state.phase == Phase.READING && span.first() == state.next) {
            state.onBatch(span, state.beginning);
            return;
        }
        long beginning = estimateBeginning(partition, span);
        long expected = Math.max(state.next, state.consumerPosition);
        boolean startIsUnknown = state.next <= 0;
        if (startIsUnknown) {
            logUnknownStart(partition, span, beginning);
        } else if (beginning > expected && span.first() > expected) {
            report(partition, new CommitMetadata.Gap(expected, span.first()));
        }
        state.onBatch(span, beginning);
    }

    /**
     * Logs that the task cannot tell whether records were lost. A committed offset of 0 is treated like a missing
     * offset, because an operator sets 0 to replay from the beginning.
     */
    private static void logUnknownStart(TopicPartition partition, OffsetSpan span, long beginning) {
        if (beginning > 0 && span.first() <= beginning) {
            LOG.info(
                    "topic {}, partition {}: the task starts at offset {}, the oldest that Kafka has, and can't tell whether"
                            + " the sink had read the earlier ones. That is expected for a new sink and for a replay from the"
                            + " beginning. After a long outage, compare the target with its source.",
                    partition.topic(),
                    partition.partition(),
                    span.first());
        }
    }

    /**
     * Estimates the oldest offset of the partition. The estimate is never too high, because the consumer's position is
     * after the last record of the batch, or further on. Without a lead the estimate is 0.
     */
    private long estimateBeginning(TopicPartition partition, OffsetSpan span) {
        return Math.max(0, span.last() + 1 - leadOf.apply(partition).orElse(Long.MAX_VALUE));
    }

    private void report(TopicPartition partition, CommitMetadata.Gap gap) {
        gaps.put(
                partition,
                Stream.concat(gaps(partition).stream(), Stream.of(gap))
                        .sorted(Comparator.comparingLong(CommitMetadata.Gap::size)
                                .reversed())
                        .limit(MAX_GAPS_KEPT)
                        .toList());
        if (gap.size() == 1) {
            LOG.info(
                    "topic {}, partition {}: Kafka removed offset {} before the task read it. If the topic is written in"
                            + " transactions, that was a marker; otherwise a record is lost, unless the sink's offset"
                            + " is from another Kafka cluster.",
                    partition.topic(),
                    partition.partition(),
                    gap.from());
            return;
        }
        count.add(gap.size());
        LOG.error(
                "topic {}, partition {}: Kafka removed offsets {} to {} before the task read them, or the sink's"
                        + " offset is from another Kafka cluster or was rewound. Look for missing events in the"
                        + " target. If there are any, publish them again from their source, and raise the topic's"
                        + " retention.",
                partition.topic(),
                partition.partition(),
                gap.from(),
                gap.until() - 1);
    }

    /** Returns the largest gaps since the task started. */
    List<CommitMetadata.Gap> gaps(TopicPartition partition) {
        return gaps.getOrDefault(partition, List.of());
    }

    /**
     * Returns the offset below which the consumer is known to have read everything; negative if nothing is known beyond
     * the delivered records.
     */
    long consumerPosition(TopicPartition partition) {
        return states.containsKey(partition) ? states.get(partition).consumerPosition : UNKNOWN;
    }
}
