package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.sql.Expression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps each token of a statement to the SELECT that contains it, because a column without a qualifier is looked up in
 * the tables of the nearest query first. A scope is identified by the index of its SELECT, and tokens by their
 * position.
 */
final class QueryScopes {
    /** This is the scope of the tokens outside of any SELECT, such as the table that the statement changes. */
    static final int STATEMENT = -1;

    /** The scope of each token, by its position. */
    private final Map<Integer, Integer> scopes = new HashMap<>();

    /**
     * The scope around each subquery. The SELECT of an INSERT has no entry, because it can't see the table that gets
     * its rows.
     */
    private final Map<Integer, Integer> outerScopes = new HashMap<>();

    QueryScopes(Expression all) {
        Deque<Integer> enclosing = new ArrayDeque<>();
        int scope = STATEMENT;
        for (int at = 0; at < all.size(); at++) {
            if (all.has(at, "(")) {
                enclosing.push(scope);
            } else if (all.has(at, ")") && !enclosing.isEmpty()) {
                scope = enclosing.pop();
            } else if (all.has(at, "DUPLICATE") && all.has(at + 1, "KEY")) {
                scope = STATEMENT;
            } else if (all.has(at, "SELECT")) {
                scope = at;
                if (!enclosing.isEmpty()) {
                    outerScopes.put(at, enclosing.peek());
                }
            }
            scopes.put(all.tokens().get(at).position(), scope);
        }
    }

    int of(int position) {
        return scopes.get(position);
    }

    /** Returns the scopes whose tables the token at this position can see, beginning with the innermost. */
    List<Integer> visibleFrom(int position) {
        List<Integer> visible = new ArrayList<>();
        for (Integer scope = of(position); scope != null; scope = outerScopes.get(scope)) {
            visible.add(scope);
        }
        return visible;
    }
}
