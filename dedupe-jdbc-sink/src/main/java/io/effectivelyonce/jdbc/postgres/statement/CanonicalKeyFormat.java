package io.effectivelyonce.jdbc.postgres.statement;

import java.util.regex.Pattern;

/** The canonical texts of a family of types. */
public enum CanonicalKeyFormat {
    INTEGER("0|-?[1-9][0-9]*"),
    UUID("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"),
    DATE("[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    /** A column of limited length drops spaces at the end. */
    TEXT("(?s).*+(?<! )"),
    /** No text is known to be canonical. */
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

    /** Whether no other canonical text is the same value. */
    public boolean isCanonical(String text) {
        return canonical.matcher(text).matches();
    }
}
