package io.effectivelyonce.source;

import java.util.function.Consumer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * A record that reports the topic that each transform assigns to it. Connect itself reports the topic to a task only
 * once Kafka has acknowledged the record.
 */
class TrackedRecord extends SourceRecord {
    private final Consumer<String> onTopic;

    TrackedRecord(SourceRecord record, Consumer<String> onTopic) {
        super(
                record.sourcePartition(),
                record.sourceOffset(),
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp(),
                record.headers());
        this.onTopic = onTopic;
    }

    @Override
    public SourceRecord newRecord(
            String topic,
            Integer partition,
            Schema keySchema,
            Object key,
            Schema valueSchema,
            Object value,
            Long timestamp,
            Iterable<Header> headers) {
        onTopic.accept(topic);
        return new TrackedRecord(
                super.newRecord(topic, partition, keySchema, key, valueSchema, value, timestamp, headers), onTopic);
    }
}
