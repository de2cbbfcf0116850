package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.header.EventHeaders;
import io.effectivelyonce.outbox.partition.EventPartitioner;
import io.effectivelyonce.outbox.row.BinaryIds;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.ValueValidator;
import java.nio.ByteBuffer;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.Headers;

/**
 * Builds the event from an outbox row, or throws an {@link io.effectivelyonce.outbox.row.InvalidRowException}. Doesn't
 * change the record.
 *
 * @param binaryKeys determines how a binary key is represented
 * @param payload reads the payload of a row
 * @param route determines the topic
 * @param time determines the timestamp
 * @param headers builds the headers
 * @param envelope wraps the payload together with other columns, or null if the payload itself is the value
 * @param partition determines the partition
 * @param tombstones whether an empty payload becomes a tombstone
 * @param limits checks for events that the producer may reject or block on
 */
record EventBuilder(
        BinaryIds binaryKeys,
        PayloadConverter payload,
        TopicRouter route,
        EventTimestamp time,
        EventHeaders headers,
        EnvelopeBuilder envelope,
        EventPartitioner partition,
        boolean tombstones,
        ProducerLimits limits) {
    <R extends ConnectRecord<R>> R event(R record, OutboxRow row) {
        String routeValue = route.valueOf(row);
        SchemaAndValue key = binaryKeys.of(
                row, row.names().key(), ValueValidator.required(row, row.names().key(), row.key()));
        SchemaAndValue value = value(row, routeValue);
        Long timestamp = time.of(row);
        Headers eventHeaders = headers.of(row, timestamp, record.headers());
        R event = record.newRecord(
                route.topic(row, routeValue),
                partition.of(row),
                key.schema(),
                key.value(),
                value.schema(),
                value.value(),
                timestamp,
                eventHeaders);
        return limits.checked(row, event);
    }

    private SchemaAndValue value(OutboxRow row, String routeValue) {
        SchemaAndValue content = payload.of(row);
        SchemaAndValue value = envelope == null ? content : envelope.of(row, content, routeValue);
        return tombstones && isEmpty(content.value()) ? SchemaAndValue.NULL : value;
    }

    private static boolean isEmpty(Object payload) {
        if (payload instanceof String text) {
            return text.trim().isEmpty();
        }
        if (payload instanceof byte[] bytes) {
            return bytes.length == 0;
        }
        if (payload instanceof ByteBuffer bytes) {
            return !bytes.hasRemaining();
        }
        return payload == null;
    }
}
