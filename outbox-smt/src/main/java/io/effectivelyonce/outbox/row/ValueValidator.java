package io.effectivelyonce.outbox.row;

import java.math.BigDecimal;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.errors.DataException;

/**
 * Rejects a value that doesn't match its schema, such as a decimal with another scale or a date with a time of day. A
 * converter that writes schemas would reject it later, when the policy for invalid rows no longer applies. A converter
 * without schemas would write it and so hide the problem.
 */
public final class ValueValidator {
    private ValueValidator() {}

    /** Returns the value if it matches its schema. */
    public static SchemaAndValue required(OutboxRow row, String column, SchemaAndValue part) {
        try {
            ConnectSchema.validateValue(part.schema(), part.value());
            requireLogical(part.schema(), part.value());
            return part;
        } catch (DataException e) {
            throw row.invalid(
                    column,
                    "a value that matches its schema, " + TypeDescription.type(part.schema()),
                    "one that doesn't");
        }
    }

    /** Checks the rules of Connect's own logical types, which go beyond the class of the value. */
    private static void requireLogical(Schema schema, Object value) {
        if (value instanceof BigDecimal decimal) {
            Decimal.fromLogical(schema, decimal);
        } else if (value instanceof java.util.Date date && Date.LOGICAL_NAME.equals(schema.name())) {
            Date.fromLogical(schema, date);
        } else if (value instanceof java.util.Date time && Time.LOGICAL_NAME.equals(schema.name())) {
            Time.fromLogical(schema, time);
        }
    }
}
