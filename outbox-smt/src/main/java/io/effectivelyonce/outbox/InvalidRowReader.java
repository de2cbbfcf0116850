package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.message.LogicalMessageOutbox;
import io.effectivelyonce.outbox.row.CapturedTable;
import io.effectivelyonce.outbox.row.ChangeEvent;
import io.effectivelyonce.outbox.row.EventIdReader;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.ValueValidator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Values;

/**
 * Reads the key, the value and the other columns of an invalid row, as far as possible.
 *
 * @param additional the columns that events use besides those in {@code names}
 */
record InvalidRowReader(
        OutboxColumns.Names names, List<String> additional, LogicalMessageOutbox messages, PayloadConverter payload) {
    /** The key that the event would have had, as far as it can be read. */
    SchemaAndValue key(ConnectRecord<?> record) {
        try {
            OutboxRow row = row(record);
            return ValueValidator.required(row, row.names().key(), row.key());
        } catch (InvalidRowException alsoInvalid) {
            return SchemaAndValue.NULL;
        }
    }

    /**
     * The value that the event would have had. For a logical message that can't be read it is the whole content,
     * because that is stored in no table.
     */
    SchemaAndValue value(ConnectRecord<?> record, ProducerLimits limits) {
        try {
            return payloadWithin(limits, row(record));
        } catch (InvalidRowException alsoInvalid) {
            return messages.includes(record) ? messages.content(record) : SchemaAndValue.NULL;
        }
    }

    /**
     * The text of each column that the event would have used, except for the payload; null for a null. Other columns of
     * a table may not be meant for Kafka. A logical message contributes all its members, because it is stored nowhere
     * else.
     */
    Map<String, String> columns(ConnectRecord<?> record) {
        OutboxRow row;
        try {
            row = row(record);
        } catch (InvalidRowException alsoInvalid) {
            return Map.of();
        }
        OutboxColumns usual = row.names();
        String key = row.has(usual.key()) ? usual.key() : usual.key().split("\\.", 2)[0];
        List<String> used = new ArrayList<>(List.of(usual.id(), key, usual.type(), usual.route()));
        used.addAll(additional);
        if (messages.includes(record)) {
            row.schema().fields().forEach(field -> used.add(field.name()));
        }
        Map<String, String> texts = new LinkedHashMap<>();
        for (String column : used) {
            if (row.has(column) && !column.equals(usual.payload())) {
                texts.put(column, text(row.stored(column)));
            }
        }
        return texts;
    }

    private static String text(Object value) {
        return value == null ? null : EventIdReader.textOf(value).orElseGet(() -> Values.convertToString(null, value));
    }

    /** A payload stays text if its expansion is too large, or would round a number. */
    private SchemaAndValue payloadWithin(ProducerLimits limits, OutboxRow row) {
        SchemaAndValue stored = ValueValidator.required(row, row.names().payload(), row.payload());
        try {
            SchemaAndValue expanded = payload.of(row);
            return limits.allows(expanded.value()) ? expanded : stored;
        } catch (InvalidRowException notExpandable) {
            return stored;
        }
    }

    private OutboxRow row(ConnectRecord<?> record) {
        if (messages.includes(record)) {
            return messages.row(record);
        }
        String flattened = ChangeEvent.isIn(record) ? null : CapturedTable.ofFlattenedRow(record);
        if (flattened != null) {
            return OutboxRow.ofFlattened(record, flattened, names.in(record.valueSchema()));
        }
        ChangeEvent change = ChangeEvent.of(record);
        return OutboxRow.of(change, names.in(change));
    }
}
