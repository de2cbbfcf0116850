package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.header.HeaderWriter;
import io.effectivelyonce.outbox.row.InvalidRowException;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.Headers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends invalid rows to a separate topic, in the same transaction as the events around them. Key and value have the
 * types that the event would have had, so that the connector's converters can write them. A row that is too large for
 * the topic stops the connector.
 */
record QuarantineHandler(String topic, InvalidRowReader rows, ProducerLimits limits) implements InvalidRowHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(QuarantineHandler.class);

    @Override
    public <R extends ConnectRecord<R>> R handle(R record, InvalidRowException error) {
        SchemaAndValue key = rows.key(record);
        SchemaAndValue value = rows.value(record, limits);
        if (!limits.allows(key.value()) || !limits.allows(value.value())) {
            // The row may already be deleted, and a logical message is in no table, so leaving out a part could lose
            // it.
            throw error;
        }
        LOGGER.error("Sent to {}: {}", topic, error.getMessage());
        Headers headers = record.headers().duplicate();
        HeaderWriter.set(headers, "outbox.fault.reason", error.getMessage(), Schema.STRING_SCHEMA);
        HeaderWriter.set(headers, "outbox.fault.table", error.table(), Schema.STRING_SCHEMA);
        HeaderWriter.set(headers, "outbox.fault.event.id", error.eventId(), Schema.STRING_SCHEMA);
        HeaderWriter.set(headers, "outbox.fault.column", error.column(), Schema.STRING_SCHEMA);
        return record.newRecord(
                topic, null, key.schema(), key.value(), value.schema(), value.value(), record.timestamp(), headers);
    }
}
