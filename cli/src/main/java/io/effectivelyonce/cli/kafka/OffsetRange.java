package io.effectivelyonce.cli.kafka;

import org.apache.kafka.common.TopicPartition;

/** The offsets of a partition from one to before another. */
public record OffsetRange(TopicPartition partition, long from, long until) {
    public long size() {
        return Math.max(0, until - from);
    }

    public boolean contains(RecordPosition position) {
        return position.partition().equals(partition) && position.offset() >= from && position.offset() < until;
    }

    public RecordPosition first() {
        return new RecordPosition(partition, from);
    }

    /** As in {@code orders:0:2 to 4}. */
    public String text() {
        return first() + (size() > 1 ? " to " + (until - 1) : "");
    }

    public OffsetRange notBefore(long offset) {
        return new OffsetRange(partition, Math.max(from, offset), until);
    }

    public OffsetRange before(long offset) {
        return new OffsetRange(partition, from, Math.min(until, offset));
    }
}
