package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A configured statement, split into plain text and named parameters. Parameters are always bound: the text sent to the server
 * never depends on a record.
 */
public final class ParsedSql {

    /** A part of the statement. */
    sealed interface Piece {
        /** As it was configured. */
        String source();

        /** As the driver needs it. */
        String driverText();
    }

    /** Text between parameters. */
    record Text(String source) implements Piece {
        @Override
        public String driverText() {
            return source;
        }
    }

    /** The question mark of an operator such as {@code ?|}, which the driver would take for a parameter. */
    record QuestionMark() implements Piece {
        @Override
        public String source() {
            return "?";
        }

        @Override
        public String driverText() {
            return "??";
        }
    }

    /** A named parameter. */
    record Placeholder(String source, NamedParameter parameter) implements Piece {
        @Override
        public String driverText() {
            return "?";
        }
    }

    private final List<Piece> pieces;
    private final List<NamedParameter> parameters;
    private final String verb;
    private final List<Token> tokens;

    private ParsedSql(List<Piece> pieces, String verb, List<Token> tokens) {
        this.tokens = List.copyOf(tokens);
        this.verb = verb;
        this.pieces = List.copyOf(pieces);
        this.parameters = pieces.stream()
                .filter(Placeholder.class::isInstance)
                .map(piece -> ((Placeholder) piece).parameter())
                .toList();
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
        return new ParsedSql(lexer.pieces(), lexer.verb(), lexer.tokens());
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

    /** The statement in its parts. */
    List<Piece> pieces() {
        return pieces;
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
        boolean afterPlaceholder = false;
        for (Piece piece : pieces) {
            // without a space the driver would mistake the parameter for the operator after it
            text.append(afterPlaceholder && piece instanceof QuestionMark ? " " : "")
                    .append(piece.driverText());
            afterPlaceholder = piece instanceof Placeholder;
        }
        return text.toString();
    }

    /** The same up to its last token. The driver would take a comment after the semicolon for a second statement. */
    public String bareDriverText() {
        Token last = tokens.get(tokens.size() - 1);
        int rest = toString().length() - last.position() - last.source().length();
        String text = driverText();
        return text.substring(0, text.length() - rest);
    }

    /** The statement as it was configured. */
    @Override
    public String toString() {
        return pieces.stream().map(Piece::source).collect(Collectors.joining());
    }
}
