package io.effectivelyonce.jdbc.claims;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A column of an existing claims table, in terms that all databases share.
 *
 * @param declared the type as in CREATE TABLE
 * @param length the maximum length of a string in characters or bytes, and {@link #ANY_LENGTH} if the type has no limit
 * @param defaultValue the default, without quotes if it is a string
 * @param numbered whether the database generates a new value for the column in each row
 */
public record ClaimsColumn(
        String name,
        String declared,
        Kind kind,
        int length,
        boolean notNull,
        Optional<String> defaultValue,
        boolean numbered) {
    public static final int ANY_LENGTH = Integer.MAX_VALUE;

    /** What a column's type and collation mean for claims. */
    public enum Kind {
        UUID,
        /** Text that is compared exactly, and whose length is counted in characters. */
        TEXT,
        /** Text that is compared exactly, and whose length is counted in bytes. */
        BYTES,
        /** Text that is compared exactly apart from trailing spaces, as with MySQL's {@code utf8mb4_bin}. */
        TEXT_IGNORING_TRAILING_SPACES,
        /** Text that the column may change, or may treat as equal to another text. */
        INEXACT_TEXT,
        BIGINT,
        /** Another type whose values can be converted to the text of an ID, such as a small number. */
        CONVERTIBLE,
        TIMESTAMP,
        DATE,
        OTHER
    }

    /** Returns whether the column keeps apart all texts that pass {@link #whyNotStorable}. */
    boolean isExactText() {
        return kind == Kind.TEXT || kind == Kind.BYTES || kind == Kind.TEXT_IGNORING_TRAILING_SPACES;
    }

    /** Returns whether the column's values can be converted to text IDs without a guess at their encoding. */
    boolean isConvertible() {
        return kind != Kind.TIMESTAMP && kind != Kind.DATE && kind != Kind.OTHER;
    }

    /** Returns whether the column is null in a row that supplies no value for it. */
    boolean lacksDefault() {
        return defaultValue.isEmpty() && !numbered;
    }

    /**
     * Returns why the column can't hold this text as it is, in words that follow the text's name in a message. The
     * servers can't be left to reject a long text, because they cut it silently if the excess consists of spaces.
     */
    Optional<String> whyNotStorable(String text) {
        int size = kind == Kind.BYTES
                ? text.getBytes(StandardCharsets.UTF_8).length
                : text.codePointCount(0, text.length());
        if (size > length) {
            return Optional.of("has " + size + (kind == Kind.BYTES ? " bytes" : " characters") + ", but the column "
                    + name + " holds only " + length);
        }
        if (kind == Kind.TEXT_IGNORING_TRAILING_SPACES && text.endsWith(" ")) {
            return Optional.of("ends with a space, which the collation of the column " + name + " ignores");
        }
        return Optional.empty();
    }
}
