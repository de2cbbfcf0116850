package io.effectivelyonce.cli.connectortest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.sink.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Parses one line of the JSON Lines file that {@code test} reads, and holds its fields. */
final class RecordLine {
    /** Says what is wrong with a line, without quoting its values. */
    static final class InvalidLineException extends RuntimeException {
        InvalidLineException(String problemAndFix) {
            super(problemAndFix);
        }
    }

    private static final JsonFactory JSON = new JsonFactory();
    private static final String FIELDS =
            "value, key, headers, expect, topic, partition, timestamp, value-base64 and key-base64";

    private final String text;
    private final JsonParser parser;
    /** The fields that have been read so far, without the ending {@code -base64}. */
    private final Set<String> given = new HashSet<>();

    Optional<String> topic = Optional.empty();
    int partition;
    Optional<Long> timestamp = Optional.empty();
    byte[] key;
    byte[] value;
    final List<Header> headers = new ArrayList<>();
    Optional<Outcome> expected = Optional.empty();

    private RecordLine(String text, JsonParser parser) {
        this.text = text;
        this.parser = parser;
    }

    /** @throws InvalidLineException if the text is not exactly one record */
    static RecordLine parse(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            RecordLine line = new RecordLine(text, parser);
            line.readObject();
            return line;
        } catch (JsonProcessingException e) {
            String column = e.getLocation() == null
                    ? ""
                    : " at column " + e.getLocation().getColumnNr();
            throw new InvalidLineException(
                    "it is not valid JSON" + column + "; write each record as one JSON object on one line");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void readObject() throws IOException {
        require(parser.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object; write each record as one");
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = parser.currentName();
            parser.nextToken();
            readField(field);
            String part = field.replace("-base64", "");
            require(given.add(part), "it specifies the " + part + " twice; remove one of the fields");
        }
        require(parser.nextToken() == null, "it continues after the record; write each record on a line of its own");
        require(given.contains("value"), "it has no field value; write \"value\": null for a tombstone");
    }

    private void readField(String field) throws IOException {
        switch (field) {
            case "value" -> value = bytes();
            case "key" -> key = bytes();
            case "value-base64" -> value = base64(field);
            case "key-base64" -> key = base64(field);
            case "headers" -> readHeaders();
            case "expect" -> expected = Optional.of(outcome());
            case "topic" -> topic = Optional.of(string(field));
            case "partition" -> partition = (int) number(field, Integer.MAX_VALUE);
            case "timestamp" -> timestamp = Optional.of(time());
            default ->
                throw new InvalidLineException("it has the unknown field '" + field + "'; a record has the fields "
                        + FIELDS + ", and the event itself goes into value");
        }
    }

    private void readHeaders() throws IOException {
        require(parser.currentToken() == JsonToken.START_OBJECT, "headers must be an object, as in {\"id\": \"7\"}");
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            headers.add(new RecordHeader(name, bytes()));
        }
    }

    /**
     * Returns the text of a string, and any other JSON exactly as it is written, so that no number loses a digit. Null
     * stays null.
     */
    private byte[] bytes() throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token.isScalarValue()) {
            return parser.getText().getBytes(UTF_8);
        }
        int from = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        int last = (int) parser.currentTokenLocation().getCharOffset();
        return text.substring(from, last + 1).getBytes(UTF_8);
    }

    private byte[] base64(String field) throws IOException {
        try {
            return Base64.getDecoder().decode(string(field));
        } catch (IllegalArgumentException e) {
            throw new InvalidLineException(field + " is not Base64; encode the bytes with base64 -w0");
        }
    }

    private Outcome outcome() throws IOException {
        String word = string("expect");
        return Arrays.stream(Outcome.values())
                .filter(outcome -> outcome.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new InvalidLineException("expect must be one of "
                        + Arrays.stream(Outcome.values()).map(Outcome::label).toList()));
    }

    private long time() throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_STRING) {
            return number("timestamp", Long.MAX_VALUE);
        }
        try {
            return OffsetDateTime.parse(parser.getText()).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new InvalidLineException(
                    "timestamp must be milliseconds since 1970, or a time such as 2026-01-31T12:00:00Z");
        }
    }

    private String string(String field) throws IOException {
        require(parser.currentToken() == JsonToken.VALUE_STRING, field + " must be a string");
        return parser.getText();
    }

    private long number(String field, long most) throws IOException {
        require(
                parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                        && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER
                        && parser.getLongValue() >= 0
                        && parser.getLongValue() <= most,
                field + " must be a whole number from 0 to " + most);
        return parser.getLongValue();
    }

    private static void require(boolean holds, String problemAndFix) {
        if (!holds) {
            throw new InvalidLineException(problemAndFix);
        }
    }
}
