package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A configured statement, split into tokens. Parameters are always bound: the text sent to the server
 * never depends on a record.
 */
public final class ParsedSql {

    private final List<NamedParameter> parameters;
    private final String verb;
    private final String end;
    private final List<Token> tokens;

    /** @param end the spaces, comments and semicolon after the last token */
    ParsedSql(List<Token> tokens, List<NamedParameter> parameters, String verb, String end) {
        this.tokens = List.copyOf(tokens);
        this.parameters = List.copyOf(parameters);
        this.verb = verb;
        this.end = end;
    }

    /**
     * Parses a statement.
     *
     * @throws SqlSyntaxException with the position of the problem
     */
    public static ParsedSql parse(String sql, IdentifierSyntax syntax) {
        SqlLexer lexer = switch (syntax) {
            case POSTGRES -> new PostgresLexer(sql);
            case MYSQL -> new MySqlLexer(sql);
        };
        return lexer.parse();
    }

    /** The parameters in order of appearance; a name that occurs twice is listed twice. */
    public List<NamedParameter> parameters() {
        return parameters;
    }

    /**
     * The parameters with these names.
     *
     * @param names as in the statement, with or without the colon; {@code *} for all
     * @throws IllegalArgumentException if the statement has no such parameter
     */
    public Set<NamedParameter> named(List<String> names) {
        if (names.contains("*")) {
            return new HashSet<>(parameters);
        }
        Set<NamedParameter> found = new HashSet<>();
        for (String name : names) {
            String bare = name.startsWith(":") ? name.substring(1) : name;
            NamedParameter parameter = NamedParameter.parse(bare);
            parameters.stream()
                    .filter(candidate -> candidate.toString().equals(parameter.toString()))
                    .forEach(found::add);
            if (found.stream().noneMatch(candidate -> candidate.toString().equals(parameter.toString()))) {
                throw new IllegalArgumentException("the statement has no parameter :" + bare);
            }
        }
        return found;
    }

    public List<Token> tokens() {
        return tokens;
    }

    /** The first word of the statement, in capitals. */
    public String verb() {
        return verb;
    }

    /** The statement in the driver's syntax. */
    public String driverText() {
        StringBuilder text = new StringBuilder();
        boolean afterParameter = false;
        for (Token token : tokens) {
            // without a space the driver would mistake the parameter for the operator after it
            String questionMark = afterParameter && token.gap().isEmpty() ? " ??" : "??";
            text.append(token.gap()).append(token.isParameter() ? "?" : token.is("?") ? questionMark : token.source());
            afterParameter = token.isParameter();
        }
        return text.append(end).toString();
    }

    /** The statement with another text in place of each parameter. */
    String withParametersAs(String other) {
        return text(token -> token.isParameter() ? other : token.source());
    }

    private String text(Function<Token, String> source) {
        return tokens.stream().map(token -> token.gap() + source.apply(token)).collect(Collectors.joining("", "", end));
    }

    /** The same up to its last token. The driver would take a comment after the semicolon for a second statement. */
    public String bareDriverText() {

        String text = driverText();
        return text.substring(0, text.length() - end.length());
    }

    /** The statement as it was configured. */
    @Override
    public String toString() {
        return text(Token::source);
    }
}
