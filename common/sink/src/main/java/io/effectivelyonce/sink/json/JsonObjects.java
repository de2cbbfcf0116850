package io.effectivelyonce.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes small JSON documents (settings, mappings) as maps, lists and plain values, without changing them.
 */
public final class JsonObjects {
    /** A parsed token takes up to about 50 bytes, however short its text is. */
    private static final JsonFactory JSON = JsonText.factory()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(Runtime.getRuntime().maxMemory() / 128)
                    .build())
            .build();

    private static final ValueFormat FORMAT = new ValueFormat(true, false, UnavailableValue.NONE);

    /** A server's response puts a few levels around a document that may have the greatest depth itself. */
    private static final JsonFactory LENIENT = JsonText.factory()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(StreamReadConstraints.DEFAULT_MAX_DEPTH + 10)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Reads the number that is the current token of a parser. */
    interface NumberReader {
        Object read(JsonParser json) throws IOException;
    }

    private JsonObjects() {}

    /**
     * Reads one object.
     *
     * @throws IOException if the text is not a JSON object
     */
    public static Map<String, Object> object(String text) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            return object(json, JsonObjects::exact);
        }
    }

    /** Reads a file in any encoding that JSON allows, with or without a byte order mark. */
    public static Map<String, Object> object(byte[] text) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            return object(json, JsonObjects::exact);
        }
    }

    private static Map<String, Object> object(JsonParser json, NumberReader numbers) throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            throw new IOException("not a JSON object");
        }
        Map<String, Object> object = members(json, numbers);
        if (json.nextToken() != null) {
            throw new IOException("more data after the JSON object");
        }
        return object;
    }

    /** Reads an object that contains records' values. A number that is too long or too large stays text. */
    public static Map<String, Object> lenientObject(byte[] text) throws IOException {
        try (JsonParser json = LENIENT.createParser(text)) {
            return object(json, JsonObjects::exactOrText);
        }
    }

    private static Map<String, Object> members(JsonParser json, NumberReader numbers) throws IOException {
        Map<String, Object> members = new LinkedHashMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            members.put(name, value(json, json.nextToken(), numbers));
        }
        return members;
    }

    /** Reads one value of any type. */
    public static Object value(String text) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            if (json.nextToken() == null) {
                throw new IOException("no JSON value");
            }
            Object value = value(json, json.currentToken(), JsonObjects::exact);
            if (json.nextToken() != null) {
                throw new IOException("more data after the JSON value");
            }
            return value;
        }
    }

    /** Reads the value that begins with the parser's current token. */
    static Object value(JsonParser json, JsonToken token, NumberReader numbers) throws IOException {
        return switch (token) {
            case START_OBJECT -> members(json, numbers);
            case START_ARRAY -> elements(json, numbers);
            case VALUE_STRING -> json.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> numbers.read(json);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> throw new IOException("unexpected end");
        };
    }

    private static List<Object> elements(JsonParser json, NumberReader numbers) throws IOException {
        List<Object> elements = new ArrayList<>();
        for (JsonToken token = json.nextToken(); token != JsonToken.END_ARRAY; token = json.nextToken()) {
            elements.add(value(json, token, numbers));
        }
        return elements;
    }

    private static Object exact(JsonParser json) throws IOException {
        try {
            return json.hasToken(JsonToken.VALUE_NUMBER_INT) ? json.getBigIntegerValue() : json.getDecimalValue();
        } catch (NumberFormatException e) {
            throw new StreamConstraintsException("the exponent of a number exceeds 32 bits");
        }
    }

    private static Object exactOrText(JsonParser json) throws IOException {
        try {
            return json.getTextLength() > StreamReadConstraints.DEFAULT_MAX_NUM_LEN ? json.getText() : exact(json);
        } catch (StreamConstraintsException e) {
            return json.getText();
        }
    }

    public static String text(Object value) {
        return ConnectJsonWriter.text(null, value, FORMAT, (schema, part) -> form(part));
    }

    /**
     * Returns what is written for a value: a decimal keeps its exponent, and a type that JSON lacks becomes text. Of
     * the numbers, only the types that this class reads stay numbers.
     */
    private static Object form(Object value) {
        if (value instanceof BigDecimal) {
            return new LogicalValueFormatter.Json(value.toString());
        }
        return value instanceof Map || value instanceof List || value instanceof Boolean || value instanceof BigInteger
                ? value
                : value.toString();
    }
}
