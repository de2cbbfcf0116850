package io.effectivelyonce.jdbc.simulation;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** A partition of the topic, and what the consumer group knows of it. */
final class Partition {
    final TopicPartition name;
    final List<Event> events = new ArrayList<>();

    /** By offset; null for a gap. */
    final List<SinkRecord> records = new ArrayList<>();

    /** Where the consumer began. */
    int begin;

    /** The offset after the last record. */
    int end;

    int committed;

    /** The number of the task that is to have it. */
    int task;

    /** The worker that has it, as far as the group knows; null during a rebalance. */
    Worker holder;

    Partition(int number) {
        this.name = new TopicPartition(Event.TOPIC, number);
    }

    void add(Event event, Setup.Mode mode) {
        boolean gap = event.kind() == Event.Kind.GAP;
        records.add(gap ? null : event.record(events.size(), mode));
        events.add(event);
        end = gap ? end : events.size();
    }
}
