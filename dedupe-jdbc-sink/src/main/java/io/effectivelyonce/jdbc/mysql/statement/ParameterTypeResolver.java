package io.effectivelyonce.jdbc.mysql.statement;

import static io.effectivelyonce.jdbc.mysql.value.MySqlParameter.UNKNOWN;

import io.effectivelyonce.jdbc.mysql.statement.MySqlSyntax.Call;
import io.effectivelyonce.jdbc.mysql.statement.TypeProbe.Part;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.Use;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Derives the types of a statement's parameters, which MySQL doesn't report. Without the types the server would convert
 * values silently: the number 7 equals the string '007', 1.5 is stored as 2, and a timestamp loses its offset.
 *
 * <p>Each expression is visited with the type that its context expects. That type is propagated from a column,
 * comparison, routine or cast down to the parameters. If the type is lost on the way, {@link MySqlParameter} sends the
 * value in a safe form or rejects the record.
 *
 * <p>An expected type is a {@link MySqlParameter}, whose {@link Use} says how the value reaches its column: as it is
 * ({@code DIRECT}), through a function ({@code INDIRECT}), or through a branch that the server may not take
 * ({@code BRANCH}). {@code through(use)} keeps the type and records such a step. {@code UNKNOWN} expects nothing, and
 * {@code TOWARDS_INTEGER} only rejects fractions. {@code becomesInteger()} holds for the latter and for integer types.
 *
 * <p>For example, in {@code UPDATE t SET n = coalesce(:n, 0) WHERE id = :id}, the assignment propagates the type of the
 * column n through COALESCE to {@code :n}, and the comparison derives the type of {@code :id} from the column id.
 *
 * <p>An {@link Expression} is a list of tokens. {@code has(i, words)} tests one token, and is false out of range.
 * {@code find} and {@code split} ignore the insides of parentheses and CASE, and {@code after(i)} steps over them.
 * {@code find} returns the size if there is no such word. A call with an empty name is a bare pair of parentheses.
 */
final class ParameterTypeResolver {
    private final Expression whole;
    /** Has the declared types of columns and of routines' parameters. */
    private final DeclaredTypes catalog;
    /** Asks the server for the type of an expression, in the FROM clauses that have been added to it. */
    private final TypeProbe probe;
    /** Derives the type that is expected of an operand from the other operands. */
    private final OperandTypes types;
    /** Does the same for the operands of comparisons. */
    private final ComparisonTypes comparisons;
    /** Remembers what is expected of the columns of subqueries, from one step of {@link #of} to the next. */
    private final DerivedColumns derived;

    /** The result, by parameter. {@link #visit} sets an element when it arrives at that parameter. */
    private final List<MySqlParameter> bindings;

    /** This is the innermost WITH clause around the part that is being visited. */
    private Expression with = Expression.NONE;

    private ParameterTypeResolver(Connection connection, Expression whole, int parameters) throws SQLException {
        this.whole = whole;
        this.catalog = new DeclaredTypes(connection, whole);
        this.probe = new TypeProbe(connection, catalog);
        this.types = new OperandTypes(catalog);
        this.comparisons = new ComparisonTypes(types, probe);
        this.derived = new DerivedColumns(probe);
        this.bindings = new ArrayList<>(Collections.nCopies(parameters, UNKNOWN));
    }

    /**
     * Returns how to bind each parameter, in the order of the parameters. It takes three steps, because a parameter may
     * reach its column through a subquery, as in {@code INSERT INTO t (n) SELECT x FROM (SELECT :a AS x) d}:
     *
     * <ol>
     *   <li>The first visit records in {@link #derived} what is expected of each name ({@code addUse}): x needs the
     *       type of n.
     *   <li>The second visit reads that at each alias ({@code expectedOf}), wherever the use stands: {@code :a} gets
     *       the type of x.
     *   <li>If a parameter still has no type, the server is asked which columns carry it ({@code trace}). For this step
     *       alone, the visits also record the entries of FROM clauses ({@code addTable}), the queries that select a
     *       star ({@code addStarQuery}), and the names whose values may be rounded ({@code addIntegerUse}).
     * </ol>
     */
    static List<MySqlParameter> of(Connection connection, ParsedSql sql) throws SQLException {
        Expression all = sql.expression();
        ParameterTypeResolver resolver =
                new ParameterTypeResolver(connection, all, sql.parameters().size());
        resolver.visitStatement(all);
        resolver.visitStatement(all);
        resolver.traceUncheckedParameters();
        return List.copyOf(resolver.bindings);
    }

