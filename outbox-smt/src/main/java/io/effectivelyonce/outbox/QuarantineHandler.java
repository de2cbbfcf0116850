package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.header.HeaderWriter;
import io.effectivelyonce.outbox.row.BinaryIds;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.ValueSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.header.Headers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends invalid rows to a separate topic, in the same transaction as the events around them. Key and value have the
 * types that the event would have had, so that the connector's converters can write them. Headers have the other
 * columns from which the event can be rebuilt. A row that is too large for the topic stops the connector.
 */
record QuarantineHandler(String topic, InvalidRowReader rows, BinaryIds binaryKeys, ProducerLimits limits)
        implements InvalidRowHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(QuarantineHandler.class);

    private static final String COLUMN = "outbox.row.";
    private static final String OMITTED = "outbox.fault.omitted.columns";

    /** The most that Kafka needs for the lengths of a header's name and value. */
    private static final int HEADER_OVERHEAD = 10;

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
        SchemaAndValue eventKey = binaryKeys.of(rows.names().standard().key(), key);
        // The text of a binary key is twice as long, which must not stop the source.
        if (limits.roomBeside(ValueSize.of(eventKey.value())) >= 0) {
            key = eventKey;
        }
        addColumns(rows.columns(record), headers, ValueSize.of(key.value()) + ValueSize.of(value.value()), error);
        return record.newRecord(
                topic, null, key.schema(), key.value(), value.schema(), value.value(), record.timestamp(), headers);
    }

    /** Adds the columns for which the record has room, because a record that is too large would stop the source. */
    private void addColumns(Map<String, String> columns, Headers headers, long keyAndValue, InvalidRowException error) {
        long size = keyAndValue;
        for (Header header : headers) {
            size += sizeOf(header.key(), header.value());
        }
        long room = limits.roomBeside(size);
        List<String> omitted = new ArrayList<>();
        for (Map.Entry<String, String> column : columns.entrySet()) {
            long needed = sizeOf(COLUMN + column.getKey(), column.getValue());
            if (needed <= room) {
                HeaderWriter.set(headers, COLUMN + column.getKey(), column.getValue(), Schema.OPTIONAL_STRING_SCHEMA);
                room -= needed;
            } else {
                omitted.add(column.getKey());
            }
        }
        if (omitted.isEmpty()) {
            return;
        }
        LOGGER.error(
                "The record of event id {} in {} lacks the columns {}, which would make it too large. Copy them from"
                        + " table {} before the row is deleted.",
                error.eventId(),
                topic,
                omitted,
                error.table());
        String names = String.join(",", omitted);
        if (sizeOf(OMITTED, names) <= room) {
            HeaderWriter.set(headers, OMITTED, names, Schema.STRING_SCHEMA);
        }
    }

    private static long sizeOf(String header, Object value) {
        return ValueSize.of(header) + ValueSize.of(value) + HEADER_OVERHEAD;
    }
}
