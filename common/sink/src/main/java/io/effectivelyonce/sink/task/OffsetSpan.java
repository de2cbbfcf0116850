package io.effectivelyonce.sink.task;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** The first and the last offset that a batch has of one partition. */
record OffsetSpan(long first, long last) {
    static Map<TopicPartition, OffsetSpan> of(Collection<SinkRecord> batch) {
        Map<TopicPartition, OffsetSpan> spans = new HashMap<>();
        SinkRecord first = null;
        SinkRecord last = null;
        // The records of a partition are adjacent in a batch, so the map is updated once for each partition.
        for (SinkRecord record : batch) {
            if (first != null && !inOnePartition(first, record)) {
                add(spans, first, last);
                first = null;
            }
            first = first == null ? record : first;
            last = record;
        }
        if (first != null) {
            add(spans, first, last);
        }
        return spans;
    }

    private static boolean inOnePartition(SinkRecord one, SinkRecord other) {
        return Objects.equals(one.originalKafkaPartition(), other.originalKafkaPartition())
                && Objects.equals(one.originalTopic(), other.originalTopic());
    }

    private static void add(Map<TopicPartition, OffsetSpan> spans, SinkRecord first, SinkRecord last) {
        spans.merge(
                new TopicPartition(first.originalTopic(), first.originalKafkaPartition()),
                new OffsetSpan(first.originalKafkaOffset(), last.originalKafkaOffset()),
                (earlier, later) -> new OffsetSpan(earlier.first, later.last));
    }
}
