package io.effectivelyonce.httpcommon;

import java.util.regex.Pattern;

/** Checks the characters in names and values of headers. */
public final class HeaderSyntax {
    private static final Pattern NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
    private static final Pattern VALUE = Pattern.compile("[ -~]*");

    private HeaderSyntax() {}

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Whether the value can be sent unchanged: without line breaks and non-ASCII characters. */
    public static boolean isValue(String text) {
        return VALUE.matcher(text).matches();
    }
}
