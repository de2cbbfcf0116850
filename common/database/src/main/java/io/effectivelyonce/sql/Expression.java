package io.effectivelyonce.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A sequence of adjacent tokens: a statement or any part of one. The methods recognise simple forms and assume that the
 * SQL is valid.
 */
public record Expression(List<Token> tokens) {
    public static final Expression NONE = new Expression(List.of());

    private static final Pattern RELATIVE_TIME =
            Pattern.compile("(?i)(?<![a-z_])(now|today|tomorrow|yesterday)(?![a-z_])");

    public boolean isEmpty() {
        return tokens.isEmpty();
    }

    public int size() {
        return tokens.size();
    }

    /** Returns whether the token at this index is one of the words. Returns false if the index is out of range. */
    public boolean has(int index, String... words) {
        return index >= 0 && index < size() && tokens.get(index).is(words);
    }

    public Expression part(int from, int to) {
        return new Expression(tokens.subList(Math.min(from, to), to));
    }

    public Expression from(int index) {
        return part(index, size());
    }

    public Token last() {
        return tokens.get(size() - 1);
    }

    /**
     * Returns the index after a token. If the token opens parentheses, brackets or a CASE, returns the index after
     * their end.
     */
    public int after(int index) {
        Deque<String> closers = new ArrayDeque<>();
        int at = index;
        do {
            if (!closers.isEmpty() && hasKeyword(at, closers.peek())) {
                closers.pop();
            } else if (hasKeyword(at, "(", "[", "CASE")) {
                closers.push(has(at, "(") ? ")" : has(at, "[") ? "]" : "END");
            }
            at++;
        } while (!closers.isEmpty() && at < size());
        return at;
    }

    /**
     * After a dot, a keyword is the name of a column and a star is not an operator. FROM is no keyword in IS DISTINCT
     * FROM.
     */
    private boolean isKeyword(int index) {
        boolean qualified = has(index - 1, ".") && (tokens.get(index).isName() || has(index, "*"));
        return !qualified && !(has(index - 1, "DISTINCT") && has(index, "FROM"));
    }

    private boolean hasKeyword(int index, String... words) {
        return has(index, words) && isKeyword(index);
    }

    /**
     * Returns the index of the first of these words outside of parentheses, brackets and CASE, or the size if there is
     * none.
     */
    public int find(String... words) {
        int at = 0;
        while (at < size() && !hasKeyword(at, words)) {
            at = after(at);
        }
        return at;
    }

    /** Returns whether one of these words stands outside of parentheses, brackets and CASE. */
    public boolean contains(String... words) {
        return find(words) < size();
    }

    /**
     * Returns the parts between these words, ignoring words in parentheses, brackets and CASE. There is always at least
     * one part.
     */
    public List<Expression> split(String... words) {
        return split(at -> has(at, words));
    }

    /** Returns the parts between the tokens whose indexes the predicate accepts. */
    public List<Expression> split(IntPredicate separates) {
        List<Expression> parts = new ArrayList<>();
        int begin = 0;
        for (int at = 0; at < size(); at = after(at)) {
            if (isKeyword(at) && separates.test(at)) {
                parts.add(part(begin, at));
                begin = at + 1;
            }
        }
        parts.add(from(begin));
        return parts;
    }

    /** Returns a test for the indexes of the ANDs that join two conditions, and not the two limits of a BETWEEN. */
    public IntPredicate joinsByAnd() {
        BitSet joining = new BitSet();
        boolean awaitsLimit = false;
        for (int at = 0; at < size(); at = after(at)) {
            if (hasKeyword(at, "AND", "BETWEEN")) {
                joining.set(at, has(at, "AND") && !awaitsLimit);
                awaitsLimit = has(at, "BETWEEN");
            }
        }
        return joining::get;
    }

    /** Returns the conditions that must all hold for this condition to hold. A condition with OR is not divided. */
    public List<Expression> conjuncts() {
        return contains("OR") ? List.of(this) : split(joinsByAnd());
    }

    /** Returns the index of the parameter if the expression is {@code :name}. */
    public Optional<Integer> bareParameter() {
        return parameter().filter(index -> size() == 1);
    }

    /** Returns the index of the parameter if the expression is {@code :name} or {@code :name::type}. */
    public Optional<Integer> parameter() {
        return (size() == 1 || (size() == 3 && has(1, "::"))) && tokens.get(0).isParameter()
                ? Optional.of(tokens.get(0).parameter())
                : Optional.empty();
    }

    /**
     * Returns the parameter or integer literal that remains when minus signs and parentheses are removed, as in
     * {@code -(:amount)}.
     */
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

    /** Returns the column's name if the expression is {@code name} or {@code qualifier.name}. */
    public Optional<String> column(String qualifier) {
        boolean qualified = size() == 3 && has(1, ".") && tokens.get(0).name().equals(qualifier);
        return (qualified || size() == 1) && tokens.get(size() - 1).isName()
                ? Optional.of(tokens.get(size() - 1).name())
                : Optional.empty();
    }

    /** Returns whether the expression is {@code EXCLUDED.column}. */
    public boolean isExcluded(String column) {
        return size() == 3 && column("excluded").equals(Optional.of(column));
    }

    /** Returns whether the expression is one string literal or one integer literal. */
    public boolean isLiteral() {
        return size() == 1
                && (tokens.get(0).isInteger() || tokens.get(0).source().startsWith("'"));
    }

    /**
     * Returns whether a string literal has a word such as 'now', which PostgreSQL may replace with the time of the
     * transaction that parses the literal.
     */
    public boolean hasRelativeTime() {
        return tokens.stream()
                .anyMatch(token -> !token.isName()
                        && !token.isParameter()
                        && RELATIVE_TIME.matcher(token.source()).find());
    }

    /** Returns the identifiers and keywords, except the qualifiers, such as {@code t} in {@code t.id}. */
    public Set<String> names() {
        return names(i -> !has(i + 1, ".") || has(i + 2, "*"));
    }

    /**
     * Returns the names that precede an opening parenthesis. They include the names of all functions that the
     * expression calls.
     */
    public Set<String> calls() {
        return names(i -> has(i + 1, "("));
    }

    /**
     * Returns the names that follow a dot. If {@code t.f} is not a column, PostgreSQL calls the function {@code f(t)}.
     */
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

    /** Returns whether the two expressions have the same text, apart from spaces and comments. */
    public boolean sameAs(Expression other) {
        return size() == other.size()
                && IntStream.range(0, size())
                        .allMatch(i -> tokens.get(i)
                                .source()
                                .equals(other.tokens.get(i).source()));
    }

    /**
     * Returns the text for PostgreSQL's JDBC driver, which needs the operator {@code ?} doubled.
     *
     * @param replacements the text that replaces each parameter, and any other token that is to change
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
