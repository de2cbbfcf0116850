package io.effectivelyonce.jdbc.event;

import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * The key by which the executions of a statement are sorted. The order is the same in every task: first null and missing
 * values, then numbers by value, then everything else as text.
 *
 * @param parts a {@link BigDecimal} or a string for each selector of {@code order.by}; null if the selected value is null or
 *     missing
 */
public record SortKey(List<Comparable<?>> parts) implements Comparable<SortKey> {
    /** All executions of a statement without {@code order.by} have this key, so sorting keeps their order. */
    public static final SortKey NONE = new SortKey(List.of());

    public static SortKey of(List<SelectedValue> values) {
        List<Comparable<?>> parts = new ArrayList<>(values.size());
        values.forEach(value -> parts.add(part(value)));
        return new SortKey(parts);
    }

    private static Comparable<?> part(SelectedValue selected) {
        Object value = selected.value();
        if (value == null || value instanceof String) {
            return (String) value;
        }
        if (value instanceof Number number) {
            return Double.isFinite(number.doubleValue()) || number instanceof BigDecimal
                    ? new BigDecimal(number.toString())
                    : number.toString();
        }
        return JsonEncoder.of(selected.schema(), value);
    }

    @Override
    public int compareTo(SortKey right) {
        for (int i = 0; i < Math.min(parts.size(), right.parts.size()); i++) {
            int difference = compare(parts.get(i), right.parts.get(i));
            if (difference != 0) {
                return difference;
            }
        }
        return Integer.compare(parts.size(), right.parts.size());
    }

    private static int compare(Comparable<?> left, Comparable<?> right) {
        if (left instanceof BigDecimal number && right instanceof BigDecimal another) {
            return number.compareTo(another);
        }
        if (left instanceof String text && right instanceof String another) {
            return text.compareTo(another);
        }
        return Integer.compare(rank(left), rank(right));
    }

    private static int rank(Comparable<?> part) {
        if (part == null) {
            return 0;
        }
        return part instanceof BigDecimal ? 1 : 2;
    }
}
