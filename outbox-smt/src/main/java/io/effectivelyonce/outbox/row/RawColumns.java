package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.data.ConnectValues;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * Rejects values that may be lost in a way that a transform can't detect. Connect doesn't expose the converters to a
 * transform, and a change event doesn't distinguish an oid from a bigint. outbox-source has both pieces of information,
 * and checks its rows itself.
 *
 * @param accepted whether the user has confirmed that such values are to be published unchanged
 */
public record RawColumns(boolean accepted) {
    /**
     * Returns the value, unless it is bytes that the converter may lose.
     *
     * @param converter the connector's option for the converter of this part of the event
     */
    public SchemaAndValue checked(OutboxRow row, String column, SchemaAndValue value, String converter) {
        if (ConnectValues.isBytes(value.value()) && refuses(row)) {
            throw InvalidRowException.ofConnector(
                    row.reference(),
                    column,
                    "text",
                    "bytes, which StringConverter would lose",
                    "Choose a " + converter + " for bytes in docs/reference/outbox-rules.md#binary-payloads, and "
                            + Risk.RAW_COLUMNS.howToAccept() + " of the transform");
        }
        return value;
    }

    /** Returns the payload, unless it is bytes or may be the number of a large object. */
    public SchemaAndValue checkedPayload(OutboxRow row, SchemaAndValue payload) {
        String column = row.names().payload();
        if (payload.value() instanceof Long && refuses(row)) {
            throw InvalidRowException.ofConnector(
                    row.reference(),
                    column,
                    "text",
                    "a number, which may be that of a large object",
                    "Remove @Lob from the field, and make the column text or jsonb. If the number itself is the"
                            + " payload, " + Risk.RAW_COLUMNS.howToAccept() + " of the transform");
        }
        return checked(row, column, payload, "value.converter");
    }

    private boolean refuses(OutboxRow row) {
        return !accepted && !row.change().isPolled();
    }
}
