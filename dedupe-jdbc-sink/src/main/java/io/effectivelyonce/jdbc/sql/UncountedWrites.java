package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the writes in a WITH clause that can miss their row without changing the statement's row count. The server
 * counts only the rows of the outer statement.
 */
public final class UncountedWrites {
    private static final String[] VERBS = {"INSERT", "UPDATE", "MERGE", "DELETE", "SELECT", "VALUES", "TABLE"};

    private static final Pattern AGGREGATE =
            Pattern.compile("count|sum|min|max|avg|every|bool_and|bool_or|any_value|.*agg");

    private UncountedWrites() {}

    /** Returns the name of the first WITH query that can miss its row while the outer statement still has rows. */
    public static Optional<String> in(Expression statement) {
        int verb = statement.find(VERBS);
        Map<String, Expression> queries = withQueries(statement.part(0, verb));
        Set<String> counted = new HashSet<>();
        addCounted(statement.from(verb), queries, counted);
        queries.forEach((name, query) -> {
            if (alwaysInserts(query)) {
                counted.add(name);
            }
        });
        return queries.keySet().stream()
                .filter(name -> !counted.contains(name) && canMiss(queries.get(name), counted))
                .findFirst();
    }

    private static Map<String, Expression> withQueries(Expression clause) {
        Map<String, Expression> queries = new LinkedHashMap<>();
        if (clause.has(0, "WITH")) {
            for (Expression query :
                    clause.from(clause.has(1, "RECURSIVE") ? 2 : 1).split(",")) {
                Expression definition = query.from(query.find("AS"));
                if (definition.contains("(")) {
                    queries.put(query.tokens().get(0).name(), content(definition, definition.find("(")));
                }
            }
        }
        return queries;
    }

    private static void addCounted(Expression query, Map<String, Expression> queries, Set<String> counted) {
        for (String name : requiredSources(query)) {
            if (queries.containsKey(name) && counted.add(name)) {
                addCounted(queries.get(name), queries, counted);
            }
        }
    }

    /** Such a query has its rows unless the statement fails, so it is as good as counted. */
    private static boolean alwaysInserts(Expression query) {
        return query.has(0, "INSERT") && query.contains("VALUES") && !query.contains("SELECT", "CONFLICT");
    }

    /** An INSERT can't miss a row if it selects only from functions, such as unnest, and from counted queries. */
    private static boolean canMiss(Expression query, Set<String> counted) {
        boolean hasItsRows = query.has(0, "INSERT")
                && query.contains("FROM")
                && fromItems(query).stream()
                        .allMatch(item -> item.has(1, "(")
                                || counted.contains(item.tokens().get(0).name()));
        return (MissableRows.in(query) && !hasItsRows)
                || IgnoredConflicts.insertedId(query).isPresent();
    }

    /**
     * Returns the names of the tables without whose rows a query has no rows. A name in a condition counts too, because
     * the user has then decided what its absence means.
     */
    private static Set<String> requiredSources(Expression whole) {
        Expression query = whole.part(0, whole.find("CONFLICT", "RETURNING"));
        if (query.contains("UNION")) {
            return Set.of();
        }
        Set<String> names = new HashSet<>(query.from(query.find("HAVING")).names());
        if (aggregates(query.part(0, query.find("FROM"))) && !query.contains("GROUP")) {
            return names;
        }
        names.addAll(query.from(query.find("WHERE")).names());
        for (Expression item : fromItems(query)) {
            names.addAll(
                    item.has(0, "(")
                            ? requiredSources(content(item, 0))
                            : Set.of(item.tokens().get(0).name()));
        }
        // The query of an INSERT may stand in parentheses.
        if (query.has(0, "INSERT") && !query.contains("SELECT", "VALUES")) {
            for (int at = 0; at < query.size(); at = query.after(at)) {
                names.addAll(query.has(at, "(") ? requiredSources(content(query, at)) : Set.of());
            }
        }
        return names;
    }

    /** Returns the items of FROM, USING or TABLE, except those that an outer join makes optional. */
    private static List<Expression> fromItems(Expression query) {
        Expression from = query.from(query.find("FROM", "USING", "TABLE") + 1);
        Expression clause = from.part(0, from.find("WHERE", "GROUP", "ORDER", "WHEN", "CONFLICT", "RETURNING"));
        if (hasOuterJoin(clause, "RIGHT") || hasOuterJoin(clause, "FULL")) {
            return List.of();
        }
        return clause
                .split(at -> clause.has(at, ",", "USING")
                        || (clause.has(at, "JOIN") && !clause.has(at - 1, "LEFT", "OUTER")))
                .stream()
                .map(item -> item.from(item.has(0, "LATERAL") && !item.has(1, "(") ? 1 : 0))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static boolean hasOuterJoin(Expression clause, String side) {
        return clause.has(clause.find(side) + 1, "JOIN", "OUTER");
    }

    /** Returns whether a select list has an aggregate, which returns a row even if the query finds none. */
    private static boolean aggregates(Expression list) {
        for (int at = 0; at < list.size(); at = list.after(at)) {
            if (list.has(at, "(") && !list.has(at + 1, "SELECT")) {
                boolean isAggregate = at > 0
                        && AGGREGATE.matcher(list.tokens().get(at - 1).name()).matches();
                if ((isAggregate && !list.has(list.after(at), "OVER")) || aggregates(content(list, at))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Expression content(Expression statement, int opening) {
        return statement.part(opening + 1, statement.after(opening) - 1);
    }
}
