package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.mysql.value.Collations;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The key values of some executions of a statement, in a normal form. Values that match the same rows have the same
 * normal form, such as 1.0 and 1, or 'a' and 'A' in a collation that ignores case.
 */
final class NormalizedKeys {
    /** For each parameter of the key, the normal form of each SQL literal that it has in the executions. */
    private final Map<Integer, Map<String, String>> formsByParameter = new TreeMap<>();

    /**
     * @param key the column type for each parameter of the key
     * @param executions the parameter values of each execution
     * @param literals the same values as SQL literals
     */
    NormalizedKeys(
            Map<Integer, MySqlType> key,
            List<List<Object>> executions,
            List<List<String>> literals,
            Collations collations)
            throws SQLException {
        for (int parameter : key.keySet()) {
            Map<String, Object> valuesByLiteral = new LinkedHashMap<>();
            for (int i = 0; i < executions.size(); i++) {
                valuesByLiteral.put(
                        literals.get(i).get(parameter), executions.get(i).get(parameter));
            }
            formsByParameter.put(parameter, normalForms(valuesByLiteral, key.get(parameter), collations));
        }
    }

    /** Returns the normal form of one parameter of the key, given the literals of an execution. */
    String keyValue(List<String> literals, int parameter) {
        return formsByParameter.get(parameter).get(literals.get(parameter));
    }

    /** Returns a string that is equal for executions whose key values all have equal normal forms. */
    String wholeKey(List<String> literals) {
        return formsByParameter.keySet().stream()
                .map(parameter -> keyValue(literals, parameter))
                .collect(Collectors.joining("\0"));
    }

    /** Maps the literal of each value to its normal form. */
    private static Map<String, String> normalForms(Map<String, Object> values, MySqlType type, Collations collations)
            throws SQLException {
        if (type.family() == MySqlType.Family.DATE) {
            return values.keySet().stream().collect(Collectors.toMap(literal -> literal, literal -> literal));
        }
        Map<String, String> texts = collations.comparable(
                values.values().stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList(),
                type);
        Map<String, String> forms = new HashMap<>();
        values.forEach((literal, value) -> {
            if (value instanceof Number) {
                forms.put(literal, new BigDecimal(literal).stripTrailingZeros().toPlainString());
            } else {
                forms.put(literal, value instanceof String text ? texts.get(text) : literal);
            }
        });
        return forms;
    }
}
