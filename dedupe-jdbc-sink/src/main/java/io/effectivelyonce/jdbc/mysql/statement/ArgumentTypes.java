package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.Use;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;

/** Derives the expected argument types of NULLIF, stored routines and expressions of unknown form. */
final class ArgumentTypes {
    private ArgumentTypes() {}

    /**
     * Returns the type for the first argument of NULLIF, which is both compared and returned.
     *
     * @param returned the type that the argument needs as the result
     * @param compared the type that the two arguments need to be compared
     */
    static MySqlParameter forFirstOfNullIf(MySqlParameter returned, MySqlParameter compared, Expression second) {
        if (second.isLiteral()) {
            // A value that equals the literal becomes null, and so needn't fit the type.
            return returned.withNullIfLiteral(second.tokens().get(0).source());
        }
        // The number 0 would equal any text that is no number, so numbers are sent as digits, except on their way into
        // JSON.
        boolean sendsDigits = compared.type().family() == MySqlType.Family.TEXT && returned.use() != Use.TOWARDS_JSON;
        return sendsDigits ? returned.withNullIfText() : returned;
    }

    /** Returns the type for an argument of a stored routine, given the type that the routine declares for it. */
    static MySqlParameter forStoredRoutine(Expression argument, MySqlType declared) {
        MySqlParameter expected = new MySqlParameter(declared, Use.INDIRECT);
        boolean hasParameter = argument.tokens().stream().anyMatch(Token::isParameter);
        // An argument without a parameter may be a subquery's column that carries one. Of the declared type, only the
        // danger of rounding to an integer is handed on to it.
        return hasParameter ? expected : expected.throughUnknownForm();
    }

    /**
     * Returns the type for the operands of an unknown form. A predicate such as LIKE stores no operand, and bitwise
     * operators round their operands. Otherwise only the danger of rounding to an integer is handed on.
     */
    static MySqlParameter forUnknownForm(Expression form, MySqlParameter expected) {
        if (form.contains("COLLATE")) {
            return BuiltInFunctionTypes.STRING;
        }
        if (form.contains("IS", "LIKE", "REGEXP", "RLIKE", "MEMBER")) {
            return MySqlParameter.UNKNOWN;
        }
        return form.contains("|", "&", "^") ? MySqlParameter.TOWARDS_INTEGER : expected.throughUnknownForm();
    }
}
