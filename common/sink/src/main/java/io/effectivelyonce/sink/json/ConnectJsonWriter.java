package io.effectivelyonce.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;

/**
 * Writes Connect data as JSON.
 *
 * <ul>
 *   <li>Decimals are numbers with all their digits.
 *   <li>{@link LogicalValueFormatter} converts Connect's dates and Debezium's types.
 *   <li>Bytes are base64.
 *   <li>A {@code oneOf} of JSON Schema is the value of its branch.
 *   <li>A null field is null, even if its schema has a default.
 *   <li>A map with string keys becomes an object if the {@link ValueFormat} says so. Any other map becomes a list of
 *       entries, each with a {@code key} and a {@code value}. Without a schema the keys of the whole map decide.
 *   <li>NaN and infinity don't exist in JSON: such a record is invalid.
 * </ul>
 */
public final class ConnectJsonWriter {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonGenerator json;
    private final ValueFormat format;

    /** Returns what to write for a value that is not null, such as the text of a date. That may be the value itself. */
    private final BiFunction<Schema, Object, Object> forms;

    private final int maxDepth;

    private ConnectJsonWriter(
            JsonGenerator json, ValueFormat format, BiFunction<Schema, Object, Object> forms, int maxDepth) {
        this.json = json;
        this.format = format;
        this.forms = forms;
        this.maxDepth = maxDepth;
    }

    /**
     * Appends the value.
     *
     * @throws RecordException if part of it can't be written as JSON; the message includes the location
     */
    public static void write(Schema schema, Object value, ValueFormat format, JsonGenerator json) {
        write(schema, value, format, format::form, json, Integer.MAX_VALUE);
    }

    /**
     * Appends the value, and rejects a field with JSON text that would nest the whole value deeper than this.
     *
     * @param forms see {@link #text}
     */
    public static void write(
            Schema schema,
            Object value,
            ValueFormat format,
            BiFunction<Schema, Object, Object> forms,
            JsonGenerator json,
            int maxDepth) {
        try {
            ConnectJsonWriter writer = new ConnectJsonWriter(json, format, forms, maxDepth);
            if (value instanceof Map<?, ?> document) {
                // The top-level value is always an object, even if nested maps are written as lists.
                writer.rejectMarker(document);
                writer.object(schema, document);
            } else {
                writer.value(schema, value);
            }
        } catch (IOException e) {
            throw tooDeep();
        }
    }

