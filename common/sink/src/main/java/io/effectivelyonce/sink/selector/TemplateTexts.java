package io.effectivelyonce.sink.selector;

import java.util.regex.Pattern;

/**
 * Finds the fixed text in a configured header or query, which may be a secret. It doesn't parse a template, because the
 * text may still contain references to config providers. Such a reference counts as a placeholder here.
 */
public final class TemplateTexts {
    private static final Pattern PLACEHOLDERS = Pattern.compile("(?:\\$\\{[^}]*+})++");
    private static final Pattern PARAMETER_NAME = Pattern.compile("^[^=$]*+=");

    private TemplateTexts() {}

    /** Returns whether the text consists of placeholders, none of which has a default. */
    public static boolean hasNoFixedText(String text) {
        return PLACEHOLDERS.matcher(text).matches() && !text.contains(" ??");
    }

    /** Returns the value of a query's parameter, or all of the parameter if it has no fixed name. */
    public static String valueOfParameter(String parameter) {
        return PARAMETER_NAME.matcher(parameter).replaceFirst("");
    }
}
