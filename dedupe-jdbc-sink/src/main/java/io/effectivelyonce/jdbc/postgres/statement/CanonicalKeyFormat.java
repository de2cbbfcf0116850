package io.effectivelyonce.jdbc.postgres.statement;

import java.util.regex.Pattern;

/**
 * Defines the one canonical way to write each value of a key type. Two different canonical strings are always different
 * keys.
 */
public enum CanonicalKeyFormat {
    INTEGER("0|-?[1-9][0-9]*"),
    UUID("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"),
    DATE("[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    /** Text that ends with a space is not canonical, because a column of limited length drops trailing spaces. */
    TEXT("(?s).*+(?<! )"),
    /** For all other types, no text is known to be canonical. */
    UNKNOWN("(?!)");

    private final Pattern canonical;

    CanonicalKeyFormat(String canonical) {
        this.canonical = Pattern.compile(canonical);
    }

    public static CanonicalKeyFormat of(String type) {
        return switch (type) {
            case "int2", "int4", "int8" -> INTEGER;
            case "uuid" -> UUID;
            case "date" -> DATE;
            case "text", "varchar" -> TEXT;
            default -> UNKNOWN;
        };
    }

    /** Returns whether the text is canonical, so that no other canonical text means the same value. */
    public boolean isCanonical(String text) {
        return canonical.matcher(text).matches();
    }
}
