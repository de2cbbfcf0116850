package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.Optional;
import java.util.Set;

/**
 * The place of one parameter in a statement. Only the text is read, so the answers hold for both databases. A form that
 * isn't recognised counts as not {@linkplain #isPlain plain}.
 *
 * <p>A position is the index of a token. {@code statement.has(index, words)} tells whether that token is one of the
 * words, and is false outside of the statement. {@code statement.after(index)} skips the token, or all that it opens.
 * Each character of an operator is a token, except in {@code ::}, so an operator's length is also its number of tokens.
 */
public final class ParameterPlace {
    private static final String[] OPERATOR_SIGNS = {
        "=", "<", ">", "!", "+", "-", "*", "/", "%", "^", "|", "&", "#", "@", "~", "?", "::"
    };

    /** With these operators a parameter gets the type of a column on the other side. An assignment is among them. */
    private static final Set<String> TYPED_BY_COLUMN = Set.of("=", "<>", "!=", "<", "<=", ">", ">=", "<=>", "||");

    private static final Set<String> EQUALITIES = Set.of("=", "<>", "!=", "<=>");

    private static final Set<String> NO_COMPARISON = Set.of("", "||", "::");

    private static final String[] CLAUSES = {"SET", "VALUES", "SELECT", "FROM", "USING", "ON", "WHERE", "WHEN"};

    /** An array in the parentheses after these words is passed on. Any other function may look at its elements. */
    private static final String[] PASS_ON_ARRAY = {"VALUES", "ROW", "CAST", "COALESCE", "ARRAY_CAT"};

    private static final String[] TYPES_WITH_FRACTION = {
        "numeric", "decimal", "real", "double", "float", "float4", "float8"
    };

    /** A parenthesis after one of these words begins no list of arguments. */
    private static final String[] BEFORE_EXPRESSION = {
        "SELECT",
        "DISTINCT",
        "FROM",
        "WHERE",
        "HAVING",
        "ON",
        "AND",
        "OR",
        "NOT",
        "BETWEEN",
        "CASE",
        "WHEN",
        "THEN",
        "ELSE"
    };

    /** These functions return an argument, with at most a few characters replaced. */
    private static final Set<String> RETURN_AN_ARGUMENT =
            Set.of("coalesce", "ifnull", "nullif", "if", "trim", "btrim", "replace");

    /** The tokens from the index {@code from} to before the index {@code to}. */
    private record Span(int from, int to) {}

    private final Expression statement;
    private final int tokenIndex;

    /** This is the parameter with the needless parentheses around it. */
    private final Span bare;

    /** @param index the parameter's index among the parameters of the statement */
    public ParameterPlace(ParsedSql sql, int index) {
        this.statement = sql.expression();
        int token = 0;
        while (statement.tokens().get(token).parameter() != index) {
            token++;
        }
        this.tokenIndex = token;
        this.bare = withParentheses(new Span(tokenIndex, tokenIndex + 1));
    }

    /** Returns the parameter as the statement has it, with its colon. */
    public String written() {
        return statement.tokens().get(tokenIndex).source();
    }

    public boolean hasCast() {
        return castOf(bare).isPresent();
    }

    /**
     * Returns whether the statement says what the parameter's type is: the parameter has a cast, is the value of a
     * column, or is directly compared with or appended to a column.
     */
    public boolean isPlain() {
        Span value = asResult();
        return hasCast()
                || isInserted(value)
                || isAssignedInRow(value)
                || followsColumn(value)
                || precedesColumn(value)
                || isListedAfterColumn();
    }

    /** Returns the type to which the parameter's value is cast later, as in {@code nullif(:at, '')::timestamp}. */
    public Optional<String> laterCast() {
        return castOf(asResult());
    }

    /**
     * Returns whether the parameter is anywhere in the left or the right operand of a division that may be one of
     * integers. It isn't if that operand is cast to a type with fractions, or the other one is a literal such as 2.0.
     */
    public boolean isInDivision() {
        if (onlyChoosesOrRounds()) {
            return false;
        }
        for (Span span = bare; span != null && !isCastToFraction(span); span = around(span)) {
            String signs = signsBefore(span);
            if (signs.matches("/-?")) {
                return !isFraction(span.from() - signs.length() - 1);
            }
            int afterProduct = afterFactors(span);
            if (statement.has(afterProduct, "/")) {
                return !isFraction(afterProduct + 1);
            }
        }
        return false;
    }

