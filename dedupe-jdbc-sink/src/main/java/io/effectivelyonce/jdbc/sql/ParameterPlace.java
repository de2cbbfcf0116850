package io.effectivelyonce.jdbc.sql;

import static io.effectivelyonce.jdbc.sql.StatementOutline.NONE;
import static io.effectivelyonce.jdbc.sql.StatementOutline.OPERATOR_SIGNS;

import io.effectivelyonce.jdbc.sql.StatementOutline.Level;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The place of one parameter in a statement. Only the text is read, so the results apply to both databases. Each method
 * recognises a few plain forms, and returns a negative result for all others.
 *
 * <p>A position is the index of a token. {@code statement.has(index, words)} returns whether that token is one of the
 * words, and is false outside of the statement. Each character of an operator is a token, except in {@code ::}, so an
 * operator's length is also its number of tokens.
 */
public final class ParameterPlace {
    private static final Set<String> EQUALITIES = Set.of("=", "<>", "!=", "<=>");
    private static final Set<String> ORDERINGS = Set.of("<", "<=", ">", ">=");

    /** These words are followed by a whole expression, so a parenthesis after them begins no list of arguments. */
    private static final String[] BEFORE_EXPRESSION =
            "SELECT DISTINCT FROM WHERE HAVING ON AND OR NOT BETWEEN CASE WHEN THEN ELSE".split(" ", -1);

    /** After an operand, these tokens begin an operator, as the signs do. */
    private static final String[] OPERATOR_WORDS =
            "[ . ( AT COLLATE OPERATOR BETWEEN IN LIKE ILIKE SIMILAR NOT IS ISNULL NOTNULL".split(" ", -1);

    private static final String[] NO_COLUMNS =
            "CASE END NULL TRUE FALSE CURRENT_DATE CURRENT_TIME CURRENT_TIMESTAMP LOCALTIME LOCALTIMESTAMP"
                    .split(" ", -1);

    /** These functions can return an argument as it is. */
    private static final Set<String> RETURN_AN_ARGUMENT = Set.of("coalesce", "ifnull", "nullif", "if");

    /** The tokens from the index {@code from} to before the index {@code to}. */
    public record Span(int from, int to) {}

    /**
     * The call of a function or procedure.
     *
     * @param schema is empty if the name has no qualifier
     * @param arguments the number of arguments
     */
    public record Call(String schema, String name, int arguments) {}

    private final Expression statement;
    private final StatementOutline outline;
    private final Token token;

    /** This is the parameter with the needless parentheses around it. */
    private final Span bare;

    private ParameterPlace(Expression statement, StatementOutline outline, int index) {
        this.statement = statement;
        this.outline = outline;
        this.token = statement.tokens().get(index);
        this.bare = withParentheses(new Span(index, index + 1));
    }

    /** Returns the places of a statement's parameters, in their order. */
    public static List<ParameterPlace> in(ParsedSql sql) {
        StatementOutline outline = new StatementOutline(sql.expression());
        return IntStream.range(0, sql.tokens().size())
                .filter(index -> sql.tokens().get(index).isParameter())
                .mapToObj(index -> new ParameterPlace(sql.expression(), outline, index))
                .toList();
    }

    /** Returns the parameter as the statement has it, with its colon. */
    public String written() {
        return token.source();
    }

    /** Returns the number of the parameter's first character in the statement, from 1. */
    public int position() {
        return token.position() + 1;
    }

    public boolean hasCast() {
        boolean isInCast = statement.has(bare.from() - 1, "(") && statement.has(bare.from() - 2, "CAST", "CONVERT");
        return statement.has(bare.to(), "::") || (isInCast && statement.has(bare.to(), "AS", ",", "USING"));
    }

    /** Returns whether the parameter alone is the value that a column gets by an INSERT or an assignment. */
    public boolean isColumnValue() {
        return isColumnValue(bare);
    }

