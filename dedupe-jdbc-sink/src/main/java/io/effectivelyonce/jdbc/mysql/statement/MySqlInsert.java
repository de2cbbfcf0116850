package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.sql.Expression;
import java.util.List;

/**
 * The parts of an INSERT or a REPLACE of any form.
 *
 * @param columns the listed columns; empty if the statement lists none
 * @param rows the rows after VALUES, each with its parentheses; empty if the statement has a query or a SET instead
 * @param rest everything after the rows, or after the columns if there are no rows
 */
record MySqlInsert(List<String> columns, List<Expression> rows, Expression rest) {
    static MySqlInsert of(Expression all) {
        int at = MySqlStatementValidator.afterTarget(all);
        at = all.has(at, "PARTITION") ? all.after(at + 1) : at;
        List<String> columns = List.of();
        if (all.has(at, "(") && !MySqlSyntax.isQuery(all.from(at + 1))) {
            columns = all.part(at + 1, all.after(at) - 1).split(",").stream()
                    .filter(name -> !name.isEmpty())
                    .map(name -> name.last().name())
                    .toList();
            at = all.after(at);
        }
        Expression rest = all.from(at);
        if (!rest.has(0, "VALUES", "VALUE")) {
            return new MySqlInsert(columns, List.of(), rest);
        }
        int end = rest.find("AS", "ON", "RETURNING");
        return new MySqlInsert(columns, rest.part(1, end).split(","), rest.from(end));
    }

    /** Returns the names of the columns that a statement without a list of columns fills. */
    static List<String> visible(List<Column> ofTable) {
        return ofTable.stream()
                .filter(column -> !column.extra().contains("invisible"))
                .map(Column::name)
                .toList();
    }
}
