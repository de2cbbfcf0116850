package io.effectivelyonce.jdbc.sql;

import java.util.Arrays;

/**
 * A word, a literal, a parameter or a sign of a statement.
 *
 * @param gap the spaces and comments before it
 * @param source as it was configured
 * @param position where it begins in the statement, which tells equal words apart
 * @param parameter its index among the statement's parameters; -1 if it is none
 */
public record Token(String gap, String source, int position, int parameter) {
    /** Whether it is one of these keywords or signs. */
    boolean is(String... words) {
        return Arrays.stream(words).anyMatch(source::equalsIgnoreCase);
    }

    public boolean isParameter() {
        return parameter >= 0;
    }

    boolean isInteger() {
        return source.matches("[0-9]{1,9}");
    }

    /** Whether it is a name or a keyword. */
    public boolean isName() {
        char first = source.charAt(0);
        return first == '"' || first == '`' || ((Character.isLetter(first) || first == '_') && !source.endsWith("'"));
    }

    /** The name as in the catalog. The server folds only ASCII letters. */
    public String name() {
        String quote = source.substring(0, 1);
        if (quote.equals("\"") || quote.equals("`")) {
            return source.substring(1, source.length() - 1).replace(quote + quote, quote);
        }
        StringBuilder folded = new StringBuilder();
        source.chars().forEach(c -> folded.append((char) (c >= 'A' && c <= 'Z' ? Character.toLowerCase(c) : c)));
        return folded.toString();
    }

    /** By how much it changes the depth of nesting. */
    int nesting() {
        if (is("(", "[", "CASE")) {
            return 1;
        }
        return is(")", "]", "END") ? -1 : 0;
    }
}
