package io.effectivelyonce.outbox;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.outbox.header.HeaderWriter;
import io.effectivelyonce.outbox.row.BinaryIds;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.ValueSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
 * Sends invalid rows to a separate topic, in the same transaction as the events around them. The key and the value have
 * the types that the event would have had, so that the connector's converters can write them. Headers carry the other
 * columns from which the event can be rebuilt.
 *
 * <p>A record that is too large for the topic fails the task. A large record therefore first shortens the reason, which
 * is also logged, to make room for the columns. Columns that still don't fit are omitted only if the user has limited
 * the event size.
 */
record QuarantineHandler(String topic, InvalidRowReader rows, BinaryIds binaryKeys, ProducerLimits limits)
        implements InvalidRowHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(QuarantineHandler.class);

    private static final String COLUMN = "outbox.row.";
    private static final String OMITTED = "outbox.fault.omitted.columns";

    private static final String REASON = "outbox.fault.reason";
    private static final String FALLBACK_REASON = "See the log";

    /** Kafka needs no more for the lengths of a header's name and value. */
    private static final int HEADER_OVERHEAD = 6;

    @Override
    public <R extends ConnectRecord<R>> R handle(R record, InvalidRowException error) {
        SchemaAndValue key = rows.key(record);
        SchemaAndValue value = rows.value(record, limits);
        if (!limits.allows(key.value()) || !limits.allows(value.value())) {
            // The row may already be deleted, and a logical message is in no table, so leaving out a part could lose
            // it.
            throw error;
        }
        Headers headers = record.headers().duplicate();
        HeaderWriter.set(headers, REASON, error.getMessage(), Schema.STRING_SCHEMA);
        HeaderWriter.set(headers, "outbox.fault.table", error.table(), Schema.STRING_SCHEMA);
        HeaderWriter.set(headers, "outbox.fault.event.id", error.eventId(), Schema.STRING_SCHEMA);
        HeaderWriter.set(headers, "outbox.fault.column", error.column(), Schema.STRING_SCHEMA);
        long size = ValueSize.of(key.value()) + ValueSize.of(value.value());
        for (Header header : headers) {
            size += sizeOf(header.key(), header.value());
        }
        // The bytes that may still be added. If this becomes negative, the reason is shortened by that much.
        long room = limits.roomBeside(size);
        long reasonSize = ValueSize.of(error.getMessage());
        long savedByShortestReason = reasonSize - FALLBACK_REASON.length();

        OutboxColumns names = rows.names().standard();
        // A binary key becomes text as in an event, but only if that text fits.
        SchemaAndValue eventKey = binaryKeys.inChosenForm(key);
        long keyTextSize = eventKey.equals(key) ? 0 : ValueSize.of(eventKey.value());
        if (keyTextSize <= room + savedByShortestReason) {
            key = eventKey;
            room -= keyTextSize;
        }
        Map<String, String> columns = new LinkedHashMap<>(rows.columns(record));
        if (sizeOf(columns) > room) {
            // The record has the event ID and the key already, so their columns are the first to go.
            columns.remove(names.id(), error.eventId());
            columns.remove(names.key(), key.value() instanceof Number number ? number.toString() : key.value());
        }
        long roomForColumns = room + savedByShortestReason;
        if (limits.isUnlimited() && sizeOf(columns) > roomForColumns) {
            // The user hasn't chosen to lose columns, so the record must grow, or the task must stop.
            roomForColumns = sizeOf(columns);
            room = roomForColumns;
            if (size + roomForColumns > ProducerLimits.LARGE) {
                throw error;
            }
        }
        LOGGER.error("Sent to {}: {}", topic, error.getMessage());
        room -= addColumns(columns, headers, roomForColumns, error);
        if (room < 0) {
            HeaderWriter.set(headers, REASON, shortReason(error, reasonSize + room), Schema.STRING_SCHEMA);
        }
        return record.newRecord(
                topic, null, key.schema(), key.value(), value.schema(), value.value(), record.timestamp(), headers);
    }

    /** Adds the columns that fit into so many bytes, and returns how many bytes it has used. */
    private long addColumns(Map<String, String> columns, Headers headers, long room, InvalidRowException error) {
        long used = 0;
        List<String> omitted = new ArrayList<>();
        for (Map.Entry<String, String> column : columns.entrySet()) {
            long needed = sizeOf(COLUMN + column.getKey(), column.getValue());
            if (used + needed <= room) {
                HeaderWriter.set(headers, COLUMN + column.getKey(), column.getValue(), Schema.OPTIONAL_STRING_SCHEMA);
                used += needed;
            } else {
                omitted.add(column.getKey());
            }
        }
        if (omitted.isEmpty()) {
            return used;
        }
        LOGGER.error(
                "The record of event ID {} in {} lacks the columns {}, which could make it too large."
                        + " Copy them from table {} before the row is deleted. A record can grow to half of {}.",
                PrintableText.of(error.eventId()),
                topic,
                omitted,
                error.table(),
                OutboxOptions.MAX_BYTES);
        String names = String.join(",", omitted);
        if (used + sizeOf(OMITTED, names) <= room) {
            HeaderWriter.set(headers, OMITTED, names, Schema.STRING_SCHEMA);
            used += sizeOf(OMITTED, names);
        }
        return used;
    }

    /** The reason without the table, the event ID and the column, which have headers of their own. */
    private static String shortReason(InvalidRowException error, long room) {
        String reason = "should be " + error.expected() + ", found " + error.found();
        return ValueSize.of(reason) <= room ? reason : FALLBACK_REASON;
    }

    private static long sizeOf(Map<String, String> columns) {
        return columns.entrySet().stream()
                .mapToLong(column -> sizeOf(COLUMN + column.getKey(), column.getValue()))
                .sum();
    }

    private static long sizeOf(String header, Object value) {
        return ValueSize.of(header) + ValueSize.of(value) + HEADER_OVERHEAD;
    }
}
