package io.effectivelyonce.jdbc.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds the tokens and the named parameters of a statement. A subclass knows the quotes and comments of a database. */
abstract class SqlLexer {

    final String sql;
    private final List<String> verbs;
    private final List<NamedParameter> parameters = new ArrayList<>();
    private final List<Token> tokens = new ArrayList<>();
    private int tokenEnd;
    int at;

    private String verb = "";
    private boolean ended;

    SqlLexer(String sql, List<String> verbs) {
        this.sql = sql;
        this.verbs = verbs;
    }

    /** Skips a comment, if one begins here. */
    abstract boolean comment();

    /** Reads a token that is no word. */
    abstract void sign(char c);

    /** Reads what belongs to the word before it. */
    void afterWord(String word) {}

    ParsedSql parse() {
        while (at < sql.length()) {
            step();
        }
        if (verb.isEmpty()) {
            throw new SqlSyntaxException(0, "there is no statement");
        }
        return new ParsedSql(tokens, parameters, verb, sql.substring(tokenEnd));
    }

    private void step() {
        char c = sql.charAt(at);
        if (comment()) {
            return;
        }
        if (Character.isWhitespace(c)) {
            at++;
        } else if (c == ';') {
            ended = true;
            at++;
        } else if (ended) {
            throw new SqlSyntaxException(
                    at, "text follows the semicolon; give each statement a name and an sql option of its own");
        } else {
            token(c);
        }
    }

    private void token(char c) {
        int start = at;
        int parameter = parameters.size();
        if (nameStart(c)) {
            word();
        } else if (verb.isEmpty()) {
            throw notAVerb(at);
        } else {
            sign(c);
        }
        tokens.add(new Token(
                sql.substring(tokenEnd, start),
                sql.substring(start, at),
                start,
                parameters.size() > parameter ? parameter : -1));
        tokenEnd = at;
    }

    private void word() {
        int start = at;
        while (at < sql.length() && (namePart(sql.charAt(at)) || sql.charAt(at) == '$')) {
            at++;
        }
        String word = sql.substring(start, at);
        if (verb.isEmpty()) {
            verb = word.toUpperCase(Locale.ROOT);
            if (!verbs.contains(verb)) {
                throw notAVerb(start);
            }
        }
        afterWord(word);
    }

    /** Transaction control would separate the claim from the rows written, and settings would affect later events. */
    private SqlSyntaxException notAVerb(int position) {
        return new SqlSyntaxException(
                position,
                "a statement starts with " + String.join(", ", verbs.subList(0, verbs.size() - 1)) + " or "
                        + verbs.get(verbs.size() - 1));
    }

    void numberOrSign() {
        boolean number = Character.isDigit(sql.charAt(at++));
        while (number && at < sql.length() && namePart(sql.charAt(at))) {
            at++;
        }
    }

    void quoted(char quote, boolean backslashEscapes) {
        int start = at++;
        while (at < sql.length()) {
            char c = sql.charAt(at++);
            if (c == '\\' && backslashEscapes) {
                at++;
            } else if (c == quote) {
                if (at < sql.length() && sql.charAt(at) == quote) {
                    at++;
                } else {
                    return;
                }
            }
        }
        throw new SqlSyntaxException(start, "the quote is not closed");
    }

    void lineComment(String ends) {
        while (at < sql.length() && ends.indexOf(sql.charAt(at)) < 0) {
            at++;
        }
    }

    void colon(boolean mayBeParameter) {
        char next = at + 1 < sql.length() ? sql.charAt(at + 1) : ' ';
        if (next == ':' || next == '=') {
            at += 2;
        } else if ((nameStart(next) || next == '`') && mayBeParameter) {
            parameter();
        } else {
            at++;
        }
    }

    private void parameter() {
        int start = at;
        int end = name(at + 1);
        while (end + 1 < sql.length()
                && sql.charAt(end) == '.'
                && (nameStart(sql.charAt(end + 1)) || sql.charAt(end + 1) == '`')) {
            end = name(end + 1);
        }
        parameters.add(NamedParameter.parseAt(start, sql.substring(start + 1, end)));
        at = end;
    }

    private int name(int from) {
        int end = from;
        if (sql.charAt(from) != '`') {
            while (end < sql.length() && namePart(sql.charAt(end))) {
                end++;
            }
            return end;
        }
        end++;
        while (end < sql.length() && sql.charAt(end) != '`') {
            end += sql.charAt(end) == '\\' ? 2 : 1;
        }
        if (end >= sql.length()) {
            throw new SqlSyntaxException(from, "the backtick is not closed");
        }
        return end + 1;
    }

    private static boolean nameStart(char c) {
        return Character.isLetter(c) || c == '_';
    }

    static boolean namePart(char c) {
        return nameStart(c) || Character.isDigit(c);
    }
}
