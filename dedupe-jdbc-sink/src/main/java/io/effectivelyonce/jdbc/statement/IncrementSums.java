package io.effectivelyonce.jdbc.statement;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Sums the amounts that successive executions of a statement add to one row, if the amounts have the same sign and the
 * other arguments are equal. Each skipped intermediate value then lies between the first value and the last. The
 * dialect must have proved that nothing reads the intermediate values.
 */
public final class IncrementSums {
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?[0-9]{1,18}([.][0-9]{1,18})?");

    private IncrementSums() {}

    /**
     * Returns the summed executions, or empty if an amount isn't a plain number. Each sum takes the position of the
     * first execution that it replaces, and has the number of replaced executions as an additional argument.
     *
     * @param rows the arguments of each execution
     * @param scales for each parameter, the decimal places that an amount may have, or -1 if the parameter is not an
     *     amount
     * @param key returns equal strings for executions that may change the same row
     */
    public static Optional<List<List<String>>> of(
            List<List<String>> rows, int[] scales, Function<List<String>, String> key) {
        List<Sum> sums = new ArrayList<>();
        Map<String, Sum> lastSumByKey = new HashMap<>();
        for (List<String> row : rows) {
            Optional<BigDecimal[]> amounts = amounts(row, scales);
            if (amounts.isEmpty()) {
                return Optional.empty();
            }
            String rowKey = key.apply(row);
            Sum sum = lastSumByKey.get(rowKey);
            if (sum == null || !sum.add(row, amounts.get())) {
                sum = new Sum(row, amounts.get());
                lastSumByKey.put(rowKey, sum);
                sums.add(sum);
            }
        }
        return Optional.of(sums.stream().map(Sum::arguments).toList());
    }

    /** Returns the amounts by parameter, with null for the other parameters, or empty if an amount can't be summed. */
    private static Optional<BigDecimal[]> amounts(List<String> row, int[] scales) {
        BigDecimal[] amounts = new BigDecimal[scales.length];
        for (int i = 0; i < scales.length; i++) {
            if (scales[i] >= 0) {
                amounts[i] =
                        row.get(i) != null && PLAIN_NUMBER.matcher(row.get(i)).matches()
                                ? new BigDecimal(row.get(i))
                                : null;
                if (amounts[i] == null || amounts[i].scale() > scales[i]) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(amounts);
    }

    private static final class Sum {
        /** The arguments of the first execution in the sum. */
        private final List<String> first;

        /** The array has null for the parameters that are not amounts. */
        private final BigDecimal[] amounts;

        private int executions = 1;

        Sum(List<String> first, BigDecimal[] amounts) {
            this.first = first;
            this.amounts = amounts;
        }

        /**
         * Adds an execution to the sum. Returns false instead if an amount has the opposite sign or another argument
         * differs.
         */
        boolean add(List<String> row, BigDecimal[] more) {
            for (int i = 0; i < amounts.length; i++) {
                boolean fits = amounts[i] == null
                        ? Objects.equals(first.get(i), row.get(i))
                        : amounts[i].signum() * more[i].signum() >= 0;
                if (!fits) {
                    return false;
                }
            }
            Arrays.setAll(amounts, i -> amounts[i] == null ? null : amounts[i].add(more[i]));
            executions++;
            return true;
        }

        List<String> arguments() {
            List<String> arguments = new ArrayList<>(amounts.length + 1);
            for (int i = 0; i < amounts.length; i++) {
                arguments.add(amounts[i] == null ? first.get(i) : amounts[i].toPlainString());
            }
            arguments.add(Integer.toString(executions));
            return arguments;
        }
    }
}
