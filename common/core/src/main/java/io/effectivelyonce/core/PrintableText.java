package io.effectivelyonce.core;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sanitises an ID, a key or a name, so that it cannot start a new log line or send control sequences to a terminal. */
public final class PrintableText {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private PrintableText() {}

    /** Escapes, as JSON does, the characters of the value's text that could move the cursor or reorder the line. */
    public static String of(Object value) {
        return INVISIBLE
                .matcher(String.valueOf(value))
                .replaceAll(found -> Matcher.quoteReplacement(found.group()
                        .chars()
                        .mapToObj(unit -> unit == '\n' ? "\\n" : "\\u%04x".formatted(unit))
                        .collect(Collectors.joining())));
    }

    public static boolean isPrintable(String text) {
        return !INVISIBLE.matcher(text).find();
    }
}
