package io.effectivelyonce.elasticsearch.index;

import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;

/**
 * A range of offsets that a task has read from a partition. A record never changes, so a newer one in this range is from a recreated topic.
 *
 * @param newest the highest timestamp of the records in the range
 * @param recreated whether such a record has been seen
 */
public record OffsetMark(long from, long to, long newest, boolean recreated) {
    static Optional<OffsetMark> parse(Object json) {
        return json instanceof Map<?, ?> mark
                        && mark.get("from") instanceof Number first
                        && mark.get("to") instanceof Number last
                        && mark.get("newest") instanceof Number time
                ? Optional.of(new OffsetMark(
                        first.longValue(),
                        last.longValue(),
                        time.longValue(),
                        Boolean.TRUE.equals(mark.get("recreated"))))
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

    /** The mark after it was compared with a record of its partition. */
    public OffsetMark comparedWith(long offset, long timestamp) {
        return offset >= from && offset <= to && timestamp > newest ? new OffsetMark(from, to, newest, true) : this;
    }
}
