package io.effectivelyonce.jdbc.encoding;

import java.math.BigDecimal;
import java.util.Locale;

/** Determines how the values of a key column are sorted, whatever type they have in the record. */
public enum KeyType {
    NUMBER,
    UUID,
    /** The values sort like their text, as dates do. A collation may put some texts in another order. */
    TEXT,
    /** The values are sorted as text, although the server may have another order, as for an enum. */
    OTHER;

    /** A longer number is sorted as text, because the time to parse it grows with the square of its length. */
    private static final int MAX_NUMBER_LENGTH = 1_000;

    /** Returns the number or the text by which a value is sorted, or null for null. */
    public Comparable<?> sortable(String text) {
        if (text == null) {
            return null;
        }
        return switch (this) {
            case NUMBER -> number(text);
            case UUID -> text.toLowerCase(Locale.ROOT);
            case TEXT, OTHER -> text;
        };
    }

    private static Comparable<?> number(String text) {
        if (text.length() > MAX_NUMBER_LENGTH) {
            return text;
        }
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            // The server decides whether a string such as NaN is valid.
            return text;
        }
    }
}
