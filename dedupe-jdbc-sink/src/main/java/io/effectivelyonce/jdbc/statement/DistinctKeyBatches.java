package io.effectivelyonce.jdbc.statement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Divides rows into batches in which no key occurs twice, because one statement can't change a row twice. The n-th row
 * with a key is in the n-th batch, so the rows of a key keep their order, and no batch is larger than the one before
 * it.
 */
public final class DistinctKeyBatches {
    private DistinctKeyBatches() {}

    /**
     * Divides the rows into as few batches as possible. Rows with different keys may change their order.
     *
     * @param key returns the key of a row, or null if the row can't conflict with another row
     */
    public static <R> List<List<R>> of(List<R> rows, Function<R, Object> key) {
        List<List<R>> batches = new ArrayList<>();
        Map<Object, Integer> counts = new HashMap<>();
        for (R row : rows) {
            Object value = key.apply(row);
            int batch = value == null ? 0 : counts.merge(value, 1, Integer::sum) - 1;
            if (batch == batches.size()) {
                batches.add(new ArrayList<>());
            }
            batches.get(batch).add(row);
        }
        return batches;
    }

    /**
     * Divides the rows without changing their order. A batch ends before a row whose key it already has, and before a
     * row that is not {@code alike} the batch's first row.
     *
     * @param key returns the key of a row, or null if the row can't conflict with another row
     */
    public static <R> List<List<R>> inOrder(List<R> rows, BiPredicate<R, R> alike, Function<R, Object> key) {
        List<List<R>> batches = new ArrayList<>();
        Map<Object, Integer> positions = new HashMap<>();
        int from = 0;
        for (int at = 0; at < rows.size(); at++) {
            Object value = key.apply(rows.get(at));
            Integer before = value == null ? null : positions.put(value, at);
            if ((before != null && before >= from) || !alike.test(rows.get(from), rows.get(at))) {
                batches.add(rows.subList(from, at));
                from = at;
            }
        }
        if (!rows.isEmpty()) {
            batches.add(rows.subList(from, rows.size()));
        }
        return batches;
    }
}
