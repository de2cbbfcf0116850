package io.effectivelyonce.delivery.template;

import java.util.Optional;

/** Finds what the encoding of a file leaves in a template after a tool has read that file as UTF-8. */
public final class TemplateEncoding {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final String REPLACEMENT_CHARACTER = "\uFFFD";
    private static final String REMEDY = "; save the file as UTF-8, and set the option again";

    private TemplateEncoding() {}

    public static String withoutByteOrderMark(String template) {
        return template.startsWith(BYTE_ORDER_MARK) ? template.substring(1) : template;
    }

    /** Returns a warning if the option's text is garbled. It quotes nothing, because the text may be a secret. */
    public static Optional<String> warning(String option, String text) {
        if (text.contains("\0")) {
            return Optional.of(option + " has NUL characters, so its file was probably saved as UTF-16" + REMEDY);
        }
        if (text.contains(REPLACEMENT_CHARACTER)) {
            return Optional.of(option + " has U+FFFD in place of some characters, so its file was probably saved as"
                    + " ANSI, such as Windows-1252" + REMEDY);
        }
        return Optional.empty();
    }
}
