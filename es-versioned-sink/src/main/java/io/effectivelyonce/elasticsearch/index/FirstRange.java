package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/**
 * The first offsets that a task has read from a partition, without a gap, as an index stores them.
 *
 * @param newest the highest timestamp of the records in the range
 * @param recreated whether a task has begun with a newer record in the range
 */
public record FirstRange(long from, long to, long newest, boolean recreated) {
    static Optional<FirstRange> parse(Object json) {
        return json instanceof Map<?, ?> range
                        && range.get("from") instanceof Number first
                        && range.get("to") instanceof Number last
                        && range.get("newest") instanceof Number time
                ? Optional.of(new FirstRange(
                        first.longValue(),
                        last.longValue(),
                        time.longValue(),
                        Boolean.TRUE.equals(range.get("recreated"))))
                : Optional.empty();
    }

    Map<String, Object> json() {
        return Map.of(
                "from",
                BigInteger.valueOf(from),
                "to",
                BigInteger.valueOf(to),
                "newest",
                BigInteger.valueOf(newest),
                "recreated",
                recreated);
    }

    /** Returns the range after it was compared with a record of its partition. */
    FirstRange comparedWith(long offset, long timestamp) {
        return offset >= from && asCheckpoint().isContradictedBy(offset, timestamp)
                ? new FirstRange(from, to, newest, true)
                : this;
    }

    public OffsetCheckpoint asCheckpoint() {
        return OffsetCheckpoint.ofRange(from, to, newest);
    }
}