    /** Traces the parameters for which the visits have found neither a type nor a check such as TOWARDS_INTEGER. */
    private void traceUncheckedParameters() throws SQLException {
        for (int i = 0; i < bindings.size(); i++) {
            MySqlParameter visited = bindings.get(i);
            Optional<MySqlParameter> traced = visited.isSentUnchecked() ? derived.trace(i) : Optional.empty();
            if (traced.isPresent()) {
                // The traced type replaces all but the literal of a NULLIF(:a, literal) that the visits have found.
                bindings.set(i, traced.get().withNullIfLiteral(visited.nullIfLiteral()));
            }
        }
    }

    private void visitStatement(Expression all) throws SQLException {
        if (all.has(0, "CALL")) {
            Optional<Call> call = MySqlSyntax.call(all.from(1));
            if (call.isPresent()) {
                visitRoutineArguments(call.get(), /* procedure= */ true, UNKNOWN);
            }
        } else if (all.has(0, "INSERT", "REPLACE")) {
            visitInsert(all);
        } else {
            visitClauses(all, List.of());
        }
    }

    private void visitInsert(Expression all) throws SQLException {
        MySqlInsert insert = MySqlInsert.of(all);
        List<MySqlParameter> row = catalog.inserted(insert.columns()).stream()
                .map(type -> new MySqlParameter(type, Use.DIRECT))
                .toList();
        for (Expression values : insert.rows()) {
            visitRow(values, row);
        }
        visitClauses(insert.rest(), insert.rows().isEmpty() ? row : List.of());
    }

    /**
     * Visits the clauses of a query or statement.
     *
     * @param selected the types that are expected of the items of each SELECT list
     */
    private void visitClauses(Expression all, List<MySqlParameter> selected) throws SQLException {
        Expression outer = with;
        MySqlClauses clauses = new MySqlClauses(all);
        with = clauses.with().orElse(outer);
        clauses.tables().ifPresent(tables -> probe.addFromClause(new Part(with, tables)));
        Part query = new Part(with, clauses.query());
        for (Expression clause : clauses.split()) {
            visitClause(clause, selected, query);
        }
        with = outer;
    }

    private void visitClause(Expression clause, List<MySqlParameter> selected, Part query) throws SQLException {
        if (clause.has(0, "SELECT")) {
            visitItems(MySqlSyntax.items(clause), selected, query);
        } else if (clause.has(0, "(")) {
            visitRow(clause, selected);
        } else if (clause.has(0, "NATURAL")) {
            recordNaturalJoinColumns();
        } else {
            for (Expression part : clause.from(1).split(",")) {
                visitPartOfClause(clause, part);
            }
        }
    }

    /**
     * A natural join compares the columns that have the same name, and any column name in the statement may be one of
     * those.
     */
    private void recordNaturalJoinColumns() throws SQLException {
        for (int at = 0; at < whole.size(); at++) {
            Expression name = whole.part(at, at + 1);
            if (catalog.column(name).isPresent()) {
                recordJoinColumn(name, types.forComparison(List.of(name)));
            }
        }
    }

    /**
     * Records what a join expects of a column, because a subquery may fill a column of that name from a parameter.
     * Visiting a bare name ends in {@code derived.addUse}.
     */
    private void recordJoinColumn(Expression name, MySqlParameter expected) throws SQLException {
        visit(name, expected);
    }

