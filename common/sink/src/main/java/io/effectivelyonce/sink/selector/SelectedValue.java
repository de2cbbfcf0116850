package io.effectivelyonce.sink.selector;

import org.apache.kafka.connect.data.Schema;

/**
 * The value that a selector found.
 *
 * @param present false if the record has no such field or header, or if the parent of the field is missing or null. A
 *     field that exists and is null is present.
 * @param schema the schema of the value; null for schemaless data
 * @param value the value; null if it is null or missing
 */
public record SelectedValue(boolean present, Schema schema, Object value) {
    private static final SelectedValue MISSING = new SelectedValue(false, null, null);

    public static SelectedValue missing() {
        return MISSING;
    }

    public static SelectedValue of(Schema schema, Object value) {
        return new SelectedValue(true, schema, value);
    }

    public static SelectedValue ofText(String text) {
        return of(Schema.STRING_SCHEMA, text);
    }

    /** Returns whether the value exists and is not null. */
    public boolean hasValue() {
        return value != null;
    }

    /** Returns only the type, because values must not appear in messages and logs. */
    @Override
    public String toString() {
        return present ? (value == null ? "null" : value.getClass().getSimpleName()) : "missing";
    }
}
