package io.effectivelyonce.sink.json;

import java.util.Date;
import org.apache.kafka.connect.data.Schema;

/**
 * The settings for writing the values of a record as JSON.
 *
 * @param compactMaps whether maps with string keys are written as objects
 * @param numericDates whether dates and times are written as numbers instead of text
 * @param unavailable the placeholder for values that the database did not send
 * @param base64Decimals whether decimals are written as base64 of their digits, as Connect's own converter does,
 *     instead of numbers
 * @param repeatable whether a record must produce the same bytes each time and in every version, as under an
 *     idempotency key: maps are written in the order of their keys, decimals keep their exponent, and years after 9999
 *     keep their sign
 */
public record ValueFormat(
        boolean compactMaps,
        boolean numericDates,
        UnavailableValue unavailable,
        boolean base64Decimals,
        boolean repeatable) {

    /** Creates a format that writes decimals as numbers, and maps in their own order. */
    public ValueFormat(boolean compactMaps, boolean numericDates, UnavailableValue unavailable) {
        this(compactMaps, numericDates, unavailable, false, false);
    }

    /**
     * Returns the object that is written for a value, which differs from the value if the schema has a logical type.
     */
    public Object form(Schema schema, Object value) {
        boolean plain = (schema == null || schema.name() == null) && !(value instanceof Date);
        return plain ? value : LogicalValueFormatter.of(schema, value, this);
    }
}
