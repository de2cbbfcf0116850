package io.effectivelyonce.jdbc.sql;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the parameters that are used in arithmetic with an integer literal, as in {@code :price * 2}. The server gives such a
 * parameter the literal's type, whatever value is bound.
 */
public final class IntegerArithmetic {
    private static final char MARK = '\u0001';
    private static final String OPERATOR = "\\s*[-+*/%]\\s*";
    private static final Pattern OPERAND =
            Pattern.compile("(?<![\\w.])\\d+" + OPERATOR + MARK + "|" + MARK + "(?=" + OPERATOR + "\\d+(?![\\d.eE]))");

    private IntegerArithmetic() {}

    /** Their indexes in the list of parameters, from 0. */
    public static Set<Integer> in(ParsedSql sql) {
        String text = sql.withParametersAs(String.valueOf(MARK));
        Set<Integer> indexes = new TreeSet<>();
        Matcher operand = OPERAND.matcher(text);
        while (operand.find()) {
            indexes.add((int) text.substring(0, operand.end() - 1)
                    .chars()
                    .filter(character -> character == MARK)
                    .count());
        }
        return indexes;
    }
}
