package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;

/** Recognises the statements that succeed without any effect if a row that they need doesn't exist yet. */
public final class MissableRows {
    private MissableRows() {}

    /**
     * Returns whether the statement, or a query in its WITH, is an UPDATE, a MERGE, or an INSERT ... SELECT with a FROM
     * or with a subquery in its WHERE. A DELETE doesn't count, because its row is absent afterwards in either case.
     */
    public static boolean in(Expression statement) {
        int verb = statement.find("INSERT", "REPLACE", "UPDATE", "MERGE", "DELETE", "SELECT", "VALUES");
        for (int at = 0; at < verb; at = statement.after(at)) {
            if (statement.has(at, "(") && statement.has(at - 1, "AS", "MATERIALIZED") && in(content(statement, at))) {
                return true;
            }
        }
        return statement.has(verb, "UPDATE", "MERGE")
                || (statement.has(verb, "INSERT", "REPLACE") && selectsFrom(statement.from(verb)));
    }

    /** The query of an INSERT may stand in parentheses. Those after VALUES, SET or SELECT hold a single value. */
    private static boolean selectsFrom(Expression query) {
        int values = query.find("VALUES", "VALUE", "SET", "SELECT", "ON");
        for (int at = 0; at < values; at = query.after(at)) {
            if (query.has(at, "(") && selectsFrom(content(query, at))) {
                return true;
            }
        }
        return query.contains("FROM") || (query.has(values, "SELECT") && dependsOnRow(query.from(values)));
    }

    /** NOT EXISTS doesn't count, because it prevents a write only if its row is there. */
    private static boolean dependsOnRow(Expression select) {
        Expression query = select.part(0, select.find("ON", "RETURNING"));
        return query.contains("WHERE")
                && query.from(query.find("WHERE") + 1).conjuncts().stream()
                        .filter(condition -> !(condition.has(0, "NOT") && condition.after(2) == condition.size()))
                        .anyMatch(condition -> condition.names().contains("select"));
    }

    private static Expression content(Expression statement, int opening) {
        return statement.part(opening + 1, statement.after(opening) - 1);
    }
}
