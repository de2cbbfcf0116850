package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The first contiguous range of offsets that a task has read from a partition, as stored in an index.
 *
 * @param newest the highest timestamp of the records in the range
 * @param recreated whether a task has begun with a newer record in the range
 * @param hasMovedKey whether a record of the partition was stale even though it was new
 */
public record FirstRange(long from, long to, long newest, boolean recreated, boolean hasMovedKey) {
    static Optional<FirstRange> parse(Object json) {
        return json instanceof Map<?, ?> range
                        && range.get("from") instanceof Number first
                        && range.get("to") instanceof Number last
                        && range.get("newest") instanceof Number time
                ? Optional.of(new FirstRange(
                        first.longValue(),
                        last.longValue(),
                        time.longValue(),
                        Boolean.TRUE.equals(range.get("recreated")),
                        Boolean.TRUE.equals(range.get("moved"))))
                : Optional.empty();
    }

    Map<String, Object> json() {
        Map<String, Object> json = new HashMap<>(Map.of(
                "from",
                BigInteger.valueOf(from),
                "to",
                BigInteger.valueOf(to),
                "newest",
                BigInteger.valueOf(newest),
                "recreated",
                recreated));
        if (hasMovedKey) {
            json.put("moved", true);
        }
        return json;
    }

    FirstRange withMovedKey() {
        return new FirstRange(from, to, newest, recreated, true);
    }

    /** Returns the range after it was compared with a record of its partition. */
    FirstRange comparedWith(long offset, long timestamp) {
        return offset >= from && asCheckpoint().isContradictedBy(offset, timestamp)
                ? new FirstRange(from, to, newest, true, hasMovedKey)
                : this;
    }

    public OffsetCheckpoint asCheckpoint() {
        return OffsetCheckpoint.ofRange(from, to, newest);
    }
}
