package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import java.util.Optional;

/**
 * A condition of the form {@code column < higher} or {@code higher > column}.
 *
 * @param isStrict false if the condition also allows equal values
 */
record ColumnComparison(String column, Expression higher, boolean isStrict) {
    /** Parses a condition, in which each character of an operator is a separate token. */
    static Optional<ColumnComparison> of(Expression condition, TableStatement statement) {
        int sign = condition.find("<", ">");
        boolean isStrict = !condition.has(sign + 1, "=");
        int end = sign + (isStrict ? 1 : 2);
        // The other operators with these characters are ->, ->>, <>, <=>, <@, << and >>.
        boolean isOtherOperator = condition.has(sign - 1, "-") || condition.has(end, ">", "@", "<");
        if (!condition.has(sign, "<", ">") || isOtherOperator) {
            return Optional.empty();
        }
        Expression left = condition.part(0, sign);
        Expression right = condition.from(end);
        return condition.has(sign, "<")
                ? left.column(statement.alias()).map(column -> new ColumnComparison(column, right, isStrict))
                : right.column(statement.alias()).map(column -> new ColumnComparison(column, left, isStrict));
    }
}
