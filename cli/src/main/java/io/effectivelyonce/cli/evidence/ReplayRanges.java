package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.SinkOffsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * What a replay makes a sink read. Offsets only move back, so nothing that is unread is passed.
 *
 * @param moved from each new offset to the present one
 * @param toTheEnd all that the sink then reads, also of the partitions that are not moved
 */
public record ReplayRanges(List<OffsetRange> moved, List<OffsetRange> toTheEnd) {

    /**
     * Finds the offsets to move.
     *
     * @param all what the sink's topics have
     * @param wanted the part of them that is to be read
     */
    public static ReplayRanges of(SinkOffsets offsets, List<OffsetRange> all, List<OffsetRange> wanted) {
        Map<TopicPartition, Long> targets =
                wanted.stream().collect(Collectors.toMap(OffsetRange::partition, OffsetRange::from));
        List<OffsetRange> moved = new ArrayList<>();
        List<OffsetRange> toTheEnd = new ArrayList<>();
        for (OffsetRange range : all) {
            long start = offsets.start(range);
            OffsetRange back = range.notBefore(targets.getOrDefault(range.partition(), range.until()))
                    .before(offsets.skipsRecords(range) ? range.until() : start);
            if (back.size() > 0) {
                moved.add(back);
            }
            toTheEnd.add(range.notBefore(back.size() > 0 ? back.from() : start));
        }
        return new ReplayRanges(moved, toTheEnd);
    }
}
