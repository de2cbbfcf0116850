package io.effectivelyonce.sink.selector;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds <code>${placeholders}</code> in a text. */
public final class Placeholders {
    private Placeholders() {}

    /**
     * The parts of a template, in order.
     *
     * @param text converts the text between two placeholders to a part; never gets an empty string
     * @param placeholder converts the text between the braces to a part
     * @throws IllegalArgumentException if a placeholder isn't closed
     */
    public static <P> List<P> split(String template, Function<String, P> text, Function<String, P> placeholder) {
        List<P> parts = new ArrayList<>();
        int at = 0;
        while (at < template.length()) {
            int open = template.indexOf("${", at);
            int end = open < 0 ? template.length() : open;
            if (end > at) {
                parts.add(text.apply(template.substring(at, end)));
            }
            if (open < 0) {
                break;
            }
            int close = template.indexOf('}', open);
            if (close < 0) {
                throw new IllegalArgumentException("'${' at position " + (open + 1) + " is not closed");
            }
            parts.add(placeholder.apply(template.substring(open + 2, close)));
            at = close + 1;
        }
        return parts;
    }
}
