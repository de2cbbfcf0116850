package io.effectivelyonce.jdbc.postgres.trigger;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.SqlSyntaxException;
import io.effectivelyonce.sql.SqlTokenizer;
import io.effectivelyonce.sql.Token;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Recognises a trigger whose PL/pgSQL body has only IF, RETURN, and INSERT without a query or ON CONFLICT.
 *
 * @param expressions all expressions of the body, and the trigger's WHEN condition
 * @param tables the names of the tables that get rows, each as its parts
 */
public record AppendingBody(List<Expression> expressions, Set<List<String>> tables) {
    /** Reads a trigger from its CREATE TRIGGER as the server prints it, and from the source of its function. */
    public static AppendingBody of(String definition, String source) throws NotCombinableException {
        AppendingBody body = new AppendingBody(new ArrayList<>(), new LinkedHashSet<>());
        Expression trigger = tokens(definition);
        int condition = trigger.find("WHEN") + 1;
        if (condition < trigger.size()) {
            body.add(trigger.part(condition, trigger.after(condition)));
        }
        for (Expression statement : tokens(source).split(";")) {
            body.read(statement);
        }
        refuseIf(body.tables.isEmpty(), "it has no INSERT");
        return body;
    }

    private static Expression tokens(String sql) throws NotCombinableException {
        try {
            return new Expression(SqlTokenizer.forPostgres(sql).readAll());
        } catch (SqlSyntaxException e) {
            throw new NotCombinableException("the sink can't read it");
        }
    }

    private void read(Expression statement) throws NotCombinableException {
        if (statement.has(0, "BEGIN", "ELSE")) {
            read(statement.from(1));
        } else if (statement.has(0, "IF", "ELSIF", "ELSEIF")) {
            add(statement.part(1, statement.find("THEN")));
            read(statement.from(statement.find("THEN") + 1));
        } else if (statement.has(0, "INSERT")) {
            // The tokens are INSERT, INTO, and either a table or a schema, a dot and a table.
            int afterName = statement.has(3, ".") ? 5 : 3;
            int values = statement.has(afterName, "(") ? statement.after(afterName) : afterName;
            boolean simple = statement.has(values, "VALUES", "SELECT")
                    && statement.tokens().get(afterName - 1).isName();
            refuseIf(!simple, "it has another form of INSERT");
            // The list of columns is examined too, because a subscript in it may be any expression.
            add(statement.part(afterName, values));
            tables.add(statement.part(2, afterName).tokens().stream()
                    .filter(Token::isName)
                    .map(Token::name)
                    .toList());
            add(statement.from(values + 1));
        } else {
            refuseIf(
                    !statement.isEmpty() && !statement.has(0, "RETURN", "END"),
                    "it has more than IF, INSERT and RETURN");
            add(statement.from(1));
        }
    }

    /** PL/pgSQL allows a FROM without a SELECT, and {@code (row).f} may call the function {@code f}. */
    private void add(Expression expression) throws NotCombinableException {
        refuseIf(expression.contains("FROM"), "it reads a table");
        for (int i = 0; i < expression.size(); i++) {
            refuseIf(expression.has(i, "SELECT", "VALUES", "TABLE"), "it has a subquery");
            refuseIf(expression.has(i, "ON", "RETURNING"), "it has ON CONFLICT or RETURNING");
            refuseIf(expression.has(i, ")", "]") && expression.has(i + 1, "."), "it may call a function as a field");
        }
        expressions.add(expression);
    }
}
