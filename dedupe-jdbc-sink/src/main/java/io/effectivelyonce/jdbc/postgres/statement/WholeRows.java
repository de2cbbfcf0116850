package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.sql.Expression;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Determines whether a statement may read a column without naming it, which the server doesn't reveal. */
record WholeRows(Expression all) {
    /** The name of a table or of its alias may mean a row, unless it introduces the table or precedes a column. */
    boolean mayBeRead(Set<String> tables, Set<String> columns) {
        Set<String> rows = new HashSet<>(tables);
        rows.addAll(List.of("excluded", "old", "new"));
        Set<Integer> introducing = new HashSet<>();
        for (int at = 0; at < all.size(); at++) {
            int before = all.has(at - 1, ".") ? at - 3 : at - 1;
            boolean isTarget = all.has(before, "INTO", "UPDATE");
            boolean isSource = all.has(before, "FROM", "JOIN", "USING") && !all.has(before - 1, "DISTINCT");
            boolean nameEnds = at + 1 == all.size() || isName(at + 1) || all.has(at + 1, "(", ")", ",");
            if (isAmong(at, tables) && (isTarget || isSource) && nameEnds) {
                introducing.add(at);
                int alias = all.has(at + 1, "AS") ? at + 2 : at + 1;
                boolean clauseFollows = all.has(at + 1, "WHERE", "ORDER", "JOIN", "ON", "SELECT")
                        || (isTarget && all.has(at + 1, "SET", "VALUES"));
                if (isName(alias) && !clauseFollows) {
                    rows.add(all.tokens().get(alias).name());
                    // A list after the alias of a source renames the table's columns.
                    if (isTarget || !all.has(alias + 1, "(")) {
                        introducing.add(alias);
                    }
                }
            }
        }
        return IntStream.range(0, all.size())
                .filter(at -> !(all.has(at + 1, ".") && isAmong(at + 2, columns)))
                .anyMatch(at -> takesAllColumns(at) || (isAmong(at, rows) && !introducing.contains(at)));
    }

    /** A join in parentheses counts, because it can have an alias of its own. */
    private boolean takesAllColumns(int at) {
        if (all.has(at, "(")) {
            Expression inside = all.part(at + 1, all.after(at));
            return inside.has(inside.find("FROM", "JOIN"), "JOIN");
        }
        boolean endsItem = at + 1 == all.size() || all.has(at + 1, "FROM", "INTO", ",", ")");
        return all.has(at, "NATURAL", "TABLE") || (all.has(at, "*") && endsItem && !all.has(at - 1, "("));
    }

    private boolean isName(int at) {
        return at < all.size() && all.tokens().get(at).isName();
    }

    private boolean isAmong(int at, Set<String> names) {
        return isName(at) && names.contains(all.tokens().get(at).name());
    }
}
