package io.effectivelyonce.sql;

import java.util.regex.Pattern;

/**
 * A word, a literal, a named parameter or an operator character in SQL text.
 *
 * @param gap the spaces and comments before the token
 * @param source the token as the user wrote it
 * @param position the index in the text at which the token begins, which keeps two equal words from being equal tokens
 * @param parameter the token's index among the named parameters of the text, or -1 if the token is not a parameter
 */
public record Token(String gap, String source, int position, int parameter) {
    /** On MySQL a name such as 2fa_codes needs no quotes, unless it could be a number such as 1e5, 0x1F or 0b11. */
    private static final Pattern NAME_AFTER_DIGIT =
            Pattern.compile("(?i)(?!(\\d+(e\\d*)?|0x\\p{XDigit}+|0b[01]+)$)[\\p{L}\\p{N}_]+");

    /** Returns whether the token is one of these keywords or operators, ignoring case. */
    public boolean is(String... words) {
        for (String word : words) {
            if (source.equalsIgnoreCase(word)) {
                return true;
            }
        }
        return false;
    }

    public boolean isParameter() {
        return parameter >= 0;
    }

    /**
     * Returns whether the token is an integer literal of at most nine digits, which always fits the type {@code int}.
     */
    boolean isInteger() {
        return source.matches("[0-9]{1,9}");
    }

    /** Returns whether the token is an identifier, with or without quotes, or a keyword. */
    public boolean isName() {
        char first = source.charAt(0);
        if (Character.isDigit(first)) {
            return NAME_AFTER_DIGIT.matcher(source).matches();
        }
        return first == '"' || first == '`' || ((Character.isLetter(first) || first == '_') && !source.endsWith("'"));
    }

    /**
     * Returns the identifier as the catalog stores it. The server folds only the ASCII letters of an identifier without
     * quotes.
     */
    public String name() {
        String quote = source.substring(0, 1);
        if (quote.equals("\"") || quote.equals("`")) {
            return source.substring(1, source.length() - 1).replace(quote + quote, quote);
        }
        StringBuilder folded = new StringBuilder();
        source.chars().forEach(c -> folded.append((char) (c >= 'A' && c <= 'Z' ? Character.toLowerCase(c) : c)));
        return folded.toString();
    }

    /** Returns the index in the text after the token's last character. */
    public int end() {
        return position + source.length();
    }
}
