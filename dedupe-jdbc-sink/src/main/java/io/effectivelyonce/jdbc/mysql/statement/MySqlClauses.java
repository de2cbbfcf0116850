package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.sql.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the clauses of a query or statement. {@link Expression#find} ignores the insides of parentheses, and returns
 * the size if there is no such word.
 */
final class MySqlClauses {
    private static final String[] CLAUSES = {
        "SELECT",
        "FROM",
        "JOIN",
        "STRAIGHT_JOIN",
        "LEFT",
        "RIGHT",
        "INNER",
        "CROSS",
        "NATURAL",
        "ON",
        "USING",
        "SET",
        "UPDATE",
        "VALUES",
        "WHERE",
        "GROUP",
        "HAVING",
        "ORDER",
        "LIMIT",
        "OFFSET",
        "FOR",
        "LOCK",
        "UNION",
        "EXCEPT",
        "INTERSECT",
        "RETURNING"
    };

    private static final String[] AFTER_TABLES = {
        "SET", "WHERE", "GROUP", "HAVING", "ORDER", "LIMIT", "FOR", "LOCK", "UNION", "EXCEPT", "INTERSECT"
    };

    private final Expression all;

    /** The index of the first token after the WITH clause, or 0 if there is no such clause. */
    private final int verb;

    MySqlClauses(Expression all) {
        this.all = all;
        this.verb = all.has(0, "WITH") ? all.find("SELECT", "UPDATE", "DELETE") : 0;
    }

    Optional<Expression> with() {
        return verb > 0 ? Optional.of(all.part(0, verb)) : Optional.empty();
    }

    /** Returns what lies between the WITH clause and ON DUPLICATE KEY UPDATE or RETURNING. */
    Expression query() {
        int duplicate = all.find("DUPLICATE");
        int on = duplicate - 1;
        return all.part(verb, all.has(duplicate + 1, "KEY") ? on : all.find("RETURNING"));
    }

    /** Returns the tables after UPDATE or FROM, with their joins. */
    Optional<Expression> tables() {
        Expression query = query();
        Expression rest = query.from(query.has(0, "UPDATE") ? 1 : query.find("FROM") + 1);
        return rest.isEmpty() ? Optional.empty() : Optional.of(rest.part(0, rest.find(AFTER_TABLES)));
    }

    /**
     * Splits the text before each keyword that begins a clause. The first part is empty if the text begins with one.
     */
    List<Expression> split() {
        List<Expression> clauses = new ArrayList<>();
        int begin = 0;
        for (int at = 0; at <= all.size(); at = all.after(at)) {
            if (at == all.size() || beginsClause(at)) {
                clauses.add(all.part(begin, at));
                begin = at;
            }
        }
        return clauses;
    }

    private boolean beginsClause(int at) {
        boolean function = all.has(at, "LEFT", "RIGHT", "VALUES") && all.has(at + 1, "(");
        // On MySQL a column may be called offset or returning without quotes.
        boolean column =
                all.has(at - 1, ".") || all.has(at + 1, "=") || (all.has(at, "OFFSET") && !all.has(at - 2, "LIMIT"));
        return all.has(at, CLAUSES) && !function && !column;
    }
}
