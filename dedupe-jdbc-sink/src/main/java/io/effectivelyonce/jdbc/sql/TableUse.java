package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A place where a statement references a table, as far as its text shows. The server reports only the first missing
 * privilege, so validation finds the others from these uses. They never decide whether a statement is permitted.
 *
 * @param rest the tokens after the table's name
 */
public record TableUse(TableName table, Set<String> privileges, Expression rest) {
    private static final String[] VERBS = {"INSERT", "REPLACE", "UPDATE", "DELETE", "MERGE"};
    private static final String[] BEFORE_TABLE = {
        "LOW_PRIORITY", "HIGH_PRIORITY", "DELAYED", "QUICK", "IGNORE", "INTO", "FROM", "ONLY"
    };

    /** Returns the uses in all clauses and subqueries, without the names of WITH queries. */
    public static List<TableUse> in(ParsedSql sql, IdentifierSyntax syntax) {
        Expression all = sql.expression();
        List<TableUse> uses = new ArrayList<>();
        collect(all, syntax, uses);
        for (int at = 1; at < all.size(); at++) {
            if (all.has(at, "AS") && all.has(at + 1, "(", "MATERIALIZED", "NOT")) {
                String query = all.tokens().get(at - 1).name();
                uses.removeIf(use -> use.table.toString().equalsIgnoreCase(query));
            }
        }
        return uses;
    }

    /** Returns the privileges that these uses need on each table. */
    public static Map<TableName, Set<String>> privilegesOf(List<TableUse> uses) {
        Map<TableName, Set<String>> privileges = new LinkedHashMap<>();
        uses.forEach(use ->
                privileges.computeIfAbsent(use.table, first -> new TreeSet<>()).addAll(use.privileges));
        return privileges;
    }

    private static void collect(Expression query, IdentifierSyntax syntax, List<TableUse> uses) {
        int verb = query.find(VERBS);
        boolean writes = verb < query.find("SELECT") && !query.has(verb + 1, "(");
        int target = verb + 1;
        while (query.has(target, BEFORE_TABLE)) {
            target++;
        }
        if (writes) {
            at(query, target, syntax, privilegesOfWrite(query.from(verb))).ifPresent(uses::add);
        }
        // FROM also occurs in functions such as EXTRACT.
        if (writes || query.contains("SELECT")) {
            Expression sources = query.from(writes ? target : 0);
            Expression from = sources.from(sources.find("FROM", "USING", "JOIN") + 1);
            Expression clause = from.part(
                    0,
                    from.find("WHERE", "GROUP", "ORDER", "SET", "WHEN", "CONFLICT", "DUPLICATE", "RETURNING", "UNION"));
            for (Expression item : clause.split(",", "JOIN", "USING")) {
                at(item, 0, syntax, Set.of("SELECT"))
                        .filter(use -> !use.rest.has(0, "(") && !item.has(0, "DUAL", "LATERAL"))
                        .ifPresent(uses::add);
            }
        }
        int at = 0;
        while (at < query.size()) {
            if (query.has(at, "(")) {
                collect(query.part(at + 1, query.after(at) - 1), syntax, uses);
            }
            at = query.has(at, "(") ? query.after(at) : at + 1;
        }
    }

    /** An upsert and a MERGE have several verbs. Only a plain INSERT reads no column of its table. */
    private static Set<String> privilegesOfWrite(Expression write) {
        Set<String> privileges = new TreeSet<>();
        for (int at = 0; at < write.size(); at = write.after(at)) {
            if (write.has(at, "INSERT", "UPDATE", "DELETE") && (at == 0 || write.has(at - 1, "DO", "KEY", "THEN"))) {
                privileges.add(write.tokens().get(at).source().toUpperCase(Locale.ROOT));
            }
        }
        if (write.has(0, "REPLACE")) {
            return Set.of("INSERT", "DELETE");
        }
        if (!privileges.equals(Set.of("INSERT"))
                || write.contains("RETURNING", "MERGE")
                || write.has(write.find("CONFLICT") + 1, "(", "ON")) {
            privileges.add("SELECT");
        }
        return privileges;
    }

    private static Optional<TableUse> at(Expression query, int first, IdentifierSyntax syntax, Set<String> privileges) {
        int last = query.has(first + 1, ".") ? first + 2 : first;
        if (last >= query.size() || !query.tokens().get(last).isName()) {
            return Optional.empty();
        }
        List<String> parts = Stream.of(first, last)
                .distinct()
                .map(index -> nameOf(query.tokens().get(index), syntax))
                .toList();
        return Optional.of(new TableUse(new TableName(parts, syntax), privileges, query.from(last + 1)));
    }

    private static String nameOf(Token token, IdentifierSyntax syntax) {
        boolean keepsCase = syntax == IdentifierSyntax.MYSQL && !token.source().startsWith("`");
        return keepsCase ? token.source() : token.name();
    }

    /**
     * Returns true only if this is an INSERT that certainly leaves the column to its default.
     *
     * @param position the column's position in the table, from 1
     */
    public boolean usesDefault(String column, int position) {
        if (!privileges.contains("INSERT") || rest.contains("MATCHED")) {
            return false;
        }
        Expression insert = rest.from(rest.has(0, "AS") ? 2 : 0);
        int index = position - 1;
        if (insert.has(0, "(") && !insert.has(1, "SELECT", "WITH", "VALUES")) {
            index = listAt(insert, 0).stream()
                    .map(name -> name.tokens().get(0).name())
                    .toList()
                    .indexOf(column);
            insert = insert.from(insert.after(0));
        }
        if (index < 0 || insert.has(0, "DEFAULT")) {
            return true;
        }
        List<Expression> values = insert.has(0, "VALUES") ? listAt(insert, 1) : List.of();
        return !values.isEmpty() && (index >= values.size() || values.get(index).has(0, "DEFAULT"));
    }

    private static List<Expression> listAt(Expression insert, int opening) {
        return insert.part(opening + 1, insert.after(opening) - 1).split(",");
    }
}
