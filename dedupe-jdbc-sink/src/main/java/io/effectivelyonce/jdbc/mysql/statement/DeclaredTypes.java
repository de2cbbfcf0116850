package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Looks up the declared types of the columns and routine parameters that one statement refers to.
 *
 * <p>A <em>scope</em> is one SELECT of the statement, or {@link QueryScopes#STATEMENT} for all that is outside of any
 * SELECT. An {@link Expression} is a list of tokens, and {@code has(i, texts)} tests whether the token at index i is
 * one of those strings.
 */
final class DeclaredTypes {
    private static final String PARAMETERS = "SELECT dtd_identifier FROM information_schema.parameters"
            + " WHERE specific_schema = coalesce(?, database()) AND specific_name = ? AND routine_type = ?"
            + " ORDER BY ordinal_position";

    private final Connection connection;

    /** Is true if the first of the {@link #tables} is the one that the statement writes. */
    private final boolean beginsWithTarget;

    private final QueryScopes scopes;

    /** The types of each table's columns by name, with the tables in the order of the statement. */
    private final Map<TableReference, Map<String, MySqlType>> tables = new LinkedHashMap<>();

    /** Caches each {@link #signature} under its kind and name, such as {@code FUNCTIONtotal}. */
    private final Map<String, List<MySqlType>> routines = new TreeMap<>();

    DeclaredTypes(Connection connection, Expression statement) throws SQLException {
        this.connection = connection;
        this.beginsWithTarget = statement.has(0, "INSERT", "REPLACE", "UPDATE") && !statement.has(1, "(");
        this.scopes = new QueryScopes(statement);
        for (TableReference table : TableReference.in(statement)) {
            tables.put(table, MySqlType.ofColumns(connection, table.name()));
        }
    }

    /**
     * Returns the column's type if the expression is a column. If several tables of the nearest query have a column of
     * that name, their types must be of one family.
     */
    Optional<MySqlType> column(Expression name) {
        if (!isColumnName(name)) {
            return Optional.empty();
        }
        boolean isQualified = name.size() > 1;
        String qualifier = isQualified ? name.tokens().get(name.size() - 3).name() : "";
        String column = name.last().name();
        // A qualifier that names no table belongs to a subquery or to the new row of an upsert, so all tables are
        // searched, and none is nearer than another.
        boolean namesTable = isQualified && tables.keySet().stream().anyMatch(table -> table.isCalled(qualifier));
        List<TableReference> withColumn = tables.keySet().stream()
                .filter(table -> !namesTable || table.isCalled(qualifier))
                .filter(table -> tables.get(table).containsKey(column))
                .toList();
        ToIntFunction<TableReference> distance = isQualified && !namesTable ? table -> 0 : distanceFrom(name);
        int nearest = withColumn.stream().mapToInt(distance).min().orElse(0);
        List<MySqlType> candidates = withColumn.stream()
                .filter(table -> distance.applyAsInt(table) == nearest)
                .map(table -> tables.get(table).get(column))
                .toList();
        return candidates.stream().map(MySqlType::family).distinct().count() == 1
                ? Optional.of(candidates.get(0))
                : Optional.empty();
    }

    /** Returns whether the tokens are {@code column}, {@code table.column} or {@code database.table.column}. */
    private static boolean isColumnName(Expression name) {
        boolean hasForm = name.size() == 1
                || (name.size() == 3 && name.has(1, "."))
                || (name.size() == 5 && name.has(1, ".") && name.has(3, "."));
        return hasForm && name.last().isName();
    }

    /**
     * Ranks the tables in the order in which the server looks for the expression's columns. A table that the expression
     * can't see comes later, because a derived table may select its columns, and an INSERT's target comes last.
     */
    private ToIntFunction<TableReference> distanceFrom(Expression expression) {
        List<Integer> visible = expression.isEmpty()
                ? List.of()
                : scopes.visibleFrom(expression.tokens().get(0).position());
        return table -> {
            int scope = scopes.of(table.position());
            if (visible.contains(scope)) {
                return visible.indexOf(scope);
            }
            return visible.size() + (scope == QueryScopes.STATEMENT ? 1 : 0);
        };
    }

    /**
     * Returns the type of the column that an assignment sets. The target table comes first, because a subquery's table
     * may have a column of the same name.
     */
    MySqlType assigned(Expression name) {
        if (beginsWithTarget && name.size() == 1 && !tables.isEmpty()) {
            MySqlType inTarget =
                    tables.values().iterator().next().get(name.last().name());
            if (inTarget != null) {
                return inTarget;
            }
        }
        return column(name).orElse(MySqlType.UNKNOWN);
    }

    /**
     * Returns the types of these columns of the INSERT's table. For an empty list, returns the types of all visible
     * columns.
     */
    List<MySqlType> inserted(List<String> columns) throws SQLException {
        TableReference table = tables.keySet().iterator().next();
        List<String> names = columns.isEmpty()
                ? MySqlInsert.visible(new MySqlTableDescription(connection, table.name()).columns())
                : columns;
        return names.stream()
                .map(name -> tables.get(table).getOrDefault(name, MySqlType.UNKNOWN))
                .toList();
    }

    /**
     * Returns each table of the statement as an entry of a FROM clause, with the alias that the expression uses for it.
     * The tables that are nearest to the expression come first.
     */
    List<String> tablesFor(Expression expression) {
        return tables.keySet().stream()
                .sorted(Comparator.comparingInt(distanceFrom(expression)))
                .map(table -> table.name().sql() + " " + aliasIn(expression, table))
                .toList();
    }

    /**
     * Returns the table's alias as the expression spells it, or an empty text if the expression doesn't use the alias.
     */
    private static String aliasIn(Expression expression, TableReference table) {
        return IntStream.range(0, expression.size())
                .filter(i -> expression.has(i + 1, "."))
                .mapToObj(expression.tokens()::get)
                .filter(token -> token.name().equals(table.alias()))
                .map(Token::source)
                .findFirst()
                .orElse("");
    }

    boolean isStoredFunction(String name) throws SQLException {
        return !BatchSafeFunctions.contains(name)
                && !signature(name, "FUNCTION").isEmpty();
    }

    /**
     * Returns the parameter types of a stored routine, or none if there is no such routine. A user who may execute the
     * routine can read them.
     */
    List<MySqlType> parameters(String routine, boolean procedure) throws SQLException {
        return procedure
                ? signature(routine, "PROCEDURE")
                : signature(routine, "FUNCTION").stream().skip(1).toList();
    }

    /** The catalog lists the type of a function's result before the types of its parameters. */
    private List<MySqlType> signature(String routine, String kind) throws SQLException {
        if (!routines.containsKey(kind + routine)) {
            int dot = routine.indexOf('.');
            routines.put(
                    kind + routine,
                    Sql.query(
                            connection,
                            PARAMETERS,
                            row -> MySqlType.of(Objects.requireNonNullElse(row.getString(1), "")),
                            dot < 0 ? null : routine.substring(0, dot),
                            routine.substring(dot + 1),
                            kind));
        }
        return routines.get(kind + routine);
    }
}
