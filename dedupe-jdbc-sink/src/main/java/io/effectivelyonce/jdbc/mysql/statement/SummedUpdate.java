package io.effectivelyonce.jdbc.mysql.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.mysql.value.Collations;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.IncrementSums;
import io.effectivelyonce.jdbc.statement.KeySort;
import io.effectivelyonce.mysql.MySqlDatabase;
import io.effectivelyonce.mysql.MySqlSessions;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An UPDATE that adds amounts to the columns of a table without triggers, so that its executions on one row can be
 * replaced by sums. {@link IncrementSums} computes the sums.
 *
 * <p>For example, two executions of {@code UPDATE t SET total = total + ? WHERE id = ?} with the same ID and the
 * <em>amounts</em> 3 and 4 become one that adds 7. The constructor throws {@link NotCombinableException} if the
 * statement or the table could observe that the intermediate values are skipped.
 */
final class SummedUpdate {
    private static final String OPERAND = "(`[^`]+`|-?[0-9.]+)";
    private static final String LIMIT = OPERAND + " [<>]=? " + OPERAND;

    /**
     * Matches a CHECK constraint, without its parentheses, that only sets limits. Such a constraint accepts every value
     * between two values that it accepts.
     */
    private static final Pattern LIMITS = Pattern.compile(".* check " + LIMIT + "( and " + LIMIT + ")*,?");

    private static final int NOT_AN_AMOUNT = -1;

    private final TableStatement statement;
    private final TableCatalogEntry table;

    /** The table's column types by name. The map ignores case. */
    private final Map<String, MySqlType> columns;

    /** The assigned columns, in lower case. */
    private final Set<String> changed;

    /**
     * This is false for MariaDB, which can add a CHECK without testing existing rows. A sum might then lift such a row
     * over a limit that the first amount alone would have violated.
     */
    private final boolean rowsFulfilChecks;

    /**
     * This array has the number of decimal places that each parameter may have as an amount, or {@link #NOT_AN_AMOUNT}
     * if the parameter is not an amount.
     */
    private final int[] scales;

    /** The amounts that are integer literals. A sum multiplies them by its number of executions. */
    private final Set<Token> constants = new HashSet<>();

    /**
     * The column type by parameter, for each {@code column = ?} of the WHERE whose type {@link #hasNormalForm}.
     * Executions that differ in these parameters change different rows.
     *
     * <p>The key may be incomplete or empty, which only leads to fewer sums: an execution joins only the latest sum
     * with its key, and only if all arguments other than the amounts are equal.
     */
    private final Map<Integer, MySqlType> key = new TreeMap<>();

    /** The order has no columns if the statement has an {@code order.by}, which has already sorted the executions. */
    private final KeySort order;

    private final SqlTemplate sql;

    /** @param footprint the parsed statement, with what the catalog says about its table */
    SummedUpdate(Connection connection, MySqlStatementFootprint footprint) throws NotCombinableException, SQLException {
        this.statement = footprint.plain().orElseThrow();
        this.table = footprint
                .plainTable()
                .orElseThrow(() -> new NotCombinableException(
                        "the sink can't be sure that its table has no triggers without the privilege TRIGGER"));
        this.columns = MySqlType.ofColumns(connection, table.name());
        this.changed = statement.assignments().keySet().stream()
                .map(MySqlStatementFootprint::folded)
                .collect(Collectors.toSet());
        this.rowsFulfilChecks = !MySqlSessions.isMariaDb(connection);
        this.scales = new int[footprint.config().sql().parameters().size()];
        Arrays.fill(scales, NOT_AN_AMOUNT);
        checkForm();
        for (Map.Entry<String, Expression> assignment : statement.assignments().entrySet()) {
            checkAndRecordAmount(assignment.getKey(), assignment.getValue());
        }
        statement.equalities().forEach((column, parameter) -> {
            if (columns.containsKey(column) && hasNormalForm(columns.get(column))) {
                key.put(parameter, columns.get(column));
            }
        });
        // The template needs the constants and the order needs the key, so both come last.
        // A sum has the number of its executions as a further argument, after those of the parameters.
        int executionCountIndex = scales.length;
        this.sql = new SqlTemplate(statement.all(), constants, executionCountIndex);
        this.order = new KeySort(footprint.config().sorts() ? List.of() : keyColumns(connection));
    }

    /** Returns the columns that select the row, in the order of the table's unique index on them, if it has one. */
    private List<KeySort.Column> keyColumns(Connection connection) throws SQLException {
        Map<String, Integer> parameters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        parameters.putAll(statement.equalities());
        parameters.values().retainAll(key.keySet());
        Set<String> index = new MySqlDatabase()
                .uniqueKeys(connection, table.name()).stream()
                        .filter(parameters.keySet()::containsAll)
                        .findFirst()
                        .orElse(parameters.keySet());
        return index.stream()
                .map(name -> new KeySort.Column(
                        parameters.get(name), columns.get(name).keyType()))
                .toList();
    }

