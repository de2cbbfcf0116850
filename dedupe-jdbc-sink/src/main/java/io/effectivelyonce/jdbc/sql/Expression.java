package io.effectivelyonce.jdbc.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Adjacent tokens of a statement that the server has accepted. Only simple forms are recognised; of the rest only the names are known. */
public record Expression(List<Token> tokens) {
    static final Expression NONE = new Expression(List.of());

    private static final Pattern RELATIVE_TIME =
            Pattern.compile("(?i)(?<![a-z_])(now|today|tomorrow|yesterday)(?![a-z_])");

    public boolean isEmpty() {
        return tokens.isEmpty();
    }

    public int size() {
        return tokens.size();
    }

    /** Whether there is a token at this index, and it is one of the words. */
    public boolean has(int index, String... words) {
        return index >= 0 && index < size() && tokens.get(index).is(words);
    }

    public Expression part(int from, int to) {
        return new Expression(tokens.subList(Math.min(from, to), to));
    }

    Expression from(int index) {
        return part(index, size());
    }

    /** The index of the first of these words outside of brackets and CASE; the size if there is none. */
    public int find(String... words) {
        int depth = 0;
        for (int i = 0; i < size(); i++) {
            // after a dot a keyword is a name, and IS DISTINCT FROM is an operator
            boolean name = tokens.get(i).isName() && has(i - 1, ".", "DISTINCT");
            if (!name && depth == 0 && has(i, words)) {
                return i;
            }
            depth += name ? 0 : tokens.get(i).nesting();
        }
        return size();
    }

    List<Expression> split(String separator) {
        List<Expression> parts = new ArrayList<>();
        Expression rest = this;
        while (!rest.isEmpty()) {
            int end = rest.find(separator);
            parts.add(rest.part(0, end));
            rest = rest.from(end + 1);
        }
        return parts;
    }

    /** The index of the parameter, if this is {@code :name}. */
    public Optional<Integer> bareParameter() {
        return parameter().filter(index -> size() == 1);
    }

    /** The index of the parameter, if this is {@code :name} or {@code :name::type}. */
    public Optional<Integer> parameter() {
        return (size() == 1 || (size() == 3 && has(1, "::"))) && tokens.get(0).isParameter()
                ? Optional.of(tokens.get(0).parameter())
                : Optional.empty();
    }

    /** The parameter or integer of which this consists, apart from signs and parentheses. */
    public Optional<Token> signedOperand() {
        if (has(0, "-")) {
            return from(1).signedOperand();
        }
        if (has(0, "(") && has(size() - 1, ")")) {
            return part(1, size() - 1).signedOperand();
        }
        return parameter().isPresent() || (size() == 1 && tokens.get(0).isInteger())
                ? Optional.of(tokens.get(0))
                : Optional.empty();
    }

    /** The name, if this is {@code name} or {@code qualifier.name}. */
    public Optional<String> column(String qualifier) {
        boolean qualified = size() == 3 && has(1, ".") && tokens.get(0).name().equals(qualifier);
        return (qualified || size() == 1) && tokens.get(size() - 1).isName()
                ? Optional.of(tokens.get(size() - 1).name())
                : Optional.empty();
    }

    /** Whether this is {@code EXCLUDED.column}. */
    public boolean isExcluded(String column) {
        return size() == 3 && column("excluded").equals(Optional.of(column));
    }

    /** Whether this is a string or an integer. */
    public boolean isLiteral() {
        return size() == 1
                && (tokens.get(0).isInteger() || tokens.get(0).source().startsWith("'"));
    }

    /** Whether a string has a word such as 'now', which PostgreSQL may replace with the time of the transaction that parses it. */
    public boolean hasRelativeTime() {
        return tokens.stream()
                .anyMatch(token -> !token.isName()
                        && !token.isParameter()
                        && RELATIVE_TIME.matcher(token.source()).find());
    }

    /** The names and keywords, without those that only qualify another name. */
    public Set<String> names() {
        return names(i -> !has(i + 1, ".") || has(i + 2, "*"));
    }

    /** The names before an opening parenthesis, which include those of the functions that are called. */
    public Set<String> calls() {
        return names(i -> has(i + 1, "("));
    }

    /** The names after a dot. One that is no column may be a function, which is called with the row. */
    public Set<String> qualifiedNames() {
        return names(i -> has(i - 1, "."));
    }

    private Set<String> names(IntPredicate where) {
        return IntStream.range(0, size())
                .filter(where)
                .mapToObj(tokens::get)
                .filter(Token::isName)
                .map(Token::name)
                .collect(Collectors.toSet());
    }

    /** Whether both are written alike, apart from spaces and comments. */
    public boolean sameAs(Expression other) {
        return size() == other.size()
                && IntStream.range(0, size())
                        .allMatch(i -> tokens.get(i)
                                .source()
                                .equals(other.tokens.get(i).source()));
    }

    /**
     * The text in the driver's syntax.
     *
     * @param replacements the text for the parameters, and for other tokens that are replaced
     */
    public String driverText(Map<Token, String> replacements) {
        StringBuilder text = new StringBuilder();
        for (Token token : tokens) {
            String plain = token.is("?") ? "??" : token.source();
            text.append(token.gap()).append(replacements.getOrDefault(token, plain));
        }
        return text.toString();
    }
}
