package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.mysql.value.MySqlColumns;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sql.Expression;
import io.effectivelyonce.jdbc.sql.TableStatement;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the types of parameters, which the server doesn't report. A parameter has the type of a column if it is inserted into it, assigned to
 * it, compared with it or added to it. Otherwise the server would convert silently: the number 7 equals the text 007, and a sum with a text is
 * rounded to a double.
 */
final class ParameterTypes {
    private static final String[] OPERATOR = {"=", "<", ">", "!", "+", "-"};
    private static final String[] BOUNDARY = {
        "(", ")", ",", "=", "<", ">", "!", "+", "-", "SET", "UPDATE", "WHERE", "AND", "OR", "NOT", "WHEN", "THEN",
        "ELSE", "END", "ORDER", "LIMIT"
    };

    private final Expression all;
    private final Map<String, MySqlType> columns;

    private ParameterTypes(Expression all, Map<String, MySqlType> columns) {
        this.all = all;
        this.columns = columns;
    }

    /** The type of each parameter, in order. */
    static List<MySqlType> of(Connection connection, TableStatement statement, TableName table) throws SQLException {
        Map<String, MySqlType> columns = MySqlColumns.read(connection, table);
        List<MySqlType> types = new ParameterTypes(statement.all(), columns).ofOperands();
        if (statement.insert().isPresent()) {
            TableStatement.Insert insert = statement.insert().get();
            List<String> names = insert.columns().isEmpty() ? visibleColumns(connection, table) : insert.columns();
            for (int i = 0; i < Math.min(names.size(), insert.values().size()); i++) {
                MySqlType type = columns.getOrDefault(names.get(i), MySqlType.UNKNOWN);
                insert.values().get(i).bareParameter().ifPresent(index -> types.set(index, type));
            }
        }
        return types;
    }

    private static List<String> visibleColumns(Connection connection, TableName table) throws SQLException {
        return Commands.about(
                connection,
                table,
                "SELECT column_name FROM information_schema.columns" + MySqlColumns.OF_TABLE
                        + " AND extra NOT LIKE '%INVISIBLE%' ORDER BY ordinal_position");
    }

    private List<MySqlType> ofOperands() {
        List<MySqlType> types = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            int at = i;
            if (all.tokens().get(at).isParameter()) {
                types.add(beside(at, -1)
                        .or(() -> beside(at, 1))
                        .or(() -> ofList(at))
                        .orElse(MySqlType.UNKNOWN));
            }
        }
        return types;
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
        return whole && all.tokens().get(at).isName()
                ? Optional.ofNullable(columns.get(all.tokens().get(at).name()))
                : Optional.empty();
    }

    private boolean isBoundary(int at) {
        return at == all.size() || all.has(at, BOUNDARY);
    }
}
