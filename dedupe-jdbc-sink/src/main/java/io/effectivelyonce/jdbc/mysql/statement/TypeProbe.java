package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.mysql.MySqlSessions;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Asks the server for the types of parts of a statement, with queries that return no row.
 *
 * <p>To learn where a parameter goes, the probe writes a long decimal in its place, the tracer. A result column that is
 * too narrow for the tracer can't carry the parameter.
 */
final class TypeProbe {
    private static final int TRACER_DIGITS = 59;
    private static final int TRACER_PLACES = 29;
    private static final String TRACER = "1".repeat(TRACER_DIGITS - TRACER_PLACES) + "." + "1".repeat(TRACER_PLACES);

    /** A part of a statement, together with the WITH clause whose tables it may use. */
    record Part(Expression with, Expression body) {}

    /** What a probe shows about the way of a parameter into a column. */
    enum Flow {
        /** The column has the tracer's type, so the parameter arrives as it is. */
        UNCHANGED,
        /** The tracer has made the column wide enough to hold it. */
        CONVERTED,
        /** The column is wide enough without the tracer, so its type proves nothing. */
        POSSIBLE,
        NONE
    }

    record TracedColumn(String name, Flow flow) {}

    /** A column of a probe's result, with the type name that the driver reports. */
    private record Column(String name, String type, int precision, int scale) {
        boolean mayHoldTracer() {
            return precision >= TRACER_DIGITS || type.matches("FLOAT.*|DOUBLE.*|.*TEXT|.*BLOB|JSON");
        }

        Flow flowComparedTo(Column withoutTracer) {
            if (!mayHoldTracer()) {
                return Flow.NONE;
            }
            if (type.equals(withoutTracer.type)
                    && precision == withoutTracer.precision
                    && scale == withoutTracer.scale) {
                return Flow.POSSIBLE;
            }
            return type.equals("DECIMAL") && scale == TRACER_PLACES ? Flow.UNCHANGED : Flow.CONVERTED;
        }
    }

    private final Connection connection;
    private final DeclaredTypes catalog;
    private final boolean mariaDb;
    private final Set<Part> fromClauses = new LinkedHashSet<>();

    /** Caches each probe's columns. An empty value means that the server has rejected the query. */
    private final Map<String, Optional<List<Column>>> columnsByQuery = new HashMap<>();

    TypeProbe(Connection connection, DeclaredTypes catalog) throws SQLException {
        this.connection = connection;
        this.catalog = catalog;
        this.mariaDb = MySqlSessions.isMariaDb(connection);
    }

    /** Adds a list of tables in which the probe looks for the columns of an expression. */
    void addFromClause(Part tables) {
        fromClauses.add(tables);
    }

    /**
     * Returns whether the server compares a whole number with a string as two doubles. MariaDB compares them as
     * decimals.
     */
    boolean comparesTextsAsDoubles() {
        return !mariaDb;
    }

    /**
     * Returns a text type or a number type for the expression, or json for any other type. The result is empty if the
     * server can't determine the type, or if the type depends only on parameters.
     */
    Optional<MySqlType> typeOf(Expression expression) throws SQLException {
        return resultOf(expression, "NULL")
                // A column of the precision 0 has only the type of the NULL that stands for a parameter.
                .filter(column -> column.precision() != 0 || column.mayHoldTracer())
                .map(column -> family(column.type()));
    }

    /**
     * Returns false only if the server proves that the expression's result is too narrow to be one of its arguments.
     */
    boolean mayReturnArgument(Expression expression) throws SQLException {
        return resultOf(expression, TRACER).map(Column::mayHoldTracer).orElse(true);
    }

