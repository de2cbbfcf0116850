package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.data.ConnectValues;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads the event ID of a row. A row without one is invalid, because a consumer could not distinguish a redelivery from
 * a new event.
 *
 * <p>The canonical form of a string is the string itself, and that of a number is its digits. A 16-byte value is
 * written as a UUID, and a binary value of any other length as hexadecimal digits.
 */
public final class EventIdReader {
    /** The required format of an ID. */
    public enum Format {
        /** Any value that has an exact and non-blank text. */
        ANY,
        /** A UUID, whose canonical text is in lower case. */
        UUID
    }

    private static final String UUID_SHAPE = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

    private final Format format;

    public EventIdReader(Format format) {
        this.format = format;
    }

    /** The canonical text of the row's ID. */
    public String of(OutboxRow row) {
        String column = row.names().id();
        Object stored = row.stored(column);
        if (stored == null) {
            throw row.invalid(column, "an event ID", TypeDescription.NULL);
        }
        String text = textOf(stored)
                .orElseThrow(() -> row.invalid(
                        column,
                        "an event ID that is text, a number or bytes",
                        TypeDescription.type(row.schema(column))));
        if (text.isBlank()) {
            throw row.invalid(column, "an event ID", "blank text");
        }
        if (format == Format.ANY) {
            return text;
        }
        if (!isUuid(text)) {
            throw row.invalid(
                    column,
                    "a UUID (event.id.format)",
                    "another value of type " + TypeDescription.type(row.schema(column)));
        }
        return text.toLowerCase(Locale.ROOT);
    }

    /** Doesn't use a regular expression, because this runs for every event. */
    private static boolean isUuid(String text) {
        if (text.length() != UUID_SHAPE.length()) {
            return false;
        }
        for (int i = 0; i < UUID_SHAPE.length(); i++) {
            char c = text.charAt(i);
            if (UUID_SHAPE.charAt(i) == '-' ? c != '-' : !HexFormat.isHexDigit(c)) {
                return false;
            }
        }
        return true;
    }

    /** The text of an ID; empty if its type has no exact text. */
    public static Optional<String> textOf(Object id) {
        if (id instanceof String text) {
            return Optional.of(text);
        }
        if (id instanceof Long || id instanceof Integer || id instanceof Short || id instanceof Byte) {
            return Optional.of(id.toString());
        }
        if (id instanceof BigDecimal decimal) {
            return Optional.of(decimal.toPlainString());
        }
        if (ConnectValues.isBytes(id)) {
            return Optional.of(ConnectValues.idText(ConnectValues.bytes(id)));
        }
        return ConnectValues.decimal(id).map(BigDecimal::toPlainString);
    }
}
