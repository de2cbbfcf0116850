package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.LocalMidnight;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.Use;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Derives the type for the operands of a comparison. The type comes from the statement if possible, for example from a
 * column. Otherwise the server is queried for the type of the other side.
 *
 * <p>If the other side may be a string, equality and ordering are handled differently. For equality, the number 7 is
 * sent as the string '7', so that it doesn't match '007'. For ordering, it stays a number, because the string '10' is
 * less than the string '9'.
 */
final class ComparisonTypes {
    /** Sends a number as a number, without a check. */
    private static final MySqlParameter AS_IN_RECORD = MySqlParameter.UNKNOWN;

    /** Sends a number as a number, but rejects one that a double would round. */
    private static final MySqlParameter AS_IN_RECORD_IF_EXACT = MySqlParameter.AS_DOUBLE;

    /** The other side of a comparison: a number, a string, or an expression whose type the server can't determine. */
    private record OtherSide(MySqlType type) {
        static final OtherSide TEXT_OR_NUMBER = new OtherSide(MySqlType.UNKNOWN);

        /** Sends a whole number as a string, unless this side is known to be a number. */
        MySqlParameter matchingValue() {
            return new MySqlParameter(type, Use.EQUALS);
        }
    }

    private final OperandTypes shownTypes;
    private final TypeProbe probe;

    ComparisonTypes(OperandTypes shownTypes, TypeProbe probe) {
        this.shownTypes = shownTypes;
        this.probe = probe;
    }

    /** Returns the type for the operands of an equality test. */
    MySqlParameter forEquality(List<Expression> operands) throws SQLException {
        MySqlParameter shown = shownTypes.forComparison(operands);
        Optional<OtherSide> other = shown.isUnknown() ? queryServer(operands) : Optional.empty();
        return other.isPresent() ? other.get().matchingValue() : shown;
    }

    /**
     * Returns the type for one of the operands of {@code <}, {@code >} or BETWEEN. The server is asked only for a bare
     * parameter, and not for an operand such as {@code coalesce(:v, 0)}.
     */
    MySqlParameter forOrder(Expression operand, List<Expression> operands) throws SQLException {
        boolean asksServer = operand.bareParameter().isPresent()
                && shownTypes.forComparison(operands).isUnknown();
        Optional<OtherSide> other = asksServer ? queryServer(operands) : Optional.empty();
        if (other.isEmpty()) {
            return forOrderAsShown(operands);
        }
        return other.get().type().isNumber() ? other.get().matchingValue() : keepingNumbers();
    }

    /** Returns the type for operands whose order is tested, without asking the server. */
    MySqlParameter forOrderAsShown(List<Expression> operands) {
        if (shownTypes.isComputedText(operands)) {
            return keepingNumbers();
        }
        MySqlParameter shown = shownTypes.forComparison(operands);
        // If a date is compared by < or >, a midnight with an offset may be meant as a day or as an instant, so it is
        // sent as an instant, with a warning. With BETWEEN, which has three operands, it stays a day.
        boolean isDateOfTwoOperands = shown.midnight() == LocalMidnight.IS_ITS_DAY && operands.size() == 2;
        return isDateOfTwoOperands ? shown.withMidnight(LocalMidnight.IS_AMBIGUOUS) : shown;
    }

    private MySqlParameter keepingNumbers() {
        return probe.comparesTextsAsDoubles() ? AS_IN_RECORD_IF_EXACT : AS_IN_RECORD;
    }

    /** Returns nothing if no operand has a fixed type, or if the other side is neither a string nor a number. */
    private Optional<OtherSide> queryServer(List<Expression> operands) throws SQLException {
        List<Expression> others =
                operands.stream().filter(ComparisonTypes::hasFixedType).toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        for (Expression other : others) {
            Optional<MySqlType> type = probe.typeOf(other.from(other.has(0, "ANY", "SOME", "ALL") ? 1 : 0));
            if (type.isPresent()) {
                // The probe reports json for every type that is neither a string nor a number.
                return type.get().name().equals("json") ? Optional.empty() : Optional.of(new OtherSide(type.get()));
            }
        }
        return Optional.of(OtherSide.TEXT_OR_NUMBER);
    }

    /** The type of an operand that has parameters but no column depends on the record, and so isn't fixed. */
    private static boolean hasFixedType(Expression operand) {
        boolean hasParameter = operand.tokens().stream().anyMatch(Token::isParameter);
        // A name without a parenthesis after it is taken for a column, as price is in round(price * :rate).
        boolean namesOnlyFunctions = operand.calls().containsAll(operand.names());
        return !hasParameter || !namesOnlyFunctions;
    }
}
