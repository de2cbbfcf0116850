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
 * Notices records that Kafka has removed before the task got them. The consumer goes on at the partition's new beginning, and Connect
 * doesn't tell the task.
 *
 * <p>Compaction, transactions and transforms leave gaps too. So a gap is a loss only if the partition now begins after its start. Where the
 * task doesn't know how far the sink had read, it says so and counts nothing. Used only by the task thread.
 */
public final class LostRecordDetector {
    public static final Metric METRIC = Metric.of(
            "lost-records-total",
            "Offsets since the task started that Kafka had removed before the task read them. A gap of one offset isn't"
                    + " counted, because the marker that ends a transaction leaves one.");

    private static final Logger LOG = LoggerFactory.getLogger(LostRecordDetector.class);
    private static final long UNKNOWN = -1;

    /** Shorter than the three requests after which a consumer whose offset was removed gets its first records. */
    private static final int SHORT_POLL_MS = 2;

    /** About a minute of short polls, which is longer than a group waits for a member that has crashed. */
    private static final int MAX_SHORT_POLLS = 30_000;

    private static final int MOST_NOTED = 3;

    private static final class Position {
        /** The offset after the last delivered record. */
        long next = UNKNOWN;
        /** The consumer has passed everything below this offset, markers and aborted records too. */
        long passed = UNKNOWN;
        /** The partition begins here or later. */
        long beginning = UNKNOWN;
    }

    private final SinkTaskContext context;
    private final Function<TopicPartition, OptionalLong> lead;
    private final Map<TopicPartition, Position> positions = new HashMap<>();
    private final Map<TopicPartition, List<TaskNote.Gap>> gaps = new HashMap<>();
    private final LongAdder count = new LongAdder();
    private int shortPolls;

    LostRecordDetector(SinkTaskContext context, Function<TopicPartition, OptionalLong> lead, TaskMetrics metrics) {
        this.context = context;
        this.lead = lead;
        metrics.show(METRIC, count::sum);
    }

    /**
     * Connect shows a partition's committed offset only to a {@code preCommit} that comes before the partition's first record. So the poll
     * that assigns the partition has to return before that record arrives. A shorter poll delays no record.
     */
    void keepPollsShortWhileUnassigned() {
        if (positions.isEmpty() && shortPolls < MAX_SHORT_POLLS) {
            shortPolls++;
            context.timeout(SHORT_POLL_MS);
        }
    }

    void open(Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> positions.put(partition, new Position()));
        shortPolls = 0;
        context.requestCommit();
    }

    void close(Collection<TopicPartition> partitions) {
        partitions.forEach(positions::remove);
    }

    /** Takes Connect's positions, which also pass what a transform has dropped, and go back at a rewind. */
    void committing(Map<TopicPartition, OffsetAndMetadata> delivered) {
        delivered.forEach((partition, next) -> {
            Position position = positions.get(partition);
            if (position != null) {
                position.passed = next.offset() < position.next ? UNKNOWN : position.passed;
                position.next = next.offset();
            }
        });
    }

    /** To be called with each batch that Connect delivers. */
    void check(Map<TopicPartition, OffsetSpan> batch) {
        batch.forEach((partition, span) -> {
            Position position = positions.get(partition);
            if (position != null) {
                check(partition, span, position);
            }
        });
    }

    private void check(TopicPartition partition, OffsetSpan span, Position position) {
        if (span.first() != position.next || position.beginning == UNKNOWN) {
            position.beginning = beginning(partition, span);
            long expected = Math.max(position.next, position.passed);
            if (position.next <= 0) {
                noteUnknownStart(partition, span, position);
            } else if (position.beginning > expected && span.first() > expected) {
                report(partition, new TaskNote.Gap(expected, span.first()));
            }
        }
        position.next = span.last() + 1;
        position.passed = UNKNOWN;
    }

    /** The offset 0 says no more than a missing one, because it is how an operator asks for a replay from the beginning. */
    private static void noteUnknownStart(TopicPartition partition, OffsetSpan span, Position position) {
        if (position.beginning > 0 && span.first() <= position.beginning) {
            LOG.info(
                    "topic {}, partition {}: the task starts at offset {}, the oldest that Kafka has, and can't tell whether"
                            + " the sink had read the earlier ones. That is expected for a new sink and for a replay from the"
                            + " beginning. After a long outage, compare the target with its source.",
                    partition.topic(),
                    partition.partition(),
                    span.first());
        }
    }

    /** Never too high, because the consumer stands after the batch's last record or further on. */
    private long beginning(TopicPartition partition, OffsetSpan span) {
        return Math.max(0, span.last() + 1 - lead.apply(partition).orElse(Long.MAX_VALUE));
    }

    /** To be called when a poll has brought nothing: what the consumer has passed since the last record held none. */
    void idle() {
        positions.forEach((partition, position) -> {
            if (position.beginning != UNKNOWN) {
                lead.apply(partition)
                        .ifPresent(
                                offsets -> position.passed = Math.max(position.passed, position.beginning + offsets));
            }
        });
    }

    private void report(TopicPartition partition, TaskNote.Gap gap) {
        gaps.put(
                partition,
                Stream.concat(gaps(partition).stream(), Stream.of(gap))
                        .sorted(Comparator.comparingLong(TaskNote.Gap::size).reversed())
                        .limit(MOST_NOTED)
                        .toList());
        if (gap.size() == 1) {
            LOG.info(
                    "topic {}, partition {}: Kafka removed offset {} before the task read it. If the topic is written in"
                            + " transactions, that was a marker; otherwise a record is lost.",
                    partition.topic(),
                    partition.partition(),
                    gap.from());
            return;
        }
        count.add(gap.size());
        LOG.error(
                "topic {}, partition {}: Kafka removed offsets {} to {} before the task read them, so their records have"
                        + " had no effect, unless the sink's offset was set back to before them. Publish them again from"
                        + " their source, and raise the topic's retention.",
                partition.topic(),
                partition.partition(),
                gap.from(),
                gap.until() - 1);
    }

    /** The largest gaps since the task started. */
    List<TaskNote.Gap> gaps(TopicPartition partition) {
        return gaps.getOrDefault(partition, List.of());
    }

    /** The offset below which the consumer is known to have passed everything; negative if only its records tell. */
    long passed(TopicPartition partition) {
        return positions.containsKey(partition) ? positions.get(partition).passed : UNKNOWN;
    }
}
