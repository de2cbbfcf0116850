package io.effectivelyonce.jdbc.encoding;

import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Warns of a text, such as a postcode, that a numeric column stores without its leading zeros. */
public final class LeadingZeros {
    private static final Pattern LEADING_ZERO = Pattern.compile("-?0\\d");

    private LeadingZeros() {}

    /** Gives a warning if the value is such a text. */
    public static void check(Object value, String numericType, Consumer<String> warnings) {
        if (value instanceof String text && LEADING_ZERO.matcher(text).lookingAt()) {
            warnings.accept(
                    "a text loses its leading zeros in " + numericType + ". Make the column varchar if they matter.");
        }
    }
}
