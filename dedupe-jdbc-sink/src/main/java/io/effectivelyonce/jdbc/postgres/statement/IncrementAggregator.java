package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;
import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.IncrementSums;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Replaces successive executions on one row that differ only in the amounts they add with one execution that adds the
 * sums.
 *
 * <p>The result is the same, because nothing reads the intermediate values, and sums of integers and decimals are
 * exact. Only amounts with the same sign are summed, so each intermediate value lies between the first value and the
 * last. A type or a check that only sets limits would therefore reject an intermediate value only if it also rejects
 * the last value.
 *
 * <p>A summed execution has one more argument, which is the number of executions that it replaces. Constant amounts are
 * multiplied by that number.
 *
 * <p>An upsert isn't summed if a trigger stores the time, because two executions on a new row fire that trigger, and
 * their sum wouldn't.
 */
final class IncrementAggregator {
    /** The most decimal places that a numeric column can declare. It also stands for a column without a limit. */
    private static final int ANY_SCALE = 1000;

    private static final String OPERAND =
            "\\(*(\\w+|\"\\w+\"|[0-9.]+|'-?[0-9.]+')(\\)?::(integer|bigint|numeric))*\\)*";
    private static final String LIMIT = OPERAND + " [<>]=? " + OPERAND;

    /** Matches a constraint that only sets limits, as the server prints it: {@code CHECK ((n >= 0) AND (n < 10))}. */
    private static final Pattern LIMITS = Pattern.compile("CHECK " + LIMIT + "( AND " + LIMIT + ")*");

    /**
     * An upsert also checks the row that it would insert, which holds the amount itself. Only the check "not negative"
     * gives the same result for each amount as for the sum.
     */
    private static final Pattern NOT_NEGATIVE =
            Pattern.compile("CHECK \\(\\((\\w+|\"\\w+\") >= (0|\\(0\\)::numeric)\\)\\)");

    private final StatementFootprint footprint;
    private final TableStatement statement;

    /** The parameters that identify the row. */
    private final RowKey key;

    /**
     * Holds, for each parameter, the decimal places that an amount may have, or -1 if the parameter is not an amount.
     */
    private final int[] scales;

    private final Set<Token> constants = new HashSet<>();
    private final Map<Token, String> replacements = new HashMap<>();

    /** Finds the amounts of the statement, and throws if its executions can't be summed. */
    IncrementAggregator(StatementFootprint footprint, RowKey key) throws NotCombinableException {
        this.footprint = footprint;
        this.statement = footprint.statement();
        this.key = key;
        this.scales = new int[footprint.types().size()];
        Arrays.fill(scales, -1);
        refuseIf(
                footprint.table().hasDerivedValues(),
                statement.table() + " has partitions, a generated column, or an index with an expression");
        refuseIf(
                footprint.inserts() ? !statement.condition().isEmpty() : readsChanged(statement.condition()),
                "its WHERE may depend on earlier executions");
        refuseIf(
                footprint.inserts()
                        && !footprint.table().reached().timedByTrigger().isEmpty(),
                "a sum would insert a new row without updating it, and a trigger would notice that");
        for (String column : statement.assignments().keySet()) {
            Optional<TableStatement.Increment> increment = statement.increment(column);
            if (increment.isPresent()) {
                checkConstraints(column);
                addAmount(
                        column,
                        footprint.inserts()
                                ? insertedAmount(column, increment.get())
                                : increment.get().amount());
            } else {
                refuseIf(!isRepeatable(column), "the new value of " + column + " may depend on earlier executions");
            }
        }
    }

    /** Returns whether the statement adds to a column. */
    static boolean adds(TableStatement statement) {
        return statement.assignments().keySet().stream()
                .anyMatch(column -> statement.increment(column).isPresent());
    }

    /** Returns whether the expression reads a column that the statement changes, or the whole row. */
    private boolean readsChanged(Expression expression) {
        return expression.names().stream()
                .anyMatch(name -> name.equals(statement.alias())
                        || statement.assignments().containsKey(name));
    }

    /** Returns whether a second execution with the same arguments leaves the column as the first execution did. */
    private boolean isRepeatable(String column) {
        Expression value = statement.assignments().get(column);
        if (!footprint.inserts()) {
            return !readsChanged(value);
        }
        Expression inserted = footprint.inserted().get(column);
        return inserted != null && (value.isExcluded(column) || value.sameAs(inserted));
    }