    /** Returns the call of COALESCE if the parameter is one of its arguments, and the call is a column's value. */
    public Optional<Span> coalesceAsColumnValue() {
        return functionOf(bare).equals("coalesce")
                ? Optional.of(withParentheses(around(bare))).filter(this::isColumnValue)
                : Optional.empty();
    }

    /**
     * Returns whether the parameter's value, after any cast, can only be stored whole: it is a column's value or one of
     * the alternatives for it, or an argument of the routine whose call is the statement.
     */
    public boolean isStoredWhole() {
        Span value = withParentheses(withCast());
        boolean callsRoutine = statement.has(0, "CALL", "SELECT")
                && !functionOf(value).isEmpty()
                && outline.levelOf(value.from()).opening == (statement.has(2, ".") ? 4 : 2)
                && outline.levelOf(value.from()).end == statement.size();
        while (RETURN_AN_ARGUMENT.contains(functionOf(value)) || isResultOfCase(value)) {
            value = withParentheses(around(value));
        }
        return callsRoutine || isColumnValue(value);
    }

    /** Returns whether the parameter, after any cast, is only tested by {@code IS [NOT] NULL}. */
    public boolean isTestedForNull() {
        Span value = withCast();
        int last = value.to() + (statement.has(value.to() + 1, "NOT") ? 2 : 1);
        return beginsOperand(value.from()) && statement.has(value.to(), "IS") && statement.has(last, "NULL");
    }

    /** Returns whether the parameter alone is one side of a comparison, and a column alone is the other. */
    public boolean isComparedWithColumn() {
        if (beginsOperand(bare.from()) && precedesColumn()) {
            return true;
        }
        int operator = comparisonBefore();
        return operator != NONE && endsOperand(bare.to()) && endsWithColumn(operator);
    }

    /** Returns whether the parameter is the amount in {@code SET n = n + :amount} or {@code SET n = n - :amount}. */
    public boolean isAmountOfIncrement() {
        int column = bare.from() - 2;
        if (!statement.has(column + 1, "+", "-") || !isColumn(column) || !endsOperand(bare.to())) {
            return false;
        }
        int equals = beginOfName(column) - 1;
        return outline.isAssignment(equals) && nameAt(equals - 1).equals(nameAt(column));
    }

    /** Returns whether the parameter alone is an operand of {@code ||}. */
    public boolean isConcatenated() {
        boolean follows = signsBefore(bare.from()).equals("||");
        boolean precedes = signsAfter(bare.to()).equals("||");
        boolean isWholeOnLeft = follows || beginsOperand(bare.from()) || comparisonBefore() != NONE;
        boolean isWholeOnRight = precedes
                || endsOperand(bare.to())
                || compares(signsAfter(bare.to()))
                || statement.has(bare.to(), "LIKE", "ILIKE");
        return (follows || precedes) && isWholeOnLeft && isWholeOnRight;
    }

    /** Returns the call of which the parameter alone is an argument, by position or by name. */
    public Optional<Call> call() {
        int sign = signsBefore(bare.from()).equals("=>") ? 2 : statement.has(bare.from() - 1, ":=") ? 1 : 0;
        Span argument = sign == 0 ? bare : new Span(Math.max(0, bare.from() - sign - 1), bare.to());
        if (functionOf(argument).isEmpty()) {
            return Optional.empty();
        }
        Level list = outline.levelOf(bare.from());
        String schema = statement.has(list.opening - 2, ".") ? nameAt(list.opening - 3) : "";
        return Optional.of(new Call(schema, nameAt(list.opening - 1), list.commas + 1));
    }

    /**
     * Returns the word before the list of which the parameter, with or without its cast, is one element: the name of a
     * function, {@code array}, {@code any}, {@code in} or {@code not in}. The word is empty if there is no such list.
     */
    public String list() {
        return functionOf(withCast());
    }

    /** Returns whether the parameter is compared by its order. Of a BETWEEN, the value and the lower bound count. */
    public boolean isOrdered() {
        return ORDERINGS.contains(signsBefore(bare.from()))
                || ORDERINGS.contains(signsAfter(bare.to()))
                || statement.has(bare.from() - 1, "BETWEEN")
                || statement.has(bare.to(), "BETWEEN");
    }