    /** Visits one of the parts that commas separate after the clause's keyword. */
    private void visitPartOfClause(Expression clause, Expression part) throws SQLException {
        int equals = part.find("=", ":=");
        if (clause.has(0, "SET", "UPDATE") && equals < part.size()) {
            visitAssignment(part.part(0, equals), part.from(equals + 1));
        } else if (clause.has(0, "USING") && part.has(0, "(") && part.has(part.size() - 1, ")")) {
            for (Expression name : OperandTypes.columns(part)) {
                recordJoinColumn(name, comparisons.forEquality(List.of(name)));
            }
        } else {
            if (clause.has(0, "FROM", "JOIN", "STRAIGHT_JOIN", "UPDATE", "USING")) {
                derived.addTable(new Part(with, part));
            }
            visit(part, clause.has(0, "LIMIT", "OFFSET") ? OperandTypes.COUNT : UNKNOWN);
        }
    }

    private void visitAssignment(Expression column, Expression value) throws SQLException {
        visit(value, new MySqlParameter(catalog.assigned(column), Use.DIRECT));
    }

    private void visitItems(List<Expression> items, List<MySqlParameter> selected, Part query) throws SQLException {
        // A star stands for several columns, so the items after the star are counted from the end.
        int shift = 0;
        for (int i = 0; i < items.size(); i++) {
            Expression item = items.get(i);
            if (item.has(item.size() - 1, "*") && !selected.isEmpty()) {
                derived.addStarQuery(query, selected);
                shift = Math.max(0, selected.size() - items.size());
            }
            visitItem(item, nth(selected, i + shift));
        }
    }

    private void visitItem(Expression item, MySqlParameter expected) throws SQLException {
        Expression value = MySqlSyntax.unaliased(item);
        boolean hasAlias = value.size() < item.size();
        Optional<MySqlParameter> ofAlias = hasAlias && expected.isUnknown()
                ? derived.expectedOf(item.last().name())
                : Optional.empty();
        visit(value, ofAlias.orElse(expected).through(Use.INDIRECT));
    }

    /** Visits a list of values in parentheses, or a subquery, with the type that is expected of each position. */
    private void visitRow(Expression row, List<MySqlParameter> expected) throws SQLException {
        Optional<Call> call = MySqlSyntax.call(row);
        if (call.isEmpty()) {
            visit(row, UNKNOWN);
        } else if (MySqlSyntax.isQuery(call.get().inside())) {
            visitClauses(call.get().inside(), expected);
        } else {
            List<Expression> values = call.get().arguments();
            for (int i = 0; i < values.size(); i++) {
                visit(values.get(i), nth(expected, i));
            }
        }
    }

    private static MySqlParameter nth(List<MySqlParameter> all, int index) {
        return index < all.size() ? all.get(index) : UNKNOWN;
    }

    private void visitAll(List<Expression> parts, MySqlParameter expected) throws SQLException {
        for (Expression part : parts) {
            visit(part, expected);
        }
    }

    /** Visits any expression, by splitting it at the operator with the lowest precedence. */
    private void visit(Expression part, MySqlParameter expected) throws SQLException {
        int in = part.find("IN");
        if (part.bareParameter().isPresent()) {
            bindings.set(part.bareParameter().get(), expected);
        } else if (MySqlSyntax.conditions(part).size() > 1) {
            visitAll(MySqlSyntax.conditions(part), UNKNOWN);
        } else if (part.has(0, "NOT", "DISTINCT")) {
            visit(part.from(1), UNKNOWN);
        } else if (MySqlSyntax.compared(part).size() > 1) {
            visitComparison(MySqlSyntax.compared(part), MySqlSyntax.isEquality(part));
        } else if (in < part.size()) {
            visitIn(part.part(0, part.has(in - 1, "NOT") ? in - 1 : in), part.from(in + 1));
        } else {
            visitOperand(part, expected);
        }
    }

    /** Visits {@code value IN list} as a test for equality with each element, or with the subquery. */
    private void visitIn(Expression value, Expression list) throws SQLException {
        List<Expression> operands = new ArrayList<>(List.of(value));
        operands.addAll(MySqlSyntax.call(list)
                .filter(call -> !MySqlSyntax.isQuery(call.inside()))
                .map(Call::arguments)
                .orElse(List.of(list)));
        visitComparison(operands, /* equality= */ true);
    }

