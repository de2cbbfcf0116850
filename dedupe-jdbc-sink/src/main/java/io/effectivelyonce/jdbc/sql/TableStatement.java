package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A parsed statement that references one table and has no subquery: an INSERT of one row of VALUES, an UPDATE or a
 * DELETE.
 *
 * @param all the whole statement
 * @param table the table's name as it is written in the statement
 * @param alias the name by which expressions refer to the existing row
 * @param insert the parts of an INSERT; empty for other statements
 * @param assignments the expression that an UPDATE or a DO UPDATE assigns to each column
 * @param condition the WHERE clause of an UPDATE, a DO UPDATE or a DELETE
 */
public record TableStatement(
        Expression all,
        String table,
        String alias,
        Optional<Insert> insert,
        Map<String, Expression> assignments,
        Expression condition) {
    /**
     * The parts of an INSERT statement.
     *
     * @param head everything before VALUES
     * @param columns the listed columns; empty if the statement lists none
     * @param onConflict everything after the values
     * @param conflictColumns the columns after ON CONFLICT; empty if there are none, or if the list contains an
     *     expression
     */
    public record Insert(
            Expression head,
            List<String> columns,
            List<Expression> values,
            Expression onConflict,
            List<String> conflictColumns) {}

    /** An assignment of the form {@code column = column + amount} or {@code column = column - amount}. */
    public record Increment(Expression amount, boolean subtracts) {}

    /** Parses a statement that the server has accepted. */
    public static TableStatement of(ParsedSql sql) throws NotCombinableException {
        return new TableStatementParser(sql).statement();
    }

    /** Parses a statement, or returns nothing if the statement is not a simple INSERT, UPDATE or DELETE. */
    public static Optional<TableStatement> find(ParsedSql sql) {
        try {
            return Optional.of(of(sql));
        } catch (NotCombinableException e) {
            return Optional.empty();
        }
    }

    public boolean deletes() {
        return insert.isEmpty() && assignments.isEmpty();
    }

    public boolean upserts() {
        return insert.isPresent() && !assignments.isEmpty();
    }

    /**
     * Returns the values of an INSERT by column, in the statement's order.
     *
     * @param tableColumns the table's columns in their order, which an INSERT without a list of columns fills. If they
     *     are unknown, an empty list yields only the columns that the statement lists.
     */
    public Map<String, Expression> inserted(Collection<String> tableColumns) {
        Map<String, Expression> values = new LinkedHashMap<>();
        insert.ifPresent(row -> {
            List<String> columns = row.columns().isEmpty() ? List.copyOf(tableColumns) : row.columns();
            for (int i = 0; i < Math.min(columns.size(), row.values().size()); i++) {
                values.put(columns.get(i), row.values().get(i));
            }
        });
        return values;
    }

    /**
     * Returns a test for the columns that the statement may read, alone or as part of a whole row. {@code SET a =
     * EXCLUDED.a} doesn't count, because it only stores the value.
     */
    public Predicate<String> readColumns() {
        Set<String> names = new HashSet<>(condition.names());
        insert.ifPresent(row -> row.values().forEach(value -> names.addAll(value.names())));
        assignments.forEach((assigned, value) -> names.addAll(value.isExcluded(assigned) ? Set.of() : value.names()));
        boolean readsWholeRow = names.contains(alias) || names.contains("excluded");
        return column -> readsWholeRow || names.contains(column);
    }

    /**
     * Returns the inserted values, the assigned values and the WHERE condition, which are all the expressions that the
     * server evaluates.
     */
    public List<Expression> expressions() {
        List<Expression> expressions = new ArrayList<>(assignments.values());
        insert.ifPresent(row -> expressions.addAll(row.values()));
        expressions.add(condition);
        return expressions;
    }

    /** Returns the columns that the WHERE clause requires to equal a parameter, each with that parameter's index. */
    public Map<String, Integer> equalities() {
        Map<String, Integer> parameters = new HashMap<>();
        if (condition.contains("OR", "BETWEEN")) {
            return parameters;
        }
        for (Expression part : condition.split("AND")) {
            List<Expression> sides = part.split("=");
            if (sides.size() == 2) {
                addEquality(sides.get(0), sides.get(1), parameters);
                addEquality(sides.get(1), sides.get(0), parameters);
            }
        }
        return parameters;
    }

    private void addEquality(Expression columnSide, Expression parameterSide, Map<String, Integer> parameters) {
        Optional<String> column = columnSide.column(alias);
        Optional<Integer> parameter = parameterSide.parameter();
        if (column.isPresent() && parameter.isPresent()) {
            parameters.put(column.get(), parameter.get());
        }
    }

    /**
     * Returns the column's assignment as an increment if it adds or subtracts a parameter, an integer or
     * {@code EXCLUDED.column}.
     */
    public Optional<Increment> increment(String column) {
        Expression value = assignments.get(column);
        int sign = value.find("+", "-");
        Expression amount = value.from(sign + 1);
        if (!value.part(0, sign).column(alias).equals(Optional.of(column))) {
            return Optional.empty();
        }
        boolean isPlainAmount = amount.signedOperand().isPresent() || (upserts() && amount.isExcluded(column));
        return isPlainAmount ? Optional.of(new Increment(amount, value.has(sign, "-"))) : Optional.empty();
    }
}