    public boolean precedesTimeZone() {
        return (statement.has(bare.to(), "AT") && statement.has(bare.to() + 1, "TIME"))
                || (functionOf(bare).equals("timezone") && statement.has(bare.to(), ")"));
    }

    /** Returns whether one of these operators stands directly before or after the parameter. */
    public boolean isBeside(String... operators) {
        Set<String> wanted = Set.of(operators);
        return wanted.contains(signsBefore(bare)) || wanted.contains(signsAfter(bare));
    }

    /** Returns whether the parameter is compared by its order. Of a BETWEEN, the value and the lower bound count. */
    public boolean isOrdered() {
        return isBeside("<", "<=", ">", ">=")
                || statement.has(bare.from() - 1, "BETWEEN")
                || statement.has(bare.to(), "BETWEEN");
    }

    /**
     * Returns the word before the list of which the parameter, with or without its cast, is one element: the name of a
     * function, {@code array}, {@code in} or {@code not in}. The word is empty if there is no such list.
     */
    public String list() {
        return functionOf(withCast());
    }

    /**
     * Returns whether the parameter is anywhere in the parentheses after IN, ANY, ALL or a test for equality. It
     * doesn't count there if it is read as JSON, or if it is itself compared with a column, as in a subquery's WHERE.
     */
    public boolean isWithinComparedValues() {
        if (isJson(bare)) {
            return false;
        }
        for (Span span = hasCast() ? withCast() : new Span(tokenIndex, tokenIndex + 1);
                span != null;
                span = around(span)) {
            if (isJson(span)) {
                return false;
            }
            if (statement.has(span.from(), "IN", "ANY", "SOME", "ALL")
                    || (statement.has(span.from(), "(")
                            && EQUALITIES.contains(signsBefore(span))
                            && !isAssigned(span))) {
                return true;
            }
            if (followsColumn(span) || precedesColumn(span)) {
                return false;
            }
        }
        return false;
    }

    /** Returns whether the parameter is an element of an array that isn't compared, but is part of a stored value. */
    public boolean isInStoredArray() {
        if (!list().equals("array") || isWithinComparedValues()) {
            return false;
        }
        Span array = around(withCast());
        return (isAssigned(array) || NO_COMPARISON.contains(signsBefore(array)))
                && NO_COMPARISON.contains(signsAfter(array))
                && isInStoredValue(array);
    }

    /** Returns whether the expression is passed on to a clause that gives columns their values. */
    private boolean isInStoredValue(Span expression) {
        for (Span span = expression; span != null; span = around(span)) {
            int opening = opener(span.from());
            for (int i = span.from(); i > opening; i--) {
                if (statement.has(i, CLAUSES) && opener(i) == opening && !statement.has(opening, "CASE")) {
                    return statement.has(i, "SET")
                            || (statement.has(i, "VALUES", "SELECT")
                                    && contentOf(opening).contains("INSERT"));
                }
            }
            if (followsFunction(opening) && !statement.has(opening - 1, PASS_ON_ARRAY)) {
                return false;
            }
        }
        return false;
    }

    /** Returns whether the parameter stands for whole rows, as in {@code (id, sku) in (:pairs)}. */
    public boolean standsForRows() {
        String list = functionOf(bare);
        int closing = tokenBeforeIn(list);
        boolean isInSubquery = contentOf(opener(bare.from())).contains("SELECT");
        if (!list.matches("(not )?in") || !statement.has(closing, ")") || isInSubquery) {
            return false;
        }
        int opening = opener(closing);
        Expression row = contentOf(opening);
        return !followsFunction(opening) && !row.contains("SELECT") && row.contains(",");
    }

    /** Returns whether the parameter is tested for equality with another parameter. */
    public boolean equalsParameter() {
        String before = signsBefore(bare);
        String after = signsAfter(bare);
        return (EQUALITIES.contains(before) && after.isEmpty() && isParameter(bare.from() - before.length() - 1))
                || (EQUALITIES.contains(after) && isParameter(bare.to() + after.length()));
    }

    /** Returns whether the parameter is the only element of its {@link #list}. */
    public boolean isAloneInList() {
        return statement.has(withCast().from() - 1, "(", "[")
                && statement.has(withCast().to(), ")", "]");
    }

    /** Returns the parameter together with its {@code ::type} or {@code CAST(... AS type)}, if it has one. */
    private Span withCast() {
        if (!hasCast()) {
            return bare;
        }
        if (!statement.has(bare.to(), "::")) {
            return around(bare);
        }
        // The name of a type can have several words, and parentheses or brackets.
        int end = bare.to() + 1;
        while (statement.has(end, "(", "[") || isName(end)) {
            end = statement.after(end);
        }
        return new Span(bare.from(), end);
    }

