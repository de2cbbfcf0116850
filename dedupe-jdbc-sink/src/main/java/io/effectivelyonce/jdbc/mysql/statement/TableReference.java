package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sql.Expression;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * A name that appears where a statement expects a table. It may instead refer to a common table expression, which only
 * a catalog lookup can determine.
 *
 * @param alias the word after the name, which may be an alias
 * @param position the position of the name in the statement's text
 */
record TableReference(TableName name, String alias, int position) {
    /** Returns the table references in all clauses and subqueries of the statement, in order. */
    static List<TableReference> in(Expression all) {
        List<TableReference> tables = new ArrayList<>();
        int target = MySqlStatementValidator.afterVerb(all);
        // For each depth of parentheses, this records whether a comma at that depth is followed by another table.
        BitSet listing = new BitSet();
        int depth = 0;
        boolean expected = false;
        for (int i = 0; i < all.size(); i++) {
            expected |= i == target;
            if (all.has(i, "(")) {
                listing.set(++depth, expected);
                continue;
            }
            if (all.has(i, ")")) {
                depth = Math.max(0, depth - 1);
            } else if (all.has(i, "SET", "WHERE", "SELECT", "VALUES", "GROUP", "ORDER", "DUPLICATE")) {
                listing.clear(depth);
            } else if (expected && all.tokens().get(i).isName()) {
                listing.set(depth);
                tables.add(at(all, i));
            }
            expected = all.has(i, "FROM", "JOIN", "STRAIGHT_JOIN", "USING") || (listing.get(depth) && all.has(i, ","));
        }
        return tables;
    }

    static TableReference at(Expression all, int first) {
        int last = all.has(first + 1, ".") ? first + 2 : first;
        List<String> parts = Stream.of(first, last)
                .distinct()
                .map(all.tokens()::get)
                // Table names are case-sensitive, so a name without quotes is not folded to lower case.
                .map(token -> Character.isJavaIdentifierPart(token.source().charAt(0)) ? token.source() : token.name())
                .toList();
        int next = last + (all.has(last + 1, "AS") ? 2 : 1);
        return new TableReference(
                new TableName(parts, IdentifierSyntax.MYSQL),
                next < all.size() ? all.tokens().get(next).name() : "",
                all.tokens().get(first).position());
    }

    boolean isCalled(String qualifier) {
        return qualifier.equalsIgnoreCase(alias)
                || qualifier.equalsIgnoreCase(name.parts().get(name.parts().size() - 1));
    }
}