    /** Returns whether the parameter is tested for equality with another parameter. */
    public boolean equalsParameter() {
        String before = signsBefore(bare.from());
        String after = signsAfter(bare.to());
        return (EQUALITIES.contains(before) && after.isEmpty() && isParameter(bare.from() - before.length() - 1))
                || (EQUALITIES.contains(after) && isParameter(bare.to() + after.length()));
    }

    /** Returns whether the parameter stands for whole rows, as in {@code (id, sku) in (:pairs)}. */
    public boolean standsForRows() {
        int closing = keywordOfIn() - 1;
        if (!statement.has(closing, ")") || outline.isInClause(bare.from(), "SELECT")) {
            return false;
        }
        Level row = outline.levelOf(closing);
        return row.commas > 0 && !followsFunction(row.opening) && !statement.has(row.opening + 1, "SELECT");
    }

    private boolean isColumnValue(Span span) {
        if (!endsOperand(span.to())) {
            return false;
        }
        Level level = outline.levelOf(span.from());
        boolean isSelected = level.inserts
                && outline.isInClause(span.from(), "SELECT")
                && statement.has(span.from() - 1, "SELECT", "DISTINCT", ",");
        return isSelected || outline.isAssignment(span.from() - 1) || (isElement(span) && isStoredRow(level.opening));
    }

    /** Returns whether the parenthesis opens a row of an INSERT's VALUES, or the values in {@code SET (a, b) = (…)}. */
    private boolean isStoredRow(int opening) {
        if (opening == NONE) {
            return false;
        }
        int equals = opening - (statement.has(opening - 1, "ROW") ? 2 : 1);
        return (outline.levelOf(opening).inserts && outline.isInClause(opening, "VALUES", "VALUE"))
                || (outline.isAssignment(equals) && statement.has(equals - 1, ")"));
    }

    private boolean isResultOfCase(Span span) {
        return statement.has(outline.levelOf(span.from()).opening, "CASE")
                && statement.has(span.from() - 1, "THEN", "ELSE")
                && statement.has(span.to(), "WHEN", "ELSE", "END");
    }

    /** Returns the index at which the comparison begins whose right side has the parameter, or NONE. */
    private int comparisonBefore() {
        int last = bare.from() - 1;
        String signs = signsBefore(bare.from());
        if (!signs.isEmpty()) {
            return compares(signs) ? bare.from() - signs.length() : NONE;
        }
        if (statement.has(last, "LIKE", "ILIKE", "BETWEEN")) {
            return withNot(last);
        }
        if (statement.has(last, "FROM") && statement.has(last - 1, "DISTINCT")) {
            return withNot(last - 1) - 1;
        }
        return outline.betweenOf(last) != NONE ? withNot(outline.betweenOf(last)) : keywordOfIn();
    }

    /** Returns the index of the IN or NOT IN whose list has the parameter as an element, or NONE. */
    private int keywordOfIn() {
        return functionOf(bare).matches("(not )?in") ? withNot(outline.levelOf(bare.from()).opening - 1) : NONE;
    }

    private int withNot(int keyword) {
        return statement.has(keyword - 1, "NOT") ? keyword - 1 : keyword;
    }

    private boolean precedesColumn() {
        String signs = signsAfter(bare.to());
        if (!compares(signs) && !statement.has(bare.to(), "BETWEEN")) {
            return false;
        }
        int column = bare.to() + Math.max(1, signs.length());
        while (statement.has(column + 1, ".")) {
            column += 2;
        }
        return isColumn(column) && endsOperand(column + 1);
    }

    /** Returns whether a column alone is the operand before this index. */
    private boolean endsWithColumn(int end) {
        return isColumn(end - 1) && beginsOperand(beginOfName(end - 1));
    }

    private static boolean compares(String signs) {
        return EQUALITIES.contains(signs) || ORDERINGS.contains(signs);
    }

