package io.effectivelyonce.source.config;

import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.SqlTokenizer;
import io.effectivelyonce.sql.Token;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A condition or a list of assignments that the user has written. It is parsed only far enough to find its parts and
 * their columns.
 */
public record SqlFragment(String text) {
    private static final int MAX_LENGTH = 10_000;

    /** The words that may stand in the condition of an index, because their result depends on the row alone. */
    private static final Set<String> CONSTANT_WORDS =
            Set.of("and or not is null true false in between like distinct from coalesce lower upper".split(" ", -1));

    /** Throws {@link IllegalArgumentException} for text that could change the statement around it. */
    static SqlFragment parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("is longer than " + MAX_LENGTH + " characters");
        }
        if (text.contains("\\'") || text.contains("\\\"")) {
            throw new IllegalArgumentException("has a backslash before a quote; write the quote twice instead");
        }
        SqlFragment fragment = new SqlFragment(text.strip());
        fragment.check();
        return fragment;
    }

    private void check() {
        int depth = 0;
        int end = 0;
        for (Token token : expression().tokens()) {
            depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
            boolean mySqlComment = token.is("#") && !text.startsWith("#>", token.position());
            if (token.is(";", "?") || token.source().startsWith("$") || mySqlComment || depth < 0) {
                throw stray(token.source().substring(0, 1));
            }
            refuseComment(token.gap());
            end = token.end();
        }
        refuseComment(text.substring(end));
        if (depth != 0) {
            throw new IllegalArgumentException("has a parenthesis that isn't closed");
        }
    }

    private static void refuseComment(String betweenTokens) {
        if (!betweenTokens.isBlank()) {
            throw stray(betweenTokens.strip().substring(0, 2));
        }
    }

    private static IllegalArgumentException stray(String text) {
        return new IllegalArgumentException("has a stray " + text
                + "; write a part of one statement, with closed quotes and without comments or parameters");
    }

    /**
     * The databases would split the text differently only at comments, dollar quotes and escaped quotes, and those are
     * refused.
     */
    private Expression expression() {
        return new Expression(SqlTokenizer.forPostgres(text).readAll());
    }

    private List<String> tokens() {
        return expression().tokens().stream().map(Token::source).toList();
    }

    /** Returns the conditions that must all hold. */
    public List<SqlFragment> conjuncts() {
        return expression().conjuncts().stream().map(this::fragmentOf).toList();
    }

    /** Returns the single assignments of a list. */
    public List<SqlFragment> assignments() {
        return expression().split(",").stream().map(this::fragmentOf).toList();
    }

    private SqlFragment fragmentOf(Expression part) {
        return new SqlFragment(
                part.isEmpty()
                        ? ""
                        : text.substring(
                                part.tokens().get(0).position(), part.last().end()));
    }

    public boolean mentions(String column) {
        return tokens().stream().anyMatch(token -> means(token, column));
    }

    /** Whether one of the assignments sets the column. */
    public boolean assigns(String column) {
        return assignedColumns().stream().anyMatch(assigned -> means(assigned, column));
    }

    /** The expression that one of the assignments assigns to the column. */
    public Optional<SqlFragment> valueOf(String column) {
        return expression().split(",").stream()
                .filter(one ->
                        one.contains("=", ":=") && means(one.tokens().get(0).source(), column))
                .findFirst()
                .map(one -> fragmentOf(one.from(one.find("=", ":=") + 1)));
    }

    /** Whether the expression is one text, whole number or boolean, perhaps with a cast. */
    public boolean isConstant() {
        return text.matches("(?i)((?:'[^']*+')++|-?\\d++|true|false)(::[\\w.\"]++)?");
    }

    /** Whether the condition says only that the column is null. */
    public boolean isNullTestOf(String column) {
        return shape(column).equals("Cisnull");
    }

    /** Whether the condition says only that the column has this literal, or perhaps null. */
    public boolean isTestFor(String column, String literal) {
        return shape(column).matches("(Cisnullor)?(C=L|L=C|coalesceC,L=L)(orCisnull)?")
                && tokens().stream()
                        .filter(token -> isLiteral(token) && !means(token, column))
                        .allMatch(literal::equals);
    }

    /** The columns that the assignments set, as they are written. */
    public List<String> assignedColumns() {
        return assignments().stream()
                .flatMap(assignment -> assignment.tokens().stream().limit(1))
                .toList();
    }

    /**
     * Whether the condition compares the column with constants by {@code =}, {@code IN} or {@code IS NULL}, or negates
     * it.
     */
    public boolean fixes(String column) {
        return shape(column).matches("C=-?L|L=C|Cin[-L,]++|Cisnull|notC|CisnullorC=L|C=LorCisnull");
    }

    /**
     * The tokens in lower case, without parentheses and spaces, with C for the column and L for each literal. For the
     * column {@code status}, {@code (status IS NULL OR status = 0)} yields {@code CisnullorC=L}.
     */
    private String shape(String column) {
        StringBuilder shape = new StringBuilder();
        for (String token : tokens()) {
            shape.append(means(token, column) ? "C" : isLiteral(token) ? "L" : token.toLowerCase(Locale.ROOT));
        }
        return shape.toString().replaceAll("[()]", "");
    }

    /** Whether the result depends on nothing but these columns, and so not on the time or on another table. */
    public boolean dependsOnlyOn(List<String> columns) {
        Predicate<String> known = token -> !Character.isLetter(token.charAt(0))
                || CONSTANT_WORDS.contains(token.toLowerCase(Locale.ROOT))
                || columns.stream().anyMatch(column -> means(token, column));
        List<String> tokens = tokens();
        for (int i = 0; i < tokens.size(); i++) {
            boolean typeOfLiteral = i > 1 && tokens.get(i - 1).equals("::") && isLiteral(tokens.get(i - 2));
            if (!typeOfLiteral && !known.test(tokens.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLiteral(String token) {
        return token.matches("(?is)['\"\\d].*|true|false");
    }

    private static boolean means(String token, String column) {
        String quote = token.substring(0, 1);
        return (quote.equals("\"") || quote.equals("`"))
                ? token.equals(quote + column.replace(quote, quote + quote) + quote)
                : token.equalsIgnoreCase(column);
    }

    static Optional<SqlFragment> of(String option) {
        return Optional.ofNullable(option).filter(text -> !text.isBlank()).map(SqlFragment::parse);
    }
}
