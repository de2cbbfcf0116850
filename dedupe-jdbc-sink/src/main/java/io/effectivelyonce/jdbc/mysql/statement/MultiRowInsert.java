package io.effectivelyonce.jdbc.mysql.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.sql.Expression;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.sql.Token;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An INSERT whose row of values can be repeated. The server handles the rows one after the other, each with its triggers and constraints, so
 * the result is that of single executions.
 */
record MultiRowInsert(String head, Expression row, String tail) {
    static MultiRowInsert of(ParsedSql sql) throws NotCombinableException {
        TableStatement statement = TableStatement.of(sql);
        TableStatement.Insert insert =
                statement.insert().orElseThrow(() -> new NotCombinableException("only an INSERT can take many rows"));
        Expression all = statement.all();
        refuseIf(
                insert.onConflict().tokens().stream().anyMatch(Token::isParameter),
                "it has a parameter after ON DUPLICATE KEY UPDATE; VALUES(column) would do");
        refuseIf(
                !Collections.disjoint(all.calls(), Set.of("last_insert_id", "row_count"))
                        || all.tokens().stream()
                                .anyMatch(token -> token.source().equals("@")),
                "it reads a result of the previous execution");
        return new MultiRowInsert(
                text(insert.head()) + " VALUES ",
                all.part(
                        insert.head().size() + 1,
                        all.size() - insert.onConflict().size()),
                text(insert.onConflict()));
    }

    /** The text in the driver's syntax, without a final semicolon or comment. */
    static String text(Expression part) {
        return part.driverText(part.tokens().stream()
                .filter(Token::isParameter)
                .collect(Collectors.toMap(token -> token, token -> "?")));
    }

    /** The same, with the parameters parsed whose arguments are JSON. */
    static String text(Expression part, Object[] arguments) {
        return part.driverText(part.tokens().stream()
                .filter(Token::isParameter)
                .collect(Collectors.toMap(
                        token -> token,
                        token -> arguments[token.parameter()] instanceof MySqlParameter.Json
                                ? "json_extract(?, '$')"
                                : "?")));
    }

    static boolean hasJson(Object[] arguments) {
        for (Object argument : arguments) {
            if (argument instanceof MySqlParameter.Json) {
                return true;
            }
        }
        return false;
    }

    String sql(List<Object[]> rows) {
        String plain = text(row);
        return rows.stream()
                .map(arguments -> hasJson(arguments) ? text(row, arguments) : plain)
                .collect(Collectors.joining(",", head, tail));
    }
}
