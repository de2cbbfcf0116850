package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.elasticsearch.index.MappedField;
import java.io.IOException;
import java.time.Duration;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;

/**
 * Other forms of logical types, for existing fields that refuse the usual one. The first release made such fields: it wrote Debezium's types as
 * the numbers, strings, bytes and structs that they consist of. Other sinks do so too.
 */
final class FieldForms {
    private static final Set<String> TEXT = Set.of("text", "keyword", "match_only_text", "wildcard");
    private static final JsonFactory JSON = new JsonFactory();

    private FieldForms() {}

    /** The rule for values of this schema, if the field needs one. It returns the value itself to keep the usual form. */
    static Optional<UnaryOperator<Object>> of(Schema schema, MappedField field) {
        UnaryOperator<Object> plain = value -> new SchemaAndValue(null, value);
        return switch (Objects.requireNonNullElse(schema.name(), "")) {
            case "io.debezium.data.Json" ->
                when(TEXT.contains(field.type()), value -> hasObject((String) value) ? plain.apply(value) : value);
            case "io.debezium.data.VariableScaleDecimal" ->
                when(field.field("scale").isPresent(), FieldForms::members);
            case "io.debezium.data.Bits" -> when(field.type().equals("binary"), plain);
            case "io.debezium.data.geometry.Geometry",
                    "io.debezium.data.geometry.Geography",
                    "io.debezium.data.geometry.Point" ->
                when(
                        field.field("wkb").isPresent()
                                && field.field("coordinates").isEmpty(),
                        FieldForms::members);
            default -> when(takesTimeAsNumber(schema, field), value -> plain.apply(number(schema, value)));
        };
    }

    /** Whether the schema is that of a date, time or duration, and the field refuses it as text. */
    static boolean takesTimeAsNumber(Schema schema, MappedField field) {
        String name = Objects.requireNonNullElse(schema.name(), "");
        boolean time = (schema.type() == Schema.Type.INT32 || schema.type() == Schema.Type.INT64)
                && (name.startsWith("io.debezium.time.") || name.startsWith("org.apache.kafka.connect.data."));
        return time
                && (Coercion.isNumber(field)
                        || field.isEpochDate()
                        || (name.equals(Time.LOGICAL_NAME) && field.type().equals("date")));
    }

    private static Optional<UnaryOperator<Object>> when(boolean applies, UnaryOperator<Object> rule) {
        return applies ? Optional.of(rule) : Optional.empty();
    }

    private static Object number(Schema schema, Object value) {
        if (!(value instanceof Date date)) {
            return value;
        }
        long millis = date.toInstant().toEpochMilli();
        return schema.name().equals(org.apache.kafka.connect.data.Date.LOGICAL_NAME)
                ? Math.floorDiv(millis, Duration.ofDays(1).toMillis())
                : millis;
    }

    private static Object members(Object value) {
        Struct struct = (Struct) value;
        Map<String, Object> members = new LinkedHashMap<>();
        struct.schema().fields().forEach(field -> members.put(field.name(), struct.getWithoutDefault(field.name())));
        return new SchemaAndValue(null, members);
    }

    /** A text field takes any JSON that has no object in it. */
    private static boolean hasObject(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            JsonToken token = parser.nextToken();
            while (token != null && token != JsonToken.START_OBJECT) {
                token = parser.nextToken();
            }
            return token != null;
        } catch (IOException e) {
            return true; // beyond the parser's limits; as text it fits in any case
        }
    }
}