    private void checkConstraints(String column) throws NotCombinableException {
        TargetTable table = footprint.table();
        refuseIf(
                table.foreignKeys().stream().anyMatch(each -> each.columns().contains(column)),
                column + " has a foreign key");
        for (TargetTable.Check check : table.checks()) {
            Pattern allowed = footprint.inserts() ? NOT_NEGATIVE : LIMITS;
            long changedColumns = check.columns().stream()
                    .filter(statement.assignments()::containsKey)
                    .count();
            boolean onlyLimits = allowed.matcher(check.definition()).matches() && changedColumns == 1;
            refuseIf(
                    check.columns().contains(column) && !onlyLimits,
                    "constraint " + check.name() + " has to see each value");
        }
    }

    /**
     * Returns the amount of an upsert, which must add the same value that it would insert. The update is rewritten to
     * take the amount from EXCLUDED, so that only the inserted value has to be summed.
     */
    private Expression insertedAmount(String column, TableStatement.Increment increment) throws NotCombinableException {
        Expression inserted = footprint.inserted().get(column);
        Expression amount = increment.amount();
        refuseIf(
                inserted == null || increment.subtracts() || !(amount.isExcluded(column) || amount.sameAs(inserted)),
                "it adds another amount to " + column + " than it inserts");
        amount.tokens().forEach(token -> replacements.put(token, ""));
        // A parameter that repeats the inserted amount varies with that amount, and must not prevent a sum.
        amount.tokens().stream().filter(Token::isParameter).forEach(token -> scales[token.parameter()] = ANY_SCALE);
        replacements.put(amount.tokens().get(0), "EXCLUDED." + POSTGRES.quoted(column));
        return inserted;
    }

    /** Records the amount as a parameter in {@link #scales}, or as one of the {@link #constants}. */
    private void addAmount(String name, Expression amount) throws NotCombinableException {
        PostgresTableDescription.Column column = footprint.table().columns().get(name);
        int scale = scale(column.type().builtInName(), column.type().modifier());
        Optional<Token> operand = amount.signedOperand();
        refuseIf(operand.isEmpty(), "the amount for " + name + " is not a plain parameter");
        if (operand.get().isParameter()) {
            int parameter = operand.get().parameter();
            scale = Math.min(scale, scale(footprint.types().get(parameter).name(), -1));
            scales[parameter] = scale;
        } else {
            constants.add(operand.get());
        }
        refuseIf(column.type().builtInName().isEmpty(), "the type of " + name + " may have to check each value");
        refuseIf(scale < 0, "sums in " + name + " would be rounded");
    }

    /**
     * Returns the decimal places that a type keeps, or -1 if sums in the type aren't exact.
     *
     * @param modifier the column's {@code atttypmod}; -1 if it declares no precision
     */
    private static int scale(String type, int modifier) {
        if (!type.equals("numeric")) {
            return CanonicalKeyFormat.of(type) == CanonicalKeyFormat.INTEGER ? 0 : -1;
        }
        // After an offset of 4, the lowest 11 bits are the scale. A negative scale appears there as a large one.
        int scale = modifier == -1 ? ANY_SCALE : (modifier - 4) & 2047;
        return scale <= ANY_SCALE ? scale : -1;
    }

    /**
     * Returns the indexes of the parameters that are neither amounts nor the key. Executions that differ in such a
     * parameter aren't summed.
     */
    IntStream otherParameters() {
        return IntStream.range(0, scales.length)
                .filter(i -> scales[i] < 0 && key.parts().stream().noneMatch(part -> part.parameter() == i));
    }

    /** Returns the constant amounts in the SQL, which have to be multiplied by the number of executions. */
    Set<Token> constants() {
        return constants;
    }

    /** Returns the tokens of the SQL that the summed statement replaces, each with its new text. */
    Map<Token, String> replacements() {
        return replacements;
    }

    /**
     * Returns the summed executions, each at the position of the first execution that it replaces. Returns empty if an
     * amount isn't a plain number or a key contains a null.
     */
    Optional<List<List<String>>> aggregate(List<List<String>> rows) {
        return rows.stream().anyMatch(key::hasNull) ? Optional.empty() : IncrementSums.of(rows, scales, key::of);
    }
}
