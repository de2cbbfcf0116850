package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.SinkOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The offset ranges that a replay makes a sink read. Offsets only move back, so no unread record is skipped.
 *
 * @param moved a range for each partition whose offset moves, from the new offset to the present one
 * @param toTheEnd a range for each partition, from where the sink will continue to the end of the partition
 */
public record ReplayRanges(List<OffsetRange> moved, List<OffsetRange> toTheEnd) {

    /**
     * Finds the offsets to move.
     *
     * @param all the offsets that the sink's topics have
     * @param wanted the part of those offsets that the operator wants to be read
     */
    public static ReplayRanges of(SinkOffsets offsets, List<OffsetRange> all, List<OffsetRange> wanted) {
        Map<TopicPartition, Long> newOffsets =
                wanted.stream().collect(Collectors.toMap(OffsetRange::partition, OffsetRange::from));
        List<OffsetRange> moved = new ArrayList<>();
        List<OffsetRange> toTheEnd = new ArrayList<>();
        for (OffsetRange range : all) {
            long start = offsets.start(range);
            OffsetRange back = range.notBefore(newOffsets.getOrDefault(range.partition(), range.until()))
                    .before(offsets.skipsRecords(range) ? range.until() : start);
            if (back.size() > 0) {
                moved.add(back);
            }
            toTheEnd.add(range.notBefore(back.size() > 0 ? back.from() : start));
        }
        return new ReplayRanges(moved, toTheEnd);
    }
}
