package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.elasticsearch.index.MappedField;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;

/**
 * Encodes values of logical types for existing index fields whose mapping rejects the normal encoding. Such fields were
 * created by the first release or by other sinks, which write the types of Debezium as the raw numbers, strings, bytes
 * and structs that they consist of. Boolean flags are also converted to their field's form, and excess zeros are
 * stripped from decimals.
 */
final class LegacyFieldEncodings {
    private static final int MAX_POSTGRES_SCALE = 1_000;

    private LegacyFieldEncodings() {}

    /**
     * Returns the conversion that this field needs for values of the schema, if it needs one. A conversion returns a
     * {@link SchemaAndValue} to write instead, or its argument to keep the normal encoding.
     */
    static Optional<UnaryOperator<Object>> of(Schema schema, MappedField field) {
        UnaryOperator<Object> plain = value -> new SchemaAndValue(null, value);
        // Debezium sends a flag of MySQL as a number after a snapshot, and as a boolean after DDL that says BOOLEAN.
        if (schema.type() == Schema.Type.BOOLEAN && field.isNumber()) {
            return Optional.of(flag -> plain.apply((Boolean) flag ? 1 : 0));
        }
        if (field.type().equals("boolean")
                && schema.type() != Schema.Type.BOOLEAN
                && LogicalType.of(schema) == LogicalType.NONE) {
            return Optional.of(value -> isZeroOrOne(value) ? plain.apply(((Number) value).intValue() == 1) : value);
        }
        if (hasExcessiveScale(schema)) {
            return Optional.of(value -> plain.apply(Decimals.withoutTrailingZeros((BigDecimal) value)));
        }
        return switch (LogicalType.of(schema)) {
            case DECIMAL ->
                when(
                        schema.type() == Schema.Type.STRUCT
                                && field.field("scale").isPresent(),
                        LegacyFieldEncodings::members);
            case BITS -> when(field.type().equals("binary"), plain);
            case GEOMETRY ->
                when(
                        field.field("wkb").isPresent()
                                && field.field("coordinates").isEmpty(),
                        LegacyFieldEncodings::members);
            default -> when(takesTimeAsNumber(schema, field), value -> plain.apply(TimeValues.count(schema, value)));
        };
    }

    /** Whether the schema is that of a date, time or duration, and the field rejects it as text. */
    static boolean takesTimeAsNumber(Schema schema, MappedField field) {

        boolean time = (schema.type() == Schema.Type.INT32 || schema.type() == Schema.Type.INT64)
                && LogicalType.of(schema).isTemporal();
        return time
                && (field.isNumber()
                        || field.isEpochDate()
                        || (Time.LOGICAL_NAME.equals(schema.name())
                                && field.type().equals("date")));
    }

    /**
     * Debezium reads a negative scale of PostgreSQL as one above 1,000, and the servers refuse a number with so many
     * zeros.
     */
    private static boolean hasExcessiveScale(Schema schema) {
        String scale = schema.parameters() == null ? "" : schema.parameters().getOrDefault(Decimal.SCALE_FIELD, "");
        return Decimal.LOGICAL_NAME.equals(schema.name())
                && scale.matches("\\d{4}")
                && Integer.parseInt(scale) > MAX_POSTGRES_SCALE;
    }

    private static boolean isZeroOrOne(Object value) {
        return value instanceof Number number && (number.doubleValue() == 0 || number.doubleValue() == 1);
    }

    private static Optional<UnaryOperator<Object>> when(boolean applies, UnaryOperator<Object> rule) {
        return applies ? Optional.of(rule) : Optional.empty();
    }

    static Object members(Object value) {
        Struct struct = (Struct) value;
        Map<String, Object> members = new LinkedHashMap<>();
        struct.schema()
                .fields()
                .forEach(field -> members.put(
                        field.name(), new SchemaAndValue(field.schema(), struct.getWithoutDefault(field.name()))));
        return new SchemaAndValue(null, members);
    }
}
