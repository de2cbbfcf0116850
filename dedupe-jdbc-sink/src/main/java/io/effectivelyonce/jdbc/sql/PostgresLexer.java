package io.effectivelyonce.jdbc.sql;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the named parameters of a PostgreSQL statement. Colons in casts, literals, quoted names, comments, dollar quotes,
 * {@code :=} and array slices are left as text.
 *
 * <p>Assumes that {@code standard_conforming_strings} is on, the default: a backslash escapes only inside {@code E'..'}.
 */
final class PostgresLexer extends SqlLexer {
    /** Text that can't follow an operator, because it isn't an operand. */
    private static final Pattern NO_OPERAND = Pattern.compile("\\s*([,);]|$)");

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\p{N}_]*)?\\$");
    private static final List<String> VERBS =
            List.of("INSERT", "UPDATE", "DELETE", "MERGE", "SELECT", "WITH", "CALL", "VALUES");

    private int openBrackets;

    PostgresLexer(String sql) {
        super(sql, VERBS);
    }

    @Override
    boolean comment() {
        int start = at;
        if (sql.startsWith("--", at)) {
            lineComment("\n\r");
        } else if (sql.startsWith("/*", at)) {
            blockComment();
        }
        return at > start;
    }

    @Override
    void afterWord(String word) {
        if (word.equalsIgnoreCase("e") && sql.startsWith("'", at)) {
            quoted('\'', true);
        }
    }

    @Override
    void sign(char c) {
        switch (c) {
            case '\'' -> quoted('\'', false);
            case '"' -> quoted('"', false);
            case '$' -> dollar();
            case '?' -> questionMark();
            case ':' -> colon(!slices());
            case '[' -> {
                openBrackets++;
                at++;
            }
            case ']' -> {
                openBrackets--;
                at++;
            }
            default -> numberOrSign();
        }
    }

    private void blockComment() {
        int start = at;
        int depth = 0;
        do {
            if (sql.startsWith("/*", at)) {
                depth++;
                at += 2;
            } else if (sql.startsWith("*/", at)) {
                depth--;
                at += 2;
            } else if (++at >= sql.length()) {
                throw new SqlSyntaxException(start, "the comment is not closed");
            }
        } while (depth > 0);
    }

    private void questionMark() {
        if (NO_OPERAND.matcher(sql).region(at + 1, sql.length()).lookingAt()) {
            throw new SqlSyntaxException(
                    at, "name the parameter, as in :quantity; a question mark alone is taken for an operator");
        }
        at++;
    }

    private void dollar() {
        Matcher opening = DOLLAR_QUOTE.matcher(sql).region(at, sql.length());
        if (opening.lookingAt()) {
            int end = sql.indexOf(opening.group(), opening.end());
            if (end < 0) {
                throw new SqlSyntaxException(at, "the dollar quote is not closed");
            }
            at = end + opening.group().length();
        } else if (at + 1 < sql.length() && Character.isDigit(sql.charAt(at + 1))) {
            throw new SqlSyntaxException(at, "parameters have names here, as in :quantity; numbers can't be bound");
        } else {
            at++;
        }
    }

    /** Inside brackets a colon right after an operand separates the bounds of a slice, as in {@code a[1:n]}. */
    private boolean slices() {
        char before = sql.charAt(at - 1);
        return openBrackets > 0 && (namePart(before) || "])'\"`".indexOf(before) >= 0);
    }
}