    /**
     * Visits the operands of a comparison. Rows, as in {@code (a, b) = (:a, :b)}, are compared column by column.
     *
     * @param equality false if the comparison orders its operands, as {@code <} and BETWEEN do
     */
    private void visitComparison(List<Expression> operands, boolean equality) throws SQLException {
        int width = operands.stream()
                .mapToInt(each -> OperandTypes.columns(each).size())
                .max()
                .orElse(1);
        if (width != 1) {
            visitComparedRows(operands, width, equality);
        } else if (equality) {
            visitAll(operands, comparisons.forEquality(operands));
        } else {
            for (Expression operand : operands) {
                visit(operand, comparisons.forOrder(operand, operands));
            }
        }
    }

    private void visitComparedRows(List<Expression> operands, int width, boolean equality) throws SQLException {
        List<MySqlParameter> columns = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            int index = i;
            List<Expression> column = operands.stream()
                    .flatMap(each ->
                            OperandTypes.columns(each).stream().skip(index).limit(1))
                    .toList();
            columns.add(equality ? comparisons.forEquality(column) : comparisons.forOrderAsShown(column));
        }
        for (Expression operand : operands) {
            visitRow(operand, columns);
        }
    }

    private void visitOperand(Expression part, MySqlParameter expected) throws SQLException {
        List<Expression> summands = MySqlSyntax.summands(part);
        Optional<Call> call = MySqlSyntax.call(part);
        if (summands.size() > 1) {
            visitAll(summands, types.forSummands(summands, expected));
        } else if (part.has(0, "INTERVAL")) {
            Expression unit = part.from(part.size() - 1);
            visit(part.part(1, part.size() - 1), BuiltInFunctionTypes.amountOf(unit));
        } else if (MySqlSyntax.factors(part).size() > 1) {
            for (Expression each : MySqlSyntax.factors(part)) {
                visit(each.from(each.has(0, "-") ? 1 : 0), OperandTypes.FACTOR);
            }
        } else if (part.has(0, "CASE") && part.after(0) == part.size()) {
            visitCase(part.part(1, part.size() - 1).split("WHEN", "THEN", "ELSE"), expected);
        } else if (call.isPresent()) {
            visitFunction(part, call.get(), expected);
        } else {
            visitOtherForm(part, expected);
        }
    }

    /**
     * Visits a name, a literal or an expression of unknown form. Parentheses inside an unknown form may still contain
     * known forms.
     */
    private void visitOtherForm(Expression part, MySqlParameter expected) throws SQLException {
        boolean mayBeColumnName = part.size() == 1 || (part.size() == 3 && part.has(1, "."));
        if (mayBeColumnName) {
            derived.addUse(part.last().name(), expected);
        }
        MySqlParameter inner = ArgumentTypes.forUnknownForm(part, expected);
        for (int at = 0; at < part.size(); at = part.after(at)) {
            if (inner.becomesInteger() && part.tokens().get(at).isName()) {
                derived.addIntegerUse(part.tokens().get(at).name());
            }
            boolean called = at > 0 && part.tokens().get(at - 1).isName() && part.has(at, "(");
            if (part.has(at, "(", "CASE") || part.tokens().get(at).isParameter()) {
                visit(part.part(called ? at - 1 : at, part.after(at)), inner);
            }
        }
    }

    /**
     * Visits the parts of a CASE expression.
     *
     * @param parts the operand of CASE, which may be empty, then tests and results in turn, and then the result of
     *     ELSE, if there is one
     */
    private void visitCase(List<Expression> parts, MySqlParameter expected) throws SQLException {
        List<Expression> tests = new ArrayList<>();
        List<Expression> results = new ArrayList<>();
        for (int i = 1; i < parts.size(); i++) {
            boolean isTest = i % 2 == 1 && i < parts.size() - 1;
            (isTest ? tests : results).add(parts.get(i));
        }
        if (parts.get(0).isEmpty()) {
            visitAll(tests, UNKNOWN);
        } else {
            tests.add(0, parts.get(0));
            visitComparison(tests, /* equality= */ true);
        }
        visitAll(results, types.forAlternatives(results, expected).through(Use.BRANCH));
    }

    private void visitFunction(Expression part, Call call, MySqlParameter expected) throws SQLException {
        List<Expression> arguments = call.arguments();
        Expression first = arguments.get(0);
        Expression last = arguments.get(arguments.size() - 1);
        if (MySqlSyntax.isQuery(call.inside())) {
            // The item of a subquery is the operand itself in bare parentheses, and after ANY, SOME or ALL.
            boolean yieldsItem = call.name().matches("|any|some|all");
            visitClauses(call.inside(), yieldsItem ? List.of(expected) : List.of());
            return;
        }
        if (call.name().matches("decode|decode_oracle") && arguments.size() > 2) {
            // With more than two arguments, MariaDB's DECODE is another way to write CASE. With two arguments, it
            // decrypts.
            visitCase(arguments, expected);
            return;
        }
        switch (call.name()) {
            case "" -> visitAll(arguments, arguments.size() == 1 ? expected : UNKNOWN);
            case "coalesce", "ifnull", "nvl" ->
                visitAll(arguments, types.forAlternatives(arguments, expected).through(Use.INDIRECT));
            case "greatest", "least", "abs" -> visitAll(arguments, types.forGreatestOrLeast(arguments, expected));
            case "nullif" -> visitNullIf(first, last, expected);
            case "if" -> {
                List<Expression> results = arguments.subList(1, arguments.size());
                visit(first, UNKNOWN);
                visitAll(results, types.forAlternatives(results, expected).through(Use.BRANCH));
            }
            case "cast", "convert" -> {
                int end = call.inside().find("AS", ",", "USING");
                visit(
                        call.inside().part(0, end),
                        BuiltInFunctionTypes.cast(call.inside().from(end + 1)));
            }
            case "field" -> visitComparison(arguments, /* equality= */ true);
            case "extract" -> visit(first.from(first.find("FROM") + 1), BuiltInFunctionTypes.TIME);
            case "timestampadd" -> {
                for (int i = 1; i < arguments.size(); i++) {
                    visit(arguments.get(i), i == 1 ? BuiltInFunctionTypes.amountOf(first) : BuiltInFunctionTypes.TIME);
                }
            }
            case "json_table" ->
                visit(first, BuiltInFunctionTypes.argument(call.name(), 0).orElseThrow());
            default ->
                visitRoutineArguments(
                        call,
                        /* procedure= */ false,
                        mayReturnArgument(part, call, expected) ? MySqlParameter.TOWARDS_INTEGER : UNKNOWN);
        }
    }

    /** Returns whether the result of a call becomes an integer, and may be one of the call's arguments. */
    private boolean mayReturnArgument(Expression part, Call call, MySqlParameter expected) throws SQLException {
        return expected.becomesInteger() && !BatchSafeFunctions.computes(call.name()) && probe.mayReturnArgument(part);
    }

    /** NULLIF tests its arguments for equality, and returns the first one if they differ. */
    private void visitNullIf(Expression first, Expression last, MySqlParameter expected) throws SQLException {
        MySqlParameter compared = comparisons.forEquality(List.of(first, last));
        MySqlParameter returned =
                types.forAlternatives(List.of(first, last), expected).through(Use.INDIRECT);
        visit(first, ArgumentTypes.forFirstOfNullIf(returned, compared, last));
        visit(last, compared);
    }

    /**
     * Visits the arguments of a function or procedure.
     *
     * @param otherwise the type that is expected of an argument whose type is neither known nor declared
     */
    private void visitRoutineArguments(Call call, boolean procedure, MySqlParameter otherwise) throws SQLException {
        List<Expression> arguments = call.arguments();
        for (int i = 0; i < arguments.size(); i++) {
            Optional<MySqlParameter> known =
                    procedure ? Optional.empty() : BuiltInFunctionTypes.argument(call.name(), i);
            // BatchSafeFunctions lists built-in functions, which need no look-up in the catalog.
            boolean mayBeStoredRoutine = known.isEmpty() && (procedure || !BatchSafeFunctions.contains(call.name()));
            List<MySqlType> declared = mayBeStoredRoutine ? catalog.parameters(call.name(), procedure) : List.of();
            if (i < declared.size()) {
                visit(arguments.get(i), ArgumentTypes.forStoredRoutine(arguments.get(i), declared.get(i)));
            } else {
                visit(arguments.get(i), known.orElse(otherwise));
            }
        }
    }
}
