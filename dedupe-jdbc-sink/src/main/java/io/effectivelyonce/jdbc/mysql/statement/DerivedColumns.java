package io.effectivelyonce.jdbc.mysql.statement;

import static io.effectivelyonce.jdbc.mysql.value.MySqlParameter.TOWARDS_INTEGER;
import static io.effectivelyonce.jdbc.mysql.value.MySqlParameter.UNKNOWN;

import io.effectivelyonce.jdbc.mysql.statement.TypeProbe.Flow;
import io.effectivelyonce.jdbc.mysql.statement.TypeProbe.Part;
import io.effectivelyonce.jdbc.mysql.statement.TypeProbe.TracedColumn;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.Use;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows parameters through the columns of derived tables and of common table expressions.
 *
 * <p>An item of a subquery that has an alias gets the type that the statement needs where it uses the alias. For all
 * other forms, such as column lists, unions and {@code SELECT *}, the server is asked which columns carry the
 * parameter.
 *
 * <p>{@link ParameterTypeResolver} calls the {@code add} methods while it visits the statement. It visits twice, so
 * that {@link #expectedOf} knows the uses that follow an alias. It calls {@link #trace} after both visits.
 *
 * <p>For example, in {@code INSERT INTO t (n) SELECT x FROM (SELECT :a AS x UNION SELECT 0) d}, the parameter reaches
 * the column {@code n} through {@code x}. If {@code n} is an integer, MySQL would silently round a fraction, so the
 * parameter must be bound in a way that rejects fractions.
 *
 * <p>A {@link MySqlParameter} is a type together with the way in which a value is used. {@code UNKNOWN} imposes no
 * type, and {@code TOWARDS_INTEGER} only rejects fractions. {@code becomesInteger()} holds for the latter and for all
 * integer types. A {@link Part} is a piece of the statement, its {@code body}, with the WITH clause that it may use. A
 * parameter is identified by its number.
 */
final class DerivedColumns {
    /** Sends a whole number as its digits, so that 7 matches neither the text 007 nor the seventh member of an enum. */
    private static final MySqlParameter AS_DIGITS = new MySqlParameter(BuiltInFunctionTypes.TEXT, Use.EQUALS);

    /**
     * A column that may carry a parameter. The probe runs the subquery for no rows, once with a long decimal in the
     * parameter's place and once without, and compares the column's types.
     *
     * @param flow UNCHANGED if the column gets the type of that decimal, CONVERTED if it gets another type that can
     *     hold it, POSSIBLE if it can hold it in either case, and NONE if it is too narrow
     * @param expected the type that the statement needs of the column
     */
    private record Destination(Flow flow, MySqlParameter expected) {}

    private final TypeProbe probe;

    /** The type that the statement needs at the first use of a name that has one, by that name in lower case. */
    private final Map<String, MySqlParameter> expectedByName = new HashMap<>();

    /** The names, in lower case, whose value the server may round at any of their uses. */
    private final Set<String> namesUsedAsIntegers = new HashSet<>();

    /** The entries of FROM clauses that are subqueries or common table expressions. */
    private final Set<Part> derivedTables = new LinkedHashSet<>();

    /** The queries that select {@code *}, each with the types that are needed of its columns, in order. */
    private final Map<Part, List<MySqlParameter>> starQueries = new LinkedHashMap<>();

    DerivedColumns(TypeProbe probe) {
        this.probe = probe;
    }

    /** Records the type that the statement needs at one place where it uses the name. */
    void addUse(String name, MySqlParameter expected) {
        expectedByName.merge(MySqlStatementFootprint.folded(name), expected, MySqlParameter::orBetterKnown);
        if (expected.becomesInteger()) {
            addIntegerUse(name);
        }
    }

    /** Records that the server may round the value of a column of this name. */
    void addIntegerUse(String name) {
        namesUsedAsIntegers.add(MySqlStatementFootprint.folded(name));
    }

    /** Records an entry of a FROM clause. Only derived tables and common table expressions can carry a parameter. */
    void addTable(Part table) {
        // The call has(0, ...) tests whether the first token is one of these words.
        boolean isSubquery = table.body().has(0, "(", "LATERAL");
        if (isSubquery || (!table.body().has(0, "DUAL") && isDefinedByWith(table))) {
            derivedTables.add(table);
        }
    }

    private static boolean isDefinedByWith(Part table) {
        if (table.body().isEmpty()) {
            return false;
        }
        String name = table.body().tokens().get(0).source();
        int notFound = table.with().size();
        return table.with().find(name) < notFound;
    }

    /**
     * Records a query with {@code *} among its items, and the type that the statement needs for each of its columns.
     */
    void addStarQuery(Part query, List<MySqlParameter> expected) {
        starQueries.put(query, expected);
    }

    Optional<MySqlParameter> expectedOf(String name) {
        return Optional.ofNullable(expectedByName.get(MySqlStatementFootprint.folded(name)));
    }

    /**
     * Returns how to bind a parameter whose type the statement's text doesn't determine, based on the columns that
     * carry it. Empty if they call for no conversion or check.
     */
    Optional<MySqlParameter> trace(int parameter) throws SQLException {
        List<Destination> destinations = destinations(parameter);
        // A parameter stands in one place, so once it has shown up in a column, the columns that prove nothing can be
        // ignored.
        if (destinations.stream().anyMatch(each -> each.flow() == Flow.UNCHANGED || each.flow() == Flow.CONVERTED)) {
            destinations.removeIf(each -> each.flow() == Flow.POSSIBLE);
        }
        boolean mayBeRounded = destinations.stream()
                .anyMatch(each -> each.flow() != Flow.NONE && each.expected().becomesInteger());
        if (mayBeRounded) {
            return Optional.of(TOWARDS_INTEGER);
        }
        return destinations.stream()
                .filter(each -> each.flow() == Flow.UNCHANGED)
                .flatMap(each -> safeFor(each.expected().type()).stream())
                .findFirst();
    }

    private List<Destination> destinations(int parameter) throws SQLException {
        List<Destination> all = new ArrayList<>();
        for (Part table : derivedTables) {
            if (contains(table, parameter)) {
                all.addAll(destinationsInTable(table, parameter));
            }
        }
        for (Part query : starQueries.keySet()) {
            if (contains(query, parameter)) {
                all.addAll(destinationsInStarQuery(query, parameter));
            }
        }
        return all;
    }

    /** The columns of a derived table are matched with their uses by name. */
    private List<Destination> destinationsInTable(Part table, int parameter) throws SQLException {
        Optional<List<TracedColumn>> columns = probe.trace("SELECT * FROM", table, parameter);
        if (columns.isEmpty()) {
            return assumedDestinations(!namesUsedAsIntegers.isEmpty());
        }
        return columns.get().stream()
                .map(column -> new Destination(column.flow(), expectedOfTraced(column.name())))
                .toList();
    }

    /** For a traced column, any use as an integer outranks the type of the first use. */
    private MySqlParameter expectedOfTraced(String name) {
        boolean mayBeRounded = namesUsedAsIntegers.contains(MySqlStatementFootprint.folded(name));
        return mayBeRounded ? TOWARDS_INTEGER : expectedOf(name).orElse(UNKNOWN);
    }

    /** The columns of a query with a star are matched with their uses by position. */
    private List<Destination> destinationsInStarQuery(Part query, int parameter) throws SQLException {
        List<MySqlParameter> expected = starQueries.get(query);
        // Unlike a table, a query needs no words before it to be run.
        List<TracedColumn> columns =
                probe.trace(/* prefix= */ "", query, parameter).orElse(List.of());
        if (columns.isEmpty()) {
            return assumedDestinations(expected.stream().anyMatch(MySqlParameter::becomesInteger));
        }
        List<Destination> destinations = new ArrayList<>();
        for (int i = 0; i < Math.min(expected.size(), columns.size()); i++) {
            destinations.add(new Destination(columns.get(i).flow(), expected.get(i)));
        }
        return destinations;
    }

    /**
     * The probe finds no columns if the server can't run a subquery by itself, such as one that refers to an outer
     * table. To be safe, the parameter is then assumed to arrive in an integer column, if there may be one.
     */
    private static List<Destination> assumedDestinations(boolean anyColumnBecomesInteger) {
        return anyColumnBecomesInteger ? List.of(new Destination(Flow.CONVERTED, TOWARDS_INTEGER)) : List.of();
    }

    private static boolean contains(Part part, int parameter) {
        return Stream.concat(part.with().tokens().stream(), part.body().tokens().stream())
                .anyMatch(token -> token.parameter() == parameter);
    }

    /**
     * Returns how to bind a parameter that probably goes into a time, text or enum column, so that the server can't
     * silently change its value. The binding rejects no value that the server would store exactly. Empty for other
     * types.
     */
    private static Optional<MySqlParameter> safeFor(MySqlType type) {
        if (type.isTime()) {
            // This use converts texts in ISO 8601, and leaves most other values to the server.
            return Optional.of(new MySqlParameter(type, Use.TIME));
        }
        return type.family() == MySqlType.Family.TEXT || !type.labels().isEmpty()
                ? Optional.of(AS_DIGITS)
                : Optional.empty();
    }
}
