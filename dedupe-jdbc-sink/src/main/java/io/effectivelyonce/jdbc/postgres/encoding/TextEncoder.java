package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.sink.RecordException;
import java.nio.charset.StandardCharsets;

/**
 * Encodes strings for the PostgreSQL types that would misread them. For all other types, a string is sent unchanged.
 */
final class TextEncoder {
    private static final int MAX_NAME_LENGTH = 63;
    private static final PostgresType DATE = new PostgresType("date");
    private static final PostgresType TIMESTAMP = new PostgresType("timestamp");
    private static final PostgresType TIMESTAMPTZ = new PostgresType("timestamptz");

    private TextEncoder() {}

    /**
     * Returns the text to bind.
     *
     * @throws RecordException if the string is ambiguous
     */
    static String of(String text, PostgresType type) {
        return switch (type.name()) {
            case "bytea" -> requireBytes(text);
            case "date", "time", "timetz", "timestamp", "timestamptz" -> TimeTextEncoder.of(text, type);
            case "_date", "_time", "_timetz", "_timestamp", "_timestamptz" ->
                TimeTextEncoder.ofLiteral(text, type.element());
            case "daterange", "datemultirange", "_daterange", "_datemultirange" ->
                TimeTextEncoder.ofLiteral(text, DATE);
            case "tsrange", "tsmultirange", "_tsrange", "_tsmultirange" -> TimeTextEncoder.ofLiteral(text, TIMESTAMP);
            case "tstzrange", "tstzmultirange", "_tstzrange", "_tstzmultirange" ->
                TimeTextEncoder.ofLiteral(text, TIMESTAMPTZ);
            case "hstore" -> text.startsWith("{") ? HstoreEncoder.ofJson(text) : text;
            case "name" -> requireLength(text, MAX_NAME_LENGTH, type);
            // The type "char" also reads one byte as an octal escape, such as \351.
            case "char" -> text.matches("\\\\[0-7]{3}") ? text : requireLength(text, 1, type);
            default -> text;
        };
    }

    /**
     * Rejects a string that is too long for the types {@code name} and {@code "char"}, which would truncate it without
     * an error.
     */
    private static String requireLength(String text, int bytes, PostgresType type) {
        if (text.getBytes(StandardCharsets.UTF_8).length > bytes) {
            throw new RecordException("a string is too long for the type \"" + type.name() + "\", which keeps " + bytes
                    + (bytes == 1 ? " byte" : " bytes") + "; correct the record, or make the column text");
        }
        return text;
    }

    /**
     * Rejects a string for a bytea column unless it is in PostgreSQL's escape syntax. The server would store base64
     * characters as they are, and not the bytes that they encode.
     */
    private static String requireBytes(String text) {
        if (text.isEmpty() || text.charAt(0) == '\\') {
            return text;
        }
        throw new RecordException(
                "the database expects bytea, but the value is a string whose encoding is unknown; use a"
                        + " converter that keeps schemas, or make the column text. A statement can also decode it, as"
                        + " in decode(:name, 'base64') or decode(:name, 'hex')");
    }
}