    /** Returns the first word of the type, or {@code timestamptz} for any type with a time zone. */
    private Optional<String> castOf(Span span) {
        boolean isInCast = statement.has(span.from() - 1, "(") && statement.has(span.from() - 2, "CAST", "CONVERT");
        if (!statement.has(span.to(), "::") && !(isInCast && statement.has(span.to(), "AS", ",", "USING"))) {
            return Optional.empty();
        }
        int type = span.to() + 1;
        // A precision such as (3) takes three tokens between the type and WITH TIME ZONE.
        boolean hasZone = statement.has(type, "timetz")
                || statement.has(statement.has(type + 1, "(") ? type + 4 : type + 1, "WITH");
        return Optional.of(
                hasZone ? "timestamptz" : statement.tokens().get(type).name());
    }

    /** Returns the largest expression whose result can be the parameter's value, such as {@code coalesce(:a, b)}. */
    private Span asResult() {
        Span span = bare;
        while (RETURN_AN_ARGUMENT.contains(functionOf(span))
                || (statement.has(span.from() - 1, "THEN", "ELSE")
                        && statement.has(span.to(), "WHEN", "ELSE", "END")
                        && around(span) != null)) {
            span = withParentheses(around(span));
        }
        return span;
    }

    /** Returns whether the expression is a whole element of an INSERT's VALUES or of its SELECT list. */
    private boolean isInserted(Span span) {
        int opening = opener(span.from());
        if (contentOf(opening).contains("INSERT", "REPLACE")) {
            return statement.has(span.from() - 1, "SELECT", "DISTINCT", ",")
                    && (span.to() == statement.size()
                            || statement.has(span.to(), ",", ")", "AS", "FROM", "WHERE", "ON", "UNION"));
        }
        return isElement(span)
                && statement.has(opening - 1, "VALUES", "VALUE", ",")
                && contentOf(opener(opening)).contains("INSERT", "REPLACE");
    }

    /** Returns whether the expression is a whole element on the right of {@code SET (a, b) = (...)}. */
    private boolean isAssignedInRow(Span span) {
        int opening = opener(span.from());
        return isElement(span)
                && statement.has(opening - 2, ")")
                && isAssigned(new Span(opening, statement.after(opening)));
    }

    /** Returns whether the expression is a call of a JSON function, or is cast to JSON. */
    private boolean isJson(Span span) {
        String function =
                isName(span.from()) ? statement.tokens().get(span.from()).name() : "";
        return function.startsWith("json")
                || castOf(span).filter(type -> type.startsWith("json")).isPresent();
    }

    /** Returns whether the expression follows the equals sign of an assignment. */
    private boolean isAssigned(Span span) {
        // The assignment begins with a list of columns in parentheses, or with a name that may be qualified.
        int begin = statement.has(span.from() - 2, ")") ? opener(span.from() - 2) : span.from() - 2;
        while (statement.has(begin - 1, ".")) {
            begin -= 2;
        }
        return statement.has(span.from() - 1, "=") && statement.has(begin - 1, "SET", "UPDATE", ",");
    }

    /** Returns whether the expression is the whole operand after a column and an operator, as in {@code id = :id}. */
    private boolean followsColumn(Span span) {
        String signs = signsBefore(span);
        boolean isTyped = TYPED_BY_COLUMN.contains(signs) || statement.has(span.from() - 1, "LIKE", "ILIKE");
        int operatorTokens = Math.max(1, signs.length());
        return isTyped
                && isColumn(span.from() - operatorTokens - 1)
                && signsAfter(span).isEmpty()
                && !statement.has(span.to(), "BETWEEN");
    }

    /**
     * Returns whether the expression is the whole operand before an operator and a column, as in {@code :id = t.id}.
     */
    private boolean precedesColumn(Span span) {
        String signs = signsAfter(span);
        int column = span.to() + signs.length();
        column += statement.has(column + 1, ".") ? 2 : 0;
        return TYPED_BY_COLUMN.contains(signs)
                && isColumn(column)
                && !statement.has(column + 1, OPERATOR_SIGNS)
                && signsBefore(span).isEmpty();
    }

    /** Returns whether the parameter is an element in {@code column [NOT] IN (...)}. */
    private boolean isListedAfterColumn() {
        String list = functionOf(bare);
        return (list.equals("in") || list.equals("not in")) && isColumn(tokenBeforeIn(list));
    }

