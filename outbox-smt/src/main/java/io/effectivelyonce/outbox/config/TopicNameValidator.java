package io.effectivelyonce.outbox.config;

import java.util.Locale;
import java.util.Optional;

/** Checks the broker's rules for topic names. */
public final class TopicNameValidator {
    private static final int MAX_LENGTH = 249;

    private TopicNameValidator() {}

    /** Describes an invalid name without quoting it; empty if the name is valid. */
    public static Optional<String> flawOf(String name) {
        if (name.isEmpty()) {
            return Optional.of("an empty name");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("a name that consists only of dots");
        }
        if (name.length() > MAX_LENGTH) {
            return Optional.of("a name of " + name.length() + " characters, of which " + MAX_LENGTH + " are allowed");
        }
        return name.chars()
                .filter(c -> !isLegal(c))
                .mapToObj(c -> String.format(
                        Locale.ROOT,
                        "a name with the character U+%04X; letters, digits, '.', '_' and '-' are allowed",
                        c))
                .findFirst();
    }

    private static boolean isLegal(int c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-';
    }
}
