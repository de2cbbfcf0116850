package io.effectivelyonce.delivery.template;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import java.util.List;

/**
 * Handles the artefacts that a file's encoding leaves in a template after a tool or a config provider has decoded the
 * file.
 */
public final class TemplateEncoding {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TemplateEncoding() {}

    public static String withoutByteOrderMark(String template) {
        return template.startsWith(BYTE_ORDER_MARK) ? template.substring(1) : template;
    }

    /** Rejects the options whose text is garbled. The message quotes nothing, because the text may be a secret. */
    public static void check(List<String> options, OptionValues values, OptionRules rules) {
        for (String option : options) {
            String text = values.text(option);
            if (text.contains("\0") || text.contains("\uFFFD")) {
                rules.refuse(
                        option,
                        "has the character NUL or U+FFFD, which indicates that it was read in the wrong"
                                + " encoding; save its file as UTF-8, and set the option again");
            }
        }
    }
}
