package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A statement that names one table and has no subquery: an INSERT of one row of VALUES, an UPDATE or a DELETE.
 *
 * @param all the whole statement
 * @param table the table as written in the statement
 * @param alias the name by which expressions refer to the existing row
 * @param insert the parts of an INSERT; empty for other statements
 * @param assignments what an UPDATE or a DO UPDATE sets, by column
 * @param condition the WHERE of an UPDATE, a DO UPDATE or a DELETE
 */
public record TableStatement(
        Expression all,
        String table,
        String alias,
        Optional<Insert> insert,
        Map<String, Expression> assignments,
        Expression condition) {
    /**
     * The parts of an INSERT.
     *
     * @param head everything before VALUES
     * @param columns empty if the statement names none
     * @param onConflict everything after the values
     * @param conflictColumns the columns after ON CONFLICT; empty if it has none, or more than their names
     */
    public record Insert(
            Expression head,
            List<String> columns,
            List<Expression> values,
            Expression onConflict,
            List<String> conflictColumns) {}

    /** {@code column = column + amount}, or with a minus. */
    public record Increment(Expression amount, boolean subtracts) {}

    /** Parses a statement that the server has accepted. */
    public static TableStatement of(ParsedSql sql) throws NotCombinableException {
        return new TableStatementParser(sql).statement();
    }

    /** The parsed statement; empty if it has another form. */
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

    /** Everything that the server evaluates. */
    public List<Expression> expressions() {
        List<Expression> expressions = new ArrayList<>(assignments.values());
        insert.ifPresent(row -> expressions.addAll(row.values()));
        expressions.add(condition);
        return expressions;
    }

    /** The columns that equal a parameter in every row that fulfils the condition, each with the parameter's index. */
    public Map<String, Integer> equalities() {
        Map<String, Integer> parameters = new HashMap<>();
        if (!condition.contains("OR", "BETWEEN")) {
            for (Expression part : condition.split("AND")) {
                List<Expression> sides = part.split("=");
                for (int i = 0; sides.size() == 2 && i < 2; i++) {
                    Optional<Integer> parameter = sides.get(1 - i).parameter();
                    sides.get(i)
                            .column(alias)
                            .ifPresent(column -> parameter.ifPresent(index -> parameters.put(column, index)));
                }
            }
        }
        return parameters;
    }

    /** The assignment to a column, if it adds or subtracts a parameter, an integer or the value that was to be inserted. */
    public Optional<Increment> increment(String column) {
        Expression value = assignments.get(column);
        int sign = value.find("+", "-");
        Expression amount = value.from(sign + 1);
        return value.part(0, sign).column(alias).equals(Optional.of(column))
                        && (amount.signedOperand().isPresent() || (upserts() && amount.isExcluded(column)))
                ? Optional.of(new Increment(amount, value.has(sign, "-")))
                : Optional.empty();
    }
}
