package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.message.LogicalMessageOutbox;
import io.effectivelyonce.outbox.row.CapturedTable;
import io.effectivelyonce.outbox.row.ChangeEvent;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.ValueValidator;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.SchemaAndValue;

/** Reads the key and value of an invalid row, as far as possible. */
record InvalidRowReader(OutboxColumns.Names names, LogicalMessageOutbox messages, PayloadConverter payload) {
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

    /** A payload stays text if its expansion is too large. */
    private SchemaAndValue payloadWithin(ProducerLimits limits, OutboxRow row) {
        SchemaAndValue stored = ValueValidator.required(row, row.names().payload(), row.payload());
        try {
            SchemaAndValue expanded = payload.of(row);
            return limits.allows(expanded.value()) ? expanded : stored;
        } catch (InvalidRowException tooLarge) {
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
