package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sql.Expression;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the parameters that are used in arithmetic with an integer literal, as in {@code :price * 2}. PostgreSQL gives
 * such a parameter the literal's type, whatever value is bound. A parameter in a division is left out, because it gets
 * a separate warning.
 */
public final class IntegerArithmeticCheck {
    private IntegerArithmeticCheck() {}

    /** Returns the indexes of those parameters in the statement's list of parameters, from 0. */
    public static Set<Integer> in(ParsedSql sql) {
        Expression all = sql.expression();
        Set<Integer> indexes = new TreeSet<>();
        for (int at = 0; at < all.size(); at++) {
            if (all.tokens().get(at).isParameter() && (meetsInteger(all, at, -1) || meetsInteger(all, at, 1))) {
                indexes.add(all.tokens().get(at).parameter());
            }
        }
        indexes.removeIf(index -> {
            ParameterPlace place = new ParameterPlace(sql, index);
            return place.hasCast() || place.isInDivision();
        });
        return indexes;
    }

    private static boolean meetsInteger(Expression all, int parameter, int direction) {
        int operand = parameter + 2 * direction;
        return all.has(parameter + direction, "+", "-", "*", "%")
                && operand < all.size()
                && all.tokens().get(operand).source().matches("\\d+")
                && !all.has(operand - 1, ".");
    }
}