    /** Returns the index of the token before the IN or NOT IN whose list has the parameter. */
    private int tokenBeforeIn(String list) {
        int keywords = list.equals("in") ? 1 : 2;
        return opener(bare.from()) - keywords - 1;
    }

    private boolean isColumn(int index) {
        return isName(index)
                && !statement.has(index, "CASE", "END")
                && !statement.has(index - 1, "::")
                && !statement.has(index + 1, "(");
    }

    /**
     * Returns whether the parameter's value is no part of the number around it, because it is compared, as in the WHERE
     * clause of a subquery, or is a number of rows or of decimal places.
     */
    private boolean onlyChoosesOrRounds() {
        boolean isCompared = followsColumn(bare)
                || precedesColumn(bare)
                || isListedAfterColumn()
                || (signsBefore(bare).isEmpty() && signsAfter(bare).matches("[<>]=?|=|<>|!="));
        boolean countsPlaces = functionOf(bare).matches("round|trunc") && statement.has(bare.from() - 1, ",");
        return isCompared || countsPlaces || statement.has(bare.from() - 1, "LIMIT", "OFFSET");
    }

    /** The span of a call of CAST includes that word and the type, whereas {@code ::type} follows its span. */
    private boolean isCastToFraction(Span span) {
        if (statement.has(span.from(), "CAST")) {
            Expression arguments = contentOf(span.from() + 1);
            return arguments.has(arguments.find("AS") + 1, TYPES_WITH_FRACTION);
        }
        return statement.has(span.to(), "::") && statement.has(span.to() + 1, TYPES_WITH_FRACTION);
    }

    /** Returns whether the token is a literal with a decimal point. */
    private boolean isFraction(int index) {
        return index >= 0
                && index < statement.size()
                && statement.tokens().get(index).source().matches("\\d+\\.\\d*");
    }

    /**
     * Returns the index after the factors that follow the expression, because {@code :a * b / c} divides their product.
     */
    private int afterFactors(Span span) {
        int next = span.to();
        while (statement.has(next, "*", "%", "::", ".", "(")) {
            next = statement.after(statement.has(next, "(") ? next : next + (statement.has(next + 1, "-") ? 2 : 1));
        }
        return next;
    }

    /** Returns the operator directly before the expression, or an empty text if there is none. */
    private String signsBefore(Span span) {
        StringBuilder signs = new StringBuilder();
        for (int i = span.from() - 1; statement.has(i, OPERATOR_SIGNS); i--) {
            signs.insert(0, statement.tokens().get(i).source());
        }
        return signs.toString();
    }

    private String signsAfter(Span span) {
        StringBuilder signs = new StringBuilder();
        for (int i = span.to(); statement.has(i, OPERATOR_SIGNS); i++) {
            signs.append(statement.tokens().get(i).source());
        }
        return signs.toString();
    }

    /** Returns the word before the list of which the expression is a whole element, as {@link #list} does. */
    private String functionOf(Span span) {
        int opening = opener(span.from());
        if (!isElement(span) || !followsFunction(opening)) {
            return "";
        }
        return statement.has(opening - 1, "IN") && statement.has(opening - 2, "NOT")
                ? "not in"
                : statement.tokens().get(opening - 1).name();
    }

    private boolean isElement(Span span) {
        return statement.has(span.from() - 1, "(", "[", ",") && statement.has(span.to(), ")", "]", ",");
    }

    private Span withParentheses(Span inner) {
        Span span = inner;
        while (statement.has(span.from() - 1, "(")
                && statement.has(span.to(), ")")
                && !followsFunction(span.from() - 1)) {
            span = new Span(span.from() - 1, span.to() + 1);
        }
        return span;
    }

    /** Returns the call, parentheses or CASE around the expression, or null if there is none. */
    private Span around(Span span) {
        int opening = opener(span.from());
        return opening < 0
                ? null
                : new Span(followsFunction(opening) ? opening - 1 : opening, statement.after(opening));
    }

    private boolean followsFunction(int opening) {
        return statement.has(opening, "(", "[")
                && isName(opening - 1)
                && !statement.has(opening - 1, BEFORE_EXPRESSION);
    }

    /** Returns the index of the innermost parenthesis, bracket or CASE around a token, or -1 if there is none. */
    private int opener(int index) {
        int opening = index - 1;
        while (opening >= 0 && !(statement.has(opening, "(", "[", "CASE") && statement.after(opening) > index)) {
            opening--;
        }
        return opening;
    }

    private Expression contentOf(int opener) {
        return opener < 0 ? statement : statement.part(opener + 1, statement.after(opener) - 1);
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