    /** Returns whether the statement is an UPDATE that adds to a column. */
    static boolean adds(TableStatement statement) {
        return statement.insert().isEmpty()
                && statement.assignments().keySet().stream()
                        .anyMatch(column -> statement.increment(column).isPresent());
    }

    private void checkForm() throws NotCombinableException {
        Expression all = statement.all();
        boolean limitsOrOrdersRows = all.contains("LIMIT", "ORDER");
        // The search for the key understands AND, and finds no key if there is an OR. It doesn't understand XOR, || and
        // &&, of which each character is a token.
        boolean hasOtherLogicalOperator = all.contains("XOR", "|", "&");
        // Double quotes enclose a name or a string, depending on sql_mode.
        boolean hasDoubleQuotes =
                all.tokens().stream().anyMatch(token -> token.source().startsWith("\""));
        boolean differsEachTime = all.calls().contains("uuid");
        // The commas outside of parentheses separate the assignments.
        int assignmentCount = all.split(",").size();
        boolean assignsEachColumnOnce = assignmentCount == changed.size();
        refuseIf(
                limitsOrOrdersRows
                        || hasOtherLogicalOperator
                        || hasDoubleQuotes
                        || differsEachTime
                        || !assignsEachColumnOnce,
                "it has more than plain assignments and conditions");
        refuseIf(
                readsChanged(statement.condition()) || MySqlStatementFootprint.readsClock(statement.condition()),
                "its WHERE may depend on earlier executions");
    }

    /** Returns whether the expression reads a column that the statement changes, including columns with ON UPDATE. */
    private boolean readsChanged(Expression part) {
        return MySqlStatementFootprint.names(part).stream()
                .anyMatch(name -> changed.contains(name) || table.changesOnUpdate(name));
    }

    /** Records the assignment's amount, if it has one, and throws if the assignment prevents sums. */
    private void checkAndRecordAmount(String column, Expression value) throws NotCombinableException {
        Optional<TableStatement.Increment> increment = statement.increment(column);
        // Each line of the table's definition describes one column, index or constraint.
        for (String line : table.linesThatUse(column).toList()) {
            boolean isHarmless = TableCatalogEntry.isPlainIndex(line)
                    || (TableCatalogEntry.isCheck(line) && (increment.isEmpty() || onlyLimits(line)));
            refuseIf(!isHarmless, "a key, a constraint or a generated column has to see each value of " + column);
        }
        if (increment.isEmpty()) {
            refuseIf(readsChanged(value), "the new value of " + column + " may depend on earlier executions");
            return;
        }
        MySqlType type = columns.getOrDefault(column, MySqlType.UNKNOWN);
        refuseIf(!isExactNumber(type), "sums in " + column + " would be rounded");
        Token amount = increment.get().amount().signedOperand().orElseThrow();
        if (amount.isParameter()) {
            scales[amount.parameter()] = Math.max(0, type.scale());
        } else {
            constants.add(amount);
        }
    }

    /** Returns whether the CHECK only limits one changed column, and the existing rows are known to fulfil it. */
    private boolean onlyLimits(String check) {
        long changedColumns = changed.stream()
                .filter(column -> TableCatalogEntry.uses(check, column))
                .count();
        return rowsFulfilChecks && LIMITS.matcher(check.replaceAll("[()]", "")).matches() && changedColumns == 1;
    }

    private static boolean isExactNumber(MySqlType type) {
        return type.family() == MySqlType.Family.DECIMAL
                || (type.isNumber() && type.name().endsWith("int"));
    }

    /** Returns whether {@link NormalizedKeys} can determine which values of this type the server treats as equal. */
    private static boolean hasNormalForm(MySqlType type) {
        return isExactNumber(type)
                || type.family() == MySqlType.Family.TEXT
                || type.family() == MySqlType.Family.BYTES
                || type.family() == MySqlType.Family.DATE;
    }

    /**
     * Returns the summed statements that replace these executions, or nothing if an amount can't be summed. They are
     * sorted by key, so that all tasks lock rows in the same order.
     *
     * @param executions the parameter values of each execution
     */
    Optional<List<String>> summed(List<List<Object>> executions, Collations collations) throws SQLException {
        List<List<String>> literals =
                executions.stream().map(MySqlStatement::literals).toList();
        NormalizedKeys keys = new NormalizedKeys(key, executions, literals, collations);
        return IncrementSums.of(literals, scales, keys::wholeKey)
                .map(sums -> order.sorted(sums, keys::keyValue).stream()
                        .map(sql::with)
                        .toList());
    }
}
