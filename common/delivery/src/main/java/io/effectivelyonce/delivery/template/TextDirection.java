package io.effectivelyonce.delivery.template;

import java.text.Bidi;
import java.util.regex.Pattern;

/** The direction of the text around a formatted date. */
enum TextDirection {
    LEFT_TO_RIGHT,
    /** The text may run in the direction of the record's locale. */
    OF_LOCALE;

    private static final Pattern MARK_AFTER_DIGIT = Pattern.compile("(?<=\\d)\\x{200F}");

    static TextDirection of(String template) {
        return Bidi.requiresBidi(template.toCharArray(), 0, template.length()) ? OF_LOCALE : LEFT_TO_RIGHT;
    }

    /** Arabic dates have marks before their slashes, with which English text shows 01/04/2026 as 012026/04/. */
    String adapt(String date) {
        return this == LEFT_TO_RIGHT ? MARK_AFTER_DIGIT.matcher(date).replaceAll("") : date;
    }
}
