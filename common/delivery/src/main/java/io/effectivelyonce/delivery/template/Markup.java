package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Escapers;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** What a Mustache template produces, which decides how values are escaped. */
public enum Markup {
    HTML,
    TEXT,
    JSON;

    /**
     * Commas and brackets are among them, so that a value can't add elements even where the template has no quotes
     * around it.
     */
    private static final Pattern JSON_SYNTAX = Pattern.compile("[\\x00-\\x1f\"\\\\,\\[\\]{}]");

    /** The name of the option with the template, and of the placeholder for its result. */
    public String option() {
        return "template." + name().toLowerCase(Locale.ROOT);
    }

    String escape(String value) {
        return switch (this) {
            case HTML -> Escapers.HTML.escape(value);
            case TEXT -> value;
            case JSON ->
                JSON_SYNTAX
                        .matcher(value)
                        .replaceAll(found -> "\\\\u"
                                + HexFormat.of().toHexDigits(found.group().charAt(0)));
        };
    }
}