    /**
     * Returns how a parameter flows into each column of a query, or nothing if the server rejects the query.
     *
     * @param prefix the words that make a query of the part's body
     */
    Optional<List<TracedColumn>> trace(String prefix, Part part, int traced) throws SQLException {
        // Zero keeps the results of arithmetic narrow, but the JSON functions accept only NULL.
        for (String other : List.of("0", "NULL")) {
            Optional<List<Column>> with = describe(query(prefix, part, index -> index == traced ? TRACER : other));
            Optional<List<Column>> without = describe(query(prefix, part, index -> other));
            if (with.isPresent() && without.isPresent()) {
                List<TracedColumn> columns = new ArrayList<>();
                for (Column column : with.get()) {
                    columns.add(new TracedColumn(
                            column.name(), column.flowComparedTo(without.get().get(columns.size()))));
                }
                return Optional.of(columns);
            }
        }
        return Optional.empty();
    }

    /**
     * Describes the expression with the literal for each parameter. It is tried alone, then with each table, and then
     * with each FROM clause, until the server accepts it.
     */
    private Optional<Column> resultOf(Expression expression, String literal) throws SQLException {
        String item = new SqlTemplate(expression).withAll(literal);
        Optional<List<Column>> result = describe("SELECT " + item);
        for (String table : catalog.tablesFor(expression)) {
            result = result.isPresent() ? result : describe("SELECT " + item + " FROM " + table);
        }
        for (Part tables : fromClauses) {
            result =
                    result.isPresent() ? result : describe(query("SELECT " + item + " FROM", tables, index -> literal));
        }
        return result.map(columns -> columns.get(0));
    }

    private String query(String prefix, Part part, IntFunction<String> literals) throws SQLException {
        return text(part.with(), literals) + " (" + prefix + " " + text(part.body(), literals) + ")";
    }

    /**
     * Returns the SQL with a literal for each parameter. MySQL fills a derived table of one row even for LIMIT 0, so
     * NULL replaces each call of a stored function, which might write.
     */
    private String text(Expression part, IntFunction<String> literals) throws SQLException {
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < part.size()) {
            Token token = part.tokens().get(at);
            int afterCall = part.after(part.has(at + 1, ".") ? at + 3 : at + 1);
            Optional<MySqlSyntax.Call> call = MySqlSyntax.call(part.part(at, Math.min(afterCall, part.size())));
            text.append(token.gap());
            if (token.isName()
                    && call.isPresent()
                    && catalog.isStoredFunction(call.get().name())) {
                text.append("NULL");
                at = afterCall;
            } else {
                text.append(token.isParameter() ? " " + literals.apply(token.parameter()) : token.source());
                at++;
            }
        }
        return text.toString();
    }

    private Optional<List<Column>> describe(String query) throws SQLException {
        if (!columnsByQuery.containsKey(query)) {
            columnsByQuery.put(query, execute(query + " LIMIT 0"));
        }
        return columnsByQuery.get(query);
    }

    private Optional<List<Column>> execute(String query) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            ResultSetMetaData result = statement.executeQuery(query).getMetaData();
            List<Column> columns = new ArrayList<>();
            for (int i = 1; i <= result.getColumnCount(); i++) {
                columns.add(new Column(
                        result.getColumnLabel(i),
                        result.getColumnTypeName(i),
                        result.getPrecision(i),
                        result.getScale(i)));
            }
            return Optional.of(columns);
        } catch (SQLException e) {
            FailureCause cause = SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e);
            if (connection.isClosed() || cause == FailureCause.DEADLOCK || cause == FailureCause.LOCK_TIMEOUT) {
                throw e;
            }
            // Any other error means that the part names a column of another table, or is not valid SQL by itself.
            return Optional.empty();
        }
    }

    private MySqlType family(String type) {
        // MariaDB's JSON is an alias for a text type, and is converted like a string when it is combined with a number.
        if (type.matches(".*(CHAR|TEXT|BINARY|BLOB)") || (type.equals("JSON") && mariaDb)) {
            return BuiltInFunctionTypes.TEXT;
        }
        return type.matches("(\\w*INT\\w*|DECIMAL|FLOAT|DOUBLE).*") && !type.endsWith("POINT")
                ? BuiltInFunctionTypes.DECIMAL
                : MySqlType.of("json");
    }
}
