package io.effectivelyonce.cli.groups;

import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The plan to copy offsets between a sink and a group, in all partitions of the sink's topics. It never lowers an
 * offset, so it can be repeated at any time. The destination is whichever of the two receives the offsets.
 */
final class OffsetCopy {
    enum Direction {
        FROM_GROUP,
        TO_GROUP
    }

    private final Sink sink;
    private final ConsumerGroup group;
    private final Direction direction;
    private final SinkOffsets ofSink;
    private final Map<TopicPartition, Long> ofGroup;
    private final Map<TopicPartition, Long> copiedFrom;
    private final Map<TopicPartition, Long> copiedTo;
    private final List<OffsetRange> partitions;
    /** These ends include open transactions, into which the group may have read although the sink wouldn't. */
    private final Map<TopicPartition, Long> ends;

    OffsetCopy(Sink sink, ConsumerGroup group, Direction direction) {
        this.sink = sink;
        this.group = group;
        this.direction = direction;
        this.ofSink = sink.offsets();
        this.ofGroup = group.offsets();
        this.copiedFrom = direction == Direction.FROM_GROUP ? ofGroup : ofSink.committed();
        this.copiedTo = direction == Direction.FROM_GROUP ? ofSink.committed() : ofGroup;
        this.partitions = sink.ranges();
        this.ends = OffsetRange.ends(sink.cluster()
                .reader(sink.consumerSettings().with("isolation.level", "read_uncommitted"))
                .ranges(sink.topics()));
        if (partitions.isEmpty()) {
            throw CommandException.refused("Kafka shows no topic of " + sink.name()
                    + "; correct its topics or topics.regex, or grant Read on the topics to this command's principal");
        }
    }

    /**
     * Returns the offsets that the destination gets. An empty partition gets one too, so that no reset can skip
     * records.
     */
    List<RecordPosition> changes() {
        return partitions.stream()
                .filter(range -> newOffset(range) > copiedTo.getOrDefault(range.partition(), -1L))
                .map(range -> new RecordPosition(range.partition(), newOffset(range)))
                .toList();
    }

    /** Returns the offsets that the destination has yet to read after the copy. */
    List<OffsetRange> unread() {
        return partitions.stream()
                .map(range -> range.notBefore(newOffset(range)))
                .toList();
    }

    /** Returns the offsets that the group has yet to read before the copy. */
    List<OffsetRange> unreadByGroup() {
        return partitions.stream()
                .map(range -> range.notBefore(ofGroup.getOrDefault(range.partition(), 0L)))
                .toList();
    }

    /** Returns the offsets from the group's to the sink's, where both have one and the sink is ahead. */
    List<OffsetRange> committedOnlyBySink() {
        return unreadByGroup().stream()
                .filter(range -> ofGroup.containsKey(range.partition()))
                .map(range -> range.before(ofSink.committed().getOrDefault(range.partition(), 0L)))
                .filter(range -> range.size() > 0)
                .toList();
    }

    /**
     * Returns the partitions that have records, but no offset to copy. An offset of the destination is no substitute,
     * because it may date from an earlier switch.
     */
    List<TopicPartition> withoutOffset() {
        List<OffsetRange> unknown = partitions.stream()
                .filter(range -> offsetToCopy(range).isEmpty())
                .toList();
        return sink.reader().firstOfEach(unknown).stream()
                .map(record -> RecordPosition.of(record).partition())
                .toList();
    }

    /** Returns whether the group has no offset in any of the sink's topics, as after a mistake in its name. */
    boolean isUnknownGroup() {
        return partitions.stream().map(OffsetRange::partition).noneMatch(ofGroup::containsKey);
    }

    /**
     * A group gets no offset below the partition's first one, because a consumer with Kafka's default reset would skip
     * all records then. A sink keeps such an offset, by which it reports the removed records.
     */
    private long newOffset(OffsetRange range) {
        // -1 stands for no offset.
        long highest = Math.max(offsetToCopy(range).orElse(-1L), copiedTo.getOrDefault(range.partition(), -1L));
        if (highest < 0) {
            return ofSink.start(range);
        }
        return direction == Direction.TO_GROUP ? Math.max(highest, range.from()) : highest;
    }

    /** An offset beyond the end doesn't count, because a consumer that got it could read the whole partition again. */
    private Optional<Long> offsetToCopy(OffsetRange range) {
        return Optional.ofNullable(copiedFrom.get(range.partition()))
                .filter(offset -> offset <= ends.get(range.partition()));
    }

    void print(Report report) {
        List<ReportRow> rows = partitions.stream()
                .map(range -> new ReportRow()
                        .cell("partition", range.partition())
                        .cell("group", ofGroup.get(range.partition()))
                        .cell("sink", ofSink.committed().get(range.partition()))
                        .cell("new", newOffset(range))
                        .cell("end", ends.get(range.partition())))
                .toList();
        report.table("offsets", rows);
        List<String> topics = sink.topics();
        List<String> groupsTopics = ofGroup.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
        List<String> others =
                groupsTopics.stream().filter(topic -> !topics.contains(topic)).toList();
        if (isUnknownGroup()) {
            report.message("The " + group + " has no offsets in these topics. Unless it is new or they have expired,"
                    + " its name is wrong.");
        } else if (!others.isEmpty()) {
            report.message(
                    "The " + group + " also has offsets in " + others + ", which " + sink.name() + " doesn't read.");
        }
        if (sink.mayHaveHiddenTopics()) {
            report.message(
                    "Check that no topic is missing above, because Kafka hides those that you may not describe.");
        }
    }
}
