package io.effectivelyonce.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits SQL into tokens by the rules that a database has for quotes and comments. Each character of an operator is a
 * separate token, except in {@code ::} and {@code :=}. A named parameter such as {@code :value.price} is one token.
 *
 * <p>For PostgreSQL the tokenizer assumes the default {@code standard_conforming_strings=on}, so a backslash escapes
 * only inside {@code E'..'}. For MySQL a backslash escapes in every string, because the plugins' sessions never begin
 * with NO_BACKSLASH_ESCAPES.
 */
public final class SqlTokenizer {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([\\p{L}_][\\p{L}\\p{N}_]*)?\\$");

    private final String sql;
    private final boolean mySql;

    /** The position of the next character to read. Each method whose name begins with "skip" advances it. */
    private int at;

    private int openBrackets;

    /** How many named parameters have been read. */
    private int parameters;

    private SqlTokenizer(String sql, boolean mySql) {
        this.sql = sql;
        this.mySql = mySql;
    }

    public static SqlTokenizer forPostgres(String sql) {
        return new SqlTokenizer(sql, false);
    }

    /** A comment that MySQL or MariaDB would execute becomes a token. */
    public static SqlTokenizer forMySql(String sql) {
        return new SqlTokenizer(sql, true);
    }

    /**
     * Reads the rest of the text.
     *
     * @throws SqlSyntaxException if a quote or a comment is not closed
     */
    public List<Token> readAll() {
        List<Token> tokens = new ArrayList<>();
        for (int gap = at; skipGap(); gap = at) {
            int start = at;
            int parametersBefore = parameters;
            skipToken();
            int parameter = parameters > parametersBefore ? parametersBefore : -1;
            tokens.add(new Token(sql.substring(gap, start), sql.substring(start, at), start, parameter));
        }
        return tokens;
    }

    /**
     * Reads up to the next {@code ?} outside of quotes and comments, and returns its position, or -1 if there is none.
     */
    public int readToQuestionMark() {
        while (skipGap()) {
            int start = at;
            skipToken();
            if (sql.charAt(start) == '?') {
                return start;
            }
        }
        return -1;
    }

    /** Skips spaces and comments, and returns whether a token follows. */
    private boolean skipGap() {
        while (at < sql.length()) {
            if (Character.isWhitespace(peek(0))) {
                at++;
            } else if (beginsLineComment()) {
                while (at < sql.length() && peek(0) != '\n' && (mySql || peek(0) != '\r')) {
                    at++;
                }
            } else if (sql.startsWith("/*", at) && !beginsExecutableComment()) {
                skipBlockComment();
            } else {
                return true;
            }
        }
        return false;
    }

    private boolean beginsLineComment() {
        boolean dashes = sql.startsWith("--", at);
        return mySql ? peek(0) == '#' || (dashes && peek(2) <= ' ') : dashes;
    }

    private boolean beginsExecutableComment() {
        return mySql && (sql.startsWith("/*!", at) || sql.startsWith("/*M!", at));
    }

    /** Only PostgreSQL nests comments. */
    private void skipBlockComment() {
        int start = at;
        int depth = 0;
        do {
            if (sql.startsWith("/*", at) && (depth == 0 || !mySql)) {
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

    private void skipToken() {
        char first = peek(0);
        if (!mySql && (first == 'e' || first == 'E') && peek(1) == '\'') {
            at++;
            skipQuoted(/* backslashEscapes= */ true);
        } else if (beginsName(first)) {
            while (isInName(peek(0)) || peek(0) == '$') {
                at++;
            }
        } else if (Character.isDigit(first)) {
            while (isInName(peek(0)) || (peek(0) == '.' && !beginsField(peek(1)))) {
                at++;
            }
        } else if (first == '\'' || first == '"' || first == '`') {
            skipQuoted(mySql && first != '`');
        } else if (first == ':') {
            skipColon();
        } else if (first == '$' && !mySql) {
            skipDollar();
        } else if (beginsExecutableComment()) {
            skipBlockComment();
        } else {
            openBrackets += first == '[' ? 1 : first == ']' ? -1 : 0;
            at++;
        }
    }

    private void skipQuoted(boolean backslashEscapes) {
        int start = at;
        char quote = sql.charAt(at++);
        while (at < sql.length()) {
            char next = sql.charAt(at++);
            if ((next == '\\' && backslashEscapes) || (next == quote && peek(0) == quote)) {
                at++;
            } else if (next == quote) {
                return;
            }
        }
        throw new SqlSyntaxException(start, "the quote is not closed");
    }

    private void skipDollar() {
        Matcher opening = DOLLAR_QUOTE.matcher(sql).region(at, sql.length());
        if (!opening.lookingAt()) {
            at++;
            return;
        }
        int closing = sql.indexOf(opening.group(), opening.end());
        if (closing < 0) {
            throw new SqlSyntaxException(at, "the dollar quote is not closed");
        }
        at = closing + opening.group().length();
    }

    private void skipColon() {
        if (peek(1) == ':' || peek(1) == '=') {
            at += 2;
        } else if (beginsField(peek(1)) && !separatesSlice()) {
            do {
                at++;
                skipField();
            } while (peek(0) == '.' && beginsField(peek(1)));
            parameters++;
        } else {
            at++;
        }
    }

    /** Inside brackets, a colon right after an operand separates the bounds of an array slice, as in {@code a[1:n]}. */
    private boolean separatesSlice() {
        return openBrackets > 0 && (isInName(peek(-1)) || "])'\"`".indexOf(peek(-1)) >= 0);
    }

    /** Skips one part of a parameter's name. Such a part is quoted as in a selector, with backticks and backslashes. */
    private void skipField() {
        if (peek(0) != '`') {
            while (isInName(peek(0))) {
                at++;
            }
            return;
        }
        int start = at++;
        while (at < sql.length() && peek(0) != '`') {
            at += peek(0) == '\\' ? 2 : 1;
        }
        if (at++ >= sql.length()) {
            throw new SqlSyntaxException(start, "the backtick is not closed");
        }
    }

    /** Returns the character at this distance from the current position, or a space beyond the end. */
    private char peek(int distance) {
        return at + distance < sql.length() ? sql.charAt(at + distance) : ' ';
    }

    private static boolean beginsField(char first) {
        return beginsName(first) || first == '`';
    }

    private static boolean beginsName(char first) {
        return Character.isLetter(first) || first == '_';
    }

    private static boolean isInName(char character) {
        return beginsName(character) || Character.isDigit(character);
    }
}
