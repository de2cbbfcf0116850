package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.SqlSyntaxException;
import io.effectivelyonce.sql.SqlTokenizer;
import io.effectivelyonce.sql.Token;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** One statement of the configuration, split into tokens, with its named parameters. */
public final class ParsedSql {
    /** Transaction control would separate the claim from the rows written, and settings would affect later events. */
    private static final List<String> POSTGRES_VERBS =
            List.of("INSERT", "UPDATE", "DELETE", "MERGE", "SELECT", "WITH", "CALL", "VALUES");

    private static final List<String> MYSQL_VERBS =
            List.of("INSERT", "REPLACE", "UPDATE", "DELETE", "SELECT", "WITH", "CALL");

    private final String text;

    /** The tokens of the statement, without semicolons. */
    private final Expression all;

    private final List<NamedParameter> parameters;

    private ParsedSql(String text, Expression all) {
        this.text = text;
        this.all = all;
        this.parameters = all.tokens().stream()
                .filter(Token::isParameter)
                .map(NamedParameter::of)
                .toList();
    }

    /**
     * Parses a statement.
     *
     * @throws SqlSyntaxException with the position of the problem
     */
    public static ParsedSql parse(String sql, IdentifierSyntax syntax) {
        boolean mySql = syntax == IdentifierSyntax.MYSQL;
        SqlTokenizer tokenizer = mySql ? SqlTokenizer.forMySql(sql) : SqlTokenizer.forPostgres(sql);
        Expression all = new Expression(List.copyOf(tokenizer.readAll()));
        for (int at = 0; at < all.size(); at++) {
            refuseIf(
                    all.has(at - 1, ";") && !all.has(at, ";"),
                    all.tokens().get(at),
                    "text follows the semicolon; give each statement a name and an sql option of its own");
            if (mySql) {
                checkForMySql(sql, all.tokens().get(at));
            } else {
                checkForPostgres(all, at);
            }
        }
        Expression statement = new Expression(
                all.tokens().stream().filter(token -> !token.is(";")).toList());
        checkVerb(statement, mySql ? MYSQL_VERBS : POSTGRES_VERBS);
        return new ParsedSql(sql, statement);
    }

    private static void checkVerb(Expression statement, List<String> verbs) {
        if (statement.isEmpty()) {
            throw new SqlSyntaxException(0, "there is no statement");
        }
        refuseIf(
                verbs.stream().noneMatch(verb -> statement.has(0, verb)),
                statement.tokens().get(0),
                "a statement starts with " + String.join(", ", verbs.subList(0, verbs.size() - 1)) + " or "
                        + verbs.get(verbs.size() - 1));
    }

    private static void checkForMySql(String sql, Token token) {
        refuseIf(token.is("?"), token, "name the parameter, as in :quantity");
        refuseIf(
                token.source().startsWith("/*"), token, "the server would execute this comment; write it as plain SQL");
        // The server reads two minus signs here, but a driver may read a comment.
        refuseIf(
                sql.startsWith("--", token.position()),
                token,
                "write a space after -- for a comment, or between two minus signs");
    }

    private static void checkForPostgres(Expression all, int at) {
        Token token = all.tokens().get(at);
        boolean operandFollows = at + 1 < all.size() && !all.has(at + 1, ",", ")", ";");
        refuseIf(
                token.is("?") && !operandFollows,
                token,
                "name the parameter, as in :quantity; a question mark alone is read as an operator");
        refuseIf(token.is("$"), token, "parameters have names here, not numbers; write :quantity, for example");
    }

    private static void refuseIf(boolean wrong, Token token, String problem) {
        if (wrong) {
            throw new SqlSyntaxException(token.position(), problem);
        }
    }

    /** Returns the parameters in order of appearance. A name that occurs twice is listed twice. */
    public List<NamedParameter> parameters() {
        return parameters;
    }

    /** Returns whether a parameter is the event ID or is derived from it. */
    public boolean bindsEventId() {
        return parameters.stream().anyMatch(NamedParameter::isFromEventId);
    }

    /**
     * Returns the parameters that have these names.
     *
     * @param names the names as in the statement, with or without the colon, or {@code *} for all parameters
     * @throws IllegalArgumentException if the statement has no such parameter
     */
    public Set<NamedParameter> named(List<String> names) {
        if (names.contains("*")) {
            return new HashSet<>(parameters);
        }
        Set<NamedParameter> found = new HashSet<>();
        for (String name : names) {
            String bare = name.startsWith(":") ? name.substring(1) : name;
            String wanted = NamedParameter.parse(bare).toString();
            List<NamedParameter> matches = parameters.stream()
                    .filter(each -> each.toString().equals(wanted))
                    .toList();
            if (matches.isEmpty()) {
                throw new IllegalArgumentException("the statement has no parameter :" + bare);
            }
            found.addAll(matches);
        }
        return found;
    }

    /** Returns the whole statement without its semicolon. */
    public Expression expression() {
        return all;
    }

    public List<Token> tokens() {
        return all.tokens();
    }

    /** Returns the first word of the statement, in capitals. */
    public String verb() {
        return tokens().get(0).source().toUpperCase(Locale.ROOT);
    }

    /** Returns the statement with a question mark for each parameter. */
    public String driverText() {
        return bareDriverText() + text.substring(all.last().end());
    }

    /**
     * Returns {@link #driverText} up to its last token. The driver would take a comment after the semicolon for a
     * second statement.
     */
    public String bareDriverText() {
        Map<Token, String> replacements = new HashMap<>();
        for (int at = 0; at < all.size(); at++) {
            Token token = tokens().get(at);
            if (token.isParameter()) {
                // Without a space, the driver would parse the parameter as part of the operator ? after it.
                boolean touchesOperator =
                        all.has(at + 1, "?") && tokens().get(at + 1).gap().isEmpty();
                replacements.put(token, touchesOperator ? "? " : "?");
            }
        }
        return all.driverText(replacements);
    }

    /** Returns the statement as it was configured. */
    @Override
    public String toString() {
        return text;
    }
}
