package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.mysql.value.MySqlColumns;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sql.Expression;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the types of parameters, which the server doesn't report. A parameter that is stored in a column has its type. One that is
 * compared with a column has the widest type of its family, and one in arithmetic is a number.
 * Otherwise the server would convert silently: the number 7 equals the text 007, and a sum with a text is
 * rounded to a double.
 */
final class ParameterTypes {
    private static final String[] OPERATOR = {"=", "<", ">", "!", "+", "-"};
    private static final String[] BOUNDARY = {
        "(", ")", ",", "=", "<", ">", "!", "+", "-", "SET", "UPDATE", "WHERE", "AND", "OR", "NOT", "WHEN", "THEN",
        "ELSE", "END", "ORDER", "LIMIT", "ON", "JOIN", "LEFT", "INNER", "GROUP", "FOR", "AS"
    };

    private static final String[] ARITHMETIC = {"+", "-", "*", "/"};
    private static final MySqlType DECIMAL = MySqlType.of("decimal");

    private final Expression all;
    private final Map<NamedTable, Map<String, MySqlType>> tables;

    private ParameterTypes(Expression all, Map<NamedTable, Map<String, MySqlType>> tables) {
        this.all = all;
        this.tables = tables;
    }

    /** The type of each parameter, in order. */
    static List<MySqlType> of(Connection connection, ParsedSql sql) throws SQLException {
        Expression all = new Expression(sql.tokens());
        Map<NamedTable, Map<String, MySqlType>> tables = new LinkedHashMap<>();
        for (NamedTable table : NamedTable.in(all)) {
            tables.put(table, MySqlColumns.read(connection, table.name()));
        }
        List<MySqlType> types = new ParameterTypes(all, tables).ofOperands();
        Optional<TableStatement.Insert> row = TableStatement.find(sql).flatMap(TableStatement::insert);
        if (row.isPresent()) {
            TableStatement.Insert insert = row.get();
            NamedTable table = tables.keySet().iterator().next();
            Map<String, MySqlType> columns = tables.get(table);
            List<String> names =
                    insert.columns().isEmpty() ? visibleColumns(connection, table.name()) : insert.columns();
            for (int i = 0; i < Math.min(names.size(), insert.values().size()); i++) {
                MySqlType type = columns.getOrDefault(names.get(i), MySqlType.UNKNOWN);
                insert.values().get(i).bareParameter().ifPresent(index -> types.set(index, type));
            }
        }
        return types;
    }

    private static List<String> visibleColumns(Connection connection, TableName table) throws SQLException {
        return MySqlCatalog.about(
                connection,
                table,
                "SELECT column_name FROM information_schema.columns" + MySqlColumns.OF_TABLE
                        + " AND extra NOT LIKE '%INVISIBLE%' ORDER BY ordinal_position");
    }

    private List<MySqlType> ofOperands() {
        List<MySqlType> types = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (all.tokens().get(i).isParameter()) {
                types.add(typeAt(i));
            }
        }
        return types;
    }

    private MySqlType typeAt(int at) {
        Optional<MySqlType> column = beside(at, -1).or(() -> beside(at, 1)).or(() -> ofList(at));
        if (all.has(at - 1, ARITHMETIC) || all.has(at + 1, ARITHMETIC)) {
            boolean mayBeTime = all.has(at + 2, "INTERVAL") || all.has(at - 4, "INTERVAL");
            return mayBeTime
                    ? MySqlType.UNKNOWN
                    : column.map(ParameterTypes::ofAmount).orElse(DECIMAL);
        }
        return column.map(type -> isAssigned(at) ? type : ofComparison(type)).orElse(MySqlType.UNKNOWN);
    }

    /** Whether the parameter is the value in {@code SET column = :name}, outside of any expression. */
    private boolean isAssigned(int at) {
        int before = at - (all.has(at - 3, ".") ? 5 : 3);
        return all.has(at - 1, "=")
                && all.has(before, "SET", "UPDATE", ",")
                && IntStream.range(0, at)
                                .map(i -> (all.has(i, "(") ? 1 : 0) - (all.has(i, ")") ? 1 : 0))
                                .sum()
                        == 0;
    }

    /** An amount may be negative or larger than the column, but an integer column would round a fraction. */
    private static MySqlType ofAmount(MySqlType column) {
        return switch (column.family()) {
            case INTEGER -> MySqlType.of("bigint");
            case FLOAT -> MySqlType.of("double");
            default -> DECIMAL;
        };
    }

    /** A value must not be cut to fit the column. Booleans and bits keep their type, and floats, which only equal a float. */
    private static MySqlType ofComparison(MySqlType column) {
        return switch (column.family()) {
            case INTEGER -> column.name().endsWith("int") && column.length() != 1 ? DECIMAL : column;
            case DECIMAL -> DECIMAL;
            case DATE, DATETIME -> MySqlType.of("datetime(6)");
            case TIME -> MySqlType.of("time(6)");
            case TEXT -> MySqlType.of("longtext");
            default -> column;
        };
    }

    /** The type of the column that is the parameter's other operand, to its left (-1) or right (1). */
    private Optional<MySqlType> beside(int parameter, int step) {
        int other = parameter + step;
        while (all.has(other, OPERATOR)) {
            other += step;
        }
        return other != parameter + step && isBoundary(parameter - step)
                ? column(all.has(other + 1, ".") ? other + 2 : other)
                : Optional.empty();
    }

    /** The type of the column in {@code column IN (:one, :other)}. */
    private Optional<MySqlType> ofList(int parameter) {
        int before = parameter - 1;
        while (all.has(before, ",")) {
            before -= 2;
        }
        return all.has(before, "(") && all.has(before - 1, "IN") && all.has(parameter + 1, ",", ")")
                ? column(before - (all.has(before - 2, "NOT") ? 3 : 2))
                : Optional.empty();
    }

    /** The type, if this token is a column and a whole operand. */
    private Optional<MySqlType> column(int at) {
        boolean whole = isBoundary(at - (all.has(at - 1, ".") ? 3 : 1))
                && !all.has(at + 1, "(")
                && (isBoundary(at + 1) || all.has(at + 1, "IN"));
        if (!whole || !all.tokens().get(at).isName()) {
            return Optional.empty();
        }
        List<MySqlType> candidates = tables.entrySet().stream()
                .filter(table -> !all.has(at - 1, ".")
                        || table.getKey().isCalled(all.tokens().get(at - 2).name()))
                .map(table -> table.getValue().get(all.tokens().get(at).name()))
                .filter(Objects::nonNull)
                .toList();
        return candidates.stream().map(MySqlType::family).distinct().count() == 1
                ? Optional.of(candidates.get(0))
                : Optional.empty();
    }

    private boolean isBoundary(int at) {
        return at == all.size() || all.has(at, BOUNDARY);
    }
}