    /** Returns whether no operator takes the token as its right operand, unless that operator is an equals sign. */
    private boolean beginsOperand(int index) {
        return statement.has(index - 1, BEFORE_EXPRESSION)
                || statement.has(index - 1, "(", "[", ",")
                || signsBefore(index).equals("=");
    }

    /** Returns whether no operator begins at this index. */
    private boolean endsOperand(int index) {
        return !statement.has(index, OPERATOR_SIGNS) && !statement.has(index, OPERATOR_WORDS);
    }

    /** Returns the parameter together with its {@code ::type} or {@code CAST(... AS type)}, if it has one. */
    private Span withCast() {
        if (!hasCast()) {
            return bare;
        }
        if (!statement.has(bare.to(), "::")) {
            return around(bare);
        }
        // Of the types whose names have several words, only one is a string. A type can have a length or brackets.
        int end = Math.min(statement.size(), bare.to() + (statement.has(bare.to() + 2, "VARYING") ? 3 : 2));
        while (statement.has(end, "(", "[") && end + 1 < statement.size()) {
            end = outline.levelOf(end + 1).end;
        }
        return new Span(bare.from(), end);
    }

    /** Returns the operator directly before a token, or an empty text if there is none. */
    private String signsBefore(int index) {
        StringBuilder signs = new StringBuilder();
        for (int i = index - 1; statement.has(i, OPERATOR_SIGNS); i--) {
            signs.insert(0, statement.tokens().get(i).source());
        }
        return signs.toString();
    }

    /** Returns the operator that begins at this index, or an empty text if there is none. */
    private String signsAfter(int index) {
        StringBuilder signs = new StringBuilder();
        for (int i = index; statement.has(i, OPERATOR_SIGNS); i++) {
            signs.append(statement.tokens().get(i).source());
        }
        return signs.toString();
    }

    /** Returns the word before the list of which the expression is a whole element, as {@link #list} does. */
    private String functionOf(Span span) {
        int opening = outline.levelOf(span.from()).opening;
        if (!isElement(span) || !followsFunction(opening)) {
            return "";
        }
        return statement.has(opening - 1, "IN") && statement.has(opening - 2, "NOT") ? "not in" : nameAt(opening - 1);
    }

    private boolean isElement(Span span) {
        return statement.has(span.from() - 1, "(", "[", ",") && statement.has(span.to(), ")", "]", ",");
    }

    private Span withParentheses(Span inner) {
        Span span = inner;
        while (statement.has(span.from() - 1, "(")
                && statement.has(span.to(), ")")
                && !followsFunction(span.from() - 1)
                && !isStoredRow(span.from() - 1)) {
            span = new Span(span.from() - 1, span.to() + 1);
        }
        return span;
    }

    /** Returns the call, parentheses or CASE around the expression, which must not be at the outermost level. */
    private Span around(Span span) {
        Level level = outline.levelOf(span.from());
        return new Span(followsFunction(level.opening) ? level.opening - 1 : level.opening, level.end);
    }

    private boolean followsFunction(int opening) {
        return statement.has(opening, "(", "[")
                && isName(opening - 1)
                && !statement.has(opening - 1, BEFORE_EXPRESSION);
    }

    /** Returns the index of a name's first qualifier, or of the name itself if it has none. */
    private int beginOfName(int name) {
        int begin = name;
        while (statement.has(begin - 1, ".")) {
            begin -= 2;
        }
        return begin;
    }

    private boolean isColumn(int index) {
        return isName(index) && (statement.has(index - 1, ".") || !statement.has(index, NO_COLUMNS));
    }

    /** Returns the name at this index, or an empty text if the token is none. */
    private String nameAt(int index) {
        return isName(index) ? statement.tokens().get(index).name() : "";
    }

    private boolean isParameter(int index) {
        return index >= 0
                && index < statement.size()
                && statement.tokens().get(index).isParameter();
    }

    private boolean isName(int index) {
        return index >= 0
                && index < statement.size()
                && statement.tokens().get(index).isName();
    }
}
