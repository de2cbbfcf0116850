package io.effectivelyonce.jdbc.sql;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Splits a simple INSERT, UPDATE or DELETE into its clauses, and rejects every other form of statement. */
final class TableStatementParser {
    private static final String OTHER_FORM = "it is not a plain INSERT of one row of VALUES, UPDATE or DELETE";

    private final Expression all;

    /** The tokens that haven't been read yet. Each method that reads or accepts tokens removes them from the front. */
    private Expression rest;

    /** This field and the next are set by {@link #readTableAndAlias}. */
    private String table;

    private String alias;

    TableStatementParser(ParsedSql sql) {
        this.all = sql.expression();
        this.rest = all;
    }

    TableStatement statement() throws NotCombinableException {
        refuseIf(!all.has(0, "INSERT", "REPLACE", "UPDATE", "DELETE"), OTHER_FORM);
        // After ON DUPLICATE KEY UPDATE, VALUES(column) is a function and not a subquery.
        boolean updatesDuplicates = all.has(all.find("ON") + 1, "DUPLICATE");
        for (int i = 0; i < all.size(); i++) {
            boolean opensQuery =
                    all.has(i, "(") && all.has(i + 1, "VALUES", "WITH") && !(updatesDuplicates && all.has(i + 2, "("));
            refuseIf(all.has(i, "SELECT", "TABLE") || opensQuery, "it contains a query");
            refuseIf(all.has(i, "RETURNING"), "it has a RETURNING clause");
        }
        if (accept("INSERT") || accept("REPLACE")) {
            expect("INTO");
            return readInsert();
        }
        if (accept("DELETE")) {
            expect("FROM");
            readTableAndAlias("WHERE", "USING");
            return finish(Optional.empty(), Map.of());
        }
        expect("UPDATE");
        readTableAndAlias("SET");
        return finish(Optional.empty(), readAssignments("SET"));
    }

    /**
     * Reads the table's name and alias.
     *
     * @param next the keywords that may follow the name, and must not be taken for an alias
     */
    private void readTableAndAlias(String... next) throws NotCombinableException {
        refuseIf(rest.has(0, "ONLY"), OTHER_FORM);
        Token last = readName();
        table = last.source();
        if (accept(".")) {
            last = readName();
            table += "." + last.source();
        }
        boolean hasAlias = accept("AS") || !(rest.isEmpty() || rest.has(0, next));
        alias = hasAlias ? readName().name() : last.name();
    }

    private TableStatement readInsert() throws NotCombinableException {
        readTableAndAlias("(", "VALUES");
        List<Expression> listed = rest.has(0, "(") ? readList() : List.of();
        List<String> columns = plainNames(listed);
        refuseIf(columns.size() < listed.size(), OTHER_FORM);
        Expression head = all.part(0, all.size() - rest.size());
        expect("VALUES");
        List<Expression> values = readList();
        Expression onConflict = rest;
        List<String> conflictColumns = List.of();
        Map<String, Expression> assignments = Map.of();
        // MySQL's upsert is [AS alias] ON DUPLICATE KEY UPDATE, and PostgreSQL's is ON CONFLICT.
        if (rest.has(rest.find("ON") + 1, "DUPLICATE") && rest.has(0, "AS", "ON")) {
            readUntil("UPDATE");
            assignments = readAssignments("UPDATE");
        } else if (accept("ON")) {
            expect("CONFLICT");
            conflictColumns = rest.has(0, "(") ? plainNames(readList()) : List.of();
            readUntil("DO");
            expect("DO");
            if (!accept("NOTHING")) {
                expect("UPDATE");
                assignments = readAssignments("SET");
            }
        }
        return finish(
                Optional.of(new TableStatement.Insert(head, columns, values, onConflict, conflictColumns)),
                assignments);
    }

    private Map<String, Expression> readAssignments(String keyword) throws NotCombinableException {
        expect(keyword);
        Map<String, Expression> assignments = new LinkedHashMap<>();
        do {
            refuseIf(
                    rest.has(0, "("),
                    "it assigns a list of columns, as in SET (a, b) = ..., and not each column by itself");
            String column = readName().name();
            expect("=");
            assignments.put(column, readUntil(",", "WHERE", "FROM"));
        } while (accept(","));
        return assignments;
    }

    private TableStatement finish(Optional<TableStatement.Insert> insert, Map<String, Expression> assignments)
            throws NotCombinableException {
        refuseIf(rest.has(0, "FROM", "USING"), "it joins another table");
        Expression condition = accept("WHERE") ? readUntil() : Expression.NONE;
        refuseIf(!rest.isEmpty(), OTHER_FORM);
        return new TableStatement(all, table, alias, insert, assignments, condition);
    }

    /** Returns the names in a list, or an empty list if any item is more than a single name. */
    private static List<String> plainNames(List<Expression> items) {
        return items.stream().allMatch(item -> item.size() == 1)
                ? items.stream().map(item -> item.tokens().get(0).name()).toList()
                : List.of();
    }

    private List<Expression> readList() throws NotCombinableException {
        expect("(");
        Expression items = readUntil(")");
        expect(")");
        return items.isEmpty() ? List.of() : items.split(",");
    }

    /** Reads the tokens before the first of these words outside of parentheses, or all tokens if there is none. */
    private Expression readUntil(String... words) {
        Expression part = rest.part(0, rest.find(words));
        rest = rest.from(part.size());
        return part;
    }

    private Token readName() throws NotCombinableException {
        refuseIf(rest.isEmpty() || !rest.tokens().get(0).isName(), OTHER_FORM);
        Token name = rest.tokens().get(0);
        rest = rest.from(1);
        return name;
    }

    private boolean accept(String word) {
        boolean found = rest.has(0, word);
        rest = rest.from(found ? 1 : 0);
        return found;
    }

    private void expect(String word) throws NotCombinableException {
        refuseIf(!accept(word), OTHER_FORM);
    }
}
