package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.elasticsearch.index.MappedField;
import io.effectivelyonce.sink.json.ConnectJsonWriter;
import io.effectivelyonce.sink.json.JsonText;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * Converts a column's value to a string for a text field, if the server would reject the value in its normal encoding.
 */
final class TextFieldEncodings {
    private static final Set<String> TEXT = Set.of("text", "keyword", "match_only_text", "wildcard");
    private static final JsonFactory JSON = JsonText.factory().build();
    private static final ValueFormat SHAPES = new ValueFormat(true, false, UnavailableValue.NONE);

    /** The servers refuse a document with a longer number. */
    private static final int MAX_NUMBER_LENGTH = StreamReadConstraints.DEFAULT_MAX_NUM_LEN;

    private TextFieldEncodings() {}

    /** Returns the conversion for values of the schema, if the field is a text field and may need one. */
    static Optional<UnaryOperator<Object>> of(Schema schema, MappedField field) {
        if (!TEXT.contains(field.type())) {
            return Optional.empty();
        }
        if (schema.type() == Schema.Type.FLOAT32 || schema.type() == Schema.Type.FLOAT64) {
            return Optional.of(value -> isNanOrInfinite(value) ? text(value.toString()) : value);
        }
        return switch (LogicalType.of(schema)) {
            case JSON -> Optional.of(value -> hasObject((String) value) ? text((String) value) : value);
            case GEOMETRY -> Optional.of(value -> text(ConnectJsonWriter.text(schema, value, SHAPES, SHAPES::form)));
            case DECIMAL ->
                Optional.of(value -> ConnectValues.decimal(value)
                        .map(ConnectValues::plain)
                        .filter(digits -> digits.length() > MAX_NUMBER_LENGTH)
                        .map(TextFieldEncodings::text)
                        .orElse(value));
            default -> Optional.empty();
        };
    }

    static boolean isNanOrInfinite(Object value) {
        return (value instanceof Double || value instanceof Float) && !Double.isFinite(((Number) value).doubleValue());
    }

    private static Object text(String text) {
        return new SchemaAndValue(null, text);
    }

    /** A text field accepts any JSON that has no object in it. */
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