    /**
     * Returns the value as JSON, for a target that needs its own encoding of some values.
     *
     * @param forms returns what to write for a value that is not null, which may be the value itself
     */
    public static String text(
            Schema schema, Object value, ValueFormat format, BiFunction<Schema, Object, Object> forms) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            new ConnectJsonWriter(json, format, forms, Integer.MAX_VALUE).value(schema, value);
        } catch (IOException e) {
            throw tooDeep();
        }
        return text.toString();
    }

    /** The generator writes to memory, so nesting that is too deep is the only cause of an IOException. */
    private static RecordException tooDeep() {
        return new RecordException("the value can't be written as JSON: it is nested deeper than "
                + JSON.streamWriteConstraints().getMaxNestingDepth() + " levels; flatten it in the producer");
    }

    /**
     * This method calls itself for each nesting level. It makes few calls in between, so that deeply nested values
     * don't overflow the stack.
     */
    @SuppressWarnings("ReferenceEquality") // detects whether the conversion returned its argument
    private void value(Schema schema, Object given) throws IOException {
        if (given instanceof SchemaAndValue typed) { // An element of a map or list can carry its own schema.
            value(typed.schema(), typed.value());
            return;
        }
        Object value = given == null ? null : converted(schema, given);
        // If the conversion has replaced the value, the schema no longer describes it.
        Schema valueSchema = value == given ? schema : null;
        if (value == null) {
            json.writeNull();
        } else if (value instanceof String text) {
            json.writeString(text);
        } else if (value instanceof Number number) {
            number(number);
        } else if (value instanceof Boolean truth) {
            json.writeBoolean(truth);
        } else if (value instanceof Struct struct) {
            struct(struct);
        } else if (value instanceof Map<?, ?> map) {
            map(valueSchema, map);
        } else if (value instanceof Iterable<?> list) {
            list(valueSchema, list);
        } else if (ConnectValues.isBytes(value)) {
            json.writeBinary(ConnectValues.bytes(value));
        } else if (value instanceof LogicalValueFormatter.Json text) {
            rawJson(text.text());
        } else {
            throw invalid("is of type " + value.getClass().getSimpleName() + ", which JSON can't represent");
        }
    }

    private Object converted(Schema schema, Object value) {
        if (format.unavailable().is(value)) {
            throw format.unavailable().fault(pointer());
        }
        rejectMarker(value);

        try {
            return forms.apply(schema, value);
        } catch (DateTimeException
                | ArithmeticException
                | NumberFormatException
                | ClassCastException
                | DataException e) {
            throw invalid("is not a valid value of its type "
                    + (schema == null ? value.getClass().getSimpleName() : schema.name()));
        }
    }

    private void rejectMarker(Object value) {
        if (format.unavailable().markers().is(value)) {
            String where = pointer();
            throw ClaimCheckMarkers.fault(where.isEmpty() ? "the value" : "the value at " + where);
        }
    }

    /** Writes text that is JSON already, on one line. */
    private void rawJson(String text) throws IOException {
        byte[] line = text.getBytes(StandardCharsets.UTF_8);
        if (format.unavailable().occursInJson(line)) {
            throw format.unavailable().fault(pointer());
        }
        JsonText.Content content =
                contentOf(text).orElseThrow(() -> invalid("is not well-formed JSON, although its type is JSON"));
        if (json.getOutputContext().getNestingDepth() + content.depth() > maxDepth) {
            throw invalid("is nested deeper than " + maxDepth + " levels");
        }
        JsonText.join(line);
        json.writeRawValue(new String(line, StandardCharsets.UTF_8));
    }

    private static Optional<JsonText.Content> contentOf(String text) {
        try {
            return Optional.of(JsonText.check(new StringReader(text))).filter(JsonText.Content::single);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void number(Number number) throws IOException {
        if (number instanceof Long || number instanceof Integer || number instanceof Short || number instanceof Byte) {
            json.writeNumber(number.longValue());
        } else if (number instanceof Double real) {
            requireFinite(Double.isFinite(real));
            json.writeNumber(real);
        } else if (number instanceof Float real) {
            requireFinite(Float.isFinite(real));
            json.writeNumber(real);
        } else if (number instanceof BigDecimal decimal) {
            decimal(decimal);
        } else if (number instanceof BigInteger whole) {
            json.writeNumber(whole);
        } else {
            throw invalid("is of type " + number.getClass().getSimpleName() + ", which JSON can't represent");
        }
    }

    private void decimal(BigDecimal decimal) throws IOException {
        if (format.base64Decimals()) {
            json.writeBinary(decimal.unscaledValue().toByteArray());
        } else {
            json.writeNumber(format.repeatable() ? decimal.toString() : ConnectValues.plain(decimal));
        }
    }

    private void requireFinite(boolean finite) {
        if (!finite) {
            throw invalid("is NaN or infinite, which JSON can't represent");
        }
    }

    private void struct(Struct struct) throws IOException {
        if (UnionStructs.isOneOf(struct.schema())) {
            SelectedValue branch = UnionStructs.branch(struct).orElse(SelectedValue.missing());
            value(branch.schema(), branch.value());
            return;
        }
        json.writeStartObject();
        for (Field field : struct.schema().fields()) {
            json.writeFieldName(field.name());
            value(field.schema(), struct.getWithoutDefault(field.name()));
        }
        json.writeEndObject();
    }

    private void map(Schema schema, Map<?, ?> map) throws IOException {
        // For the header {}, the default header converter infers a schema that has no key schema.
        Schema keys = schema == null ? null : schema.keySchema();
        boolean stringKeys = keys == null ? hasTextKeys(map) : keys.type() == Schema.Type.STRING;
        // an object in JSON without a schema is read as a map too, and must stay an object
        if (stringKeys && (format.compactMaps() || keys == null)) {
            object(schema, map);
        } else {
            entries(schema, map);
        }
    }

    public static boolean hasTextKeys(Map<?, ?> map) {
        for (Object key : map.keySet()) {
            if (!(key instanceof String)) {
                return false;
            }
        }
        return true;
    }

    private void object(Schema schema, Map<?, ?> map) throws IOException {
        Schema values = schema == null ? null : schema.valueSchema();
        json.writeStartObject();
        for (Map.Entry<?, ?> entry : inOrder(schema, map)) {
            if (!(entry.getKey() instanceof String name)) {
                throw invalid("has a key that is not a string");
            }
            json.writeFieldName(name);
            value(values, entry.getValue());
        }
        json.writeEndObject();
    }

    /** Sorts the entries by their keys if the format must give the same bytes each time. */
    private Collection<? extends Map.Entry<?, ?>> inOrder(Schema schema, Map<?, ?> map) {
        if (!format.repeatable() || map.size() < 2) {
            return map.entrySet();
        }
        Schema keys = schema == null ? null : schema.keySchema();
        return map.entrySet().stream()
                .sorted(Comparator.comparing(entry -> keyText(keys, entry.getKey())))
                .toList();
    }

    private String keyText(Schema schema, Object key) {
        return key instanceof String text ? text : text(schema, key, format, forms);
    }

    private void entries(Schema schema, Map<?, ?> map) throws IOException {
        json.writeStartArray();
        for (Map.Entry<?, ?> entry : inOrder(schema, map)) {
            json.writeStartObject();
            json.writeFieldName("key");
            value(schema == null ? null : schema.keySchema(), entry.getKey());
            json.writeFieldName("value");
            value(schema == null ? null : schema.valueSchema(), entry.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void list(Schema schema, Iterable<?> list) throws IOException {
        Schema elements = schema == null ? null : schema.valueSchema();
        json.writeStartArray();
        for (Object element : list) {
            value(elements, element);
        }
        json.writeEndArray();
    }

    /** Returns the position in the value as a JSON pointer; empty for the value itself. */
    private String pointer() {
        return json.getOutputContext().pathAsPointer().toString();
    }

    private RecordException invalid(String problem) {
        String pointer = pointer();
        return new RecordException("the value " + (pointer.isEmpty() ? "" : "at " + pointer + " ") + problem
                + "; correct it in the producer or with a transform");
    }
}
