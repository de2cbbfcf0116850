package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.statement.ArgumentCheck;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.sql.Expression;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects an INSERT that assigns 0 to an auto_increment column. For other clients, MySQL generates a new number
 * instead. The sink's sessions store the 0, because table mode must be able to replicate a row with the ID 0. The
 * keyword DEFAULT also stores 0.
 */
final class ZeroIds {
    /** Follows the statement's name in its rejection. */
    static final String OF_LITERAL = "assigns 0 or default to an auto_increment column. The sink would store 0"
            + " instead of a new number, so all events would write to the same row. Write null in its place, or"
            + " cast(0 as signed) if you mean the row 0";

    private static final Pattern ZERO = Pattern.compile("(?i)default|false|['\"]?0[0.]*['\"]?");

    /** These are the expressions that the statement assigns to the column, one for each row. */
    private final List<Expression> values;

    /** These are the indexes of the parameters that are such an expression. */
    private final Set<Integer> parameters;

    private ZeroIds(List<Expression> values) {
        this.values = values;
        this.parameters = values.stream()
                .flatMap(value -> MySqlSyntax.unaliased(value).bareParameter().stream())
                .collect(Collectors.toSet());
    }

    static ZeroIds read(Connection connection, StatementConfig statement) throws SQLException {
        Expression all = statement.sql().expression();
        if (!all.has(0, "INSERT", "REPLACE")) {
            return new ZeroIds(List.of());
        }
        TableReference table = TableReference.at(all, MySqlStatementValidator.afterVerb(all));
        List<Column> columns = new MySqlTableDescription(connection, table.name()).columns();
        Optional<Column> id = columns.stream().filter(Column::isAutoIncrement).findFirst();
        return new ZeroIds(id.isEmpty() ? List.of() : valuesOf(id.get().name(), MySqlInsert.of(all), columns));
    }

    private static List<Expression> valuesOf(String id, MySqlInsert insert, List<Column> columns) {
        Expression rest = insert.rest();
        if (rest.has(0, "SET")) {
            return rest.part(1, rest.find("ON")).split(",").stream()
                    .filter(assignment -> assignment.tokens().get(0).name().equalsIgnoreCase(id))
                    .map(assignment -> assignment.from(2))
                    .toList();
        }
        List<String> names = insert.columns().isEmpty() ? MySqlInsert.visible(columns) : insert.columns();
        int index = names.stream()
                .map(MySqlStatementFootprint::folded)
                .toList()
                .indexOf(MySqlStatementFootprint.folded(id));
        List<List<Expression>> rows = insert.rows().isEmpty()
                ? List.of(MySqlSyntax.items(rest))
                : insert.rows().stream().map(OperandTypes::columns).toList();
        return rows.stream()
                .filter(row -> index >= 0 && index < row.size())
                .map(row -> row.get(index))
                .toList();
    }

    boolean hasLiteral() {
        return values.stream().map(MySqlSyntax::unaliased).anyMatch(ZeroIds::canBeLiteral);
    }

    private static boolean canBeLiteral(Expression value) {
        if (value.size() == 1) {
            return ZERO.matcher(value.last().source()).matches();
        }
        // A call without a name is a pair of parentheses.
        return value.has(0, "DEFAULT")
                || MySqlSyntax.call(value)
                        .filter(call -> call.name().matches("|coalesce|ifnull|if"))
                        .filter(call -> call.arguments().stream().anyMatch(ZeroIds::canBeLiteral))
                        .isPresent();
    }

    /** Returns the check for a 0 from a record, such as the ID of an entity that Java hasn't saved yet. */
    ArgumentCheck checkOf(StatementParameter parameter) {
        if (!parameters.contains(parameter.index())) {
            return ArgumentCheck.NONE;
        }
        return argument -> {
            if (argument.value() instanceof Number number && number.doubleValue() == 0) {
                String name = parameter.place().written();
                throw parameter.needsEdit("a record assigns 0 to an auto_increment column, where other clients get a"
                        + " new number. Write nullif(" + name + ", 0) for that, or cast(" + name
                        + " as signed) to store 0");
            }
        };
    }
}
