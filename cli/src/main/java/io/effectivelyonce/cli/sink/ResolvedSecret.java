package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A value that a config provider has substituted into a connector option.
 *
 * @param forms matches the value, ignoring case, and also when escaped for a URL, a form, JSON or HTML
 */
record ResolvedSecret(String option, String reference, int length, Pattern forms) {
    /**
     * A long value is matched by this many characters at each end, because a regular expression needs stack for each
     * character.
     */
    private static final int END = 200;

    /**
     * Strips the value first, because a sink drops the line break at the end of a secret's file. A blank value yields
     * no secret.
     */
    static Optional<ResolvedSecret> of(String option, String reference, String value) {
        int[] codePoints = value.strip().codePoints().toArray();
        int length = codePoints.length;
        String pattern = length <= 2 * END
                ? formsOfRange(codePoints, 0, length)
                : formsOfRange(codePoints, 0, END) + ".*" + formsOfRange(codePoints, length - END, length);
        return length == 0
                ? Optional.empty()
                : Optional.of(new ResolvedSecret(option, reference, length, Pattern.compile("(?is)" + pattern)));
    }

    long countIn(String text) {
        return forms.matcher(text).results().count();
    }

    private static String formsOfRange(int[] codePoints, int from, int to) {
        return Arrays.stream(codePoints, from, to)
                .mapToObj(ResolvedSecret::formsOf)
                .collect(Collectors.joining());
    }

    private static String formsOf(int codePoint) {
        String itself = Character.toString(codePoint);
        if (itself.matches("\\p{Alnum}")) {
            return itself;
        }
        return "(?:" + HexFormat.of().withPrefix("%").formatHex(itself.getBytes(UTF_8))
                + "|&#?\\w+;|(?:\\\\u\\p{XDigit}{4}){" + itself.length() + "}|\\\\.|"
                + (codePoint == ' ' ? "[ +]" : Pattern.quote(itself)) + ")";
    }
}
