package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.event.SortKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Sorts rows by their keys, so that all tasks lock them in one order: numbers by value, and composite keys column by
 * column.
 *
 * @param columns the columns of the key, in the order of its index
 */
public record KeySort(List<Column> columns) {
    /** A column of the key, with the position of its value among the values of a row. */
    public record Column(int position, KeyType type) {}

    private record Keyed<R>(long prefix, SortKey key, R row) {}

    /**
     * Returns the rows in the order of their keys. Rows with equal keys keep their order.
     *
     * @param value returns the encoded value of a row at a position
     */
    public <R> List<R> sorted(List<R> rows, BiFunction<R, Integer, String> value) {
        if (columns.isEmpty()) {
            return rows;
        }
        List<Keyed<R>> keyed = rows.stream().map(row -> keyed(row, value)).toList();
        return PrefixSort.sorted(keyed, Keyed::prefix, Comparator.comparing(Keyed::key)).stream()
                .map(Keyed::row)
                .toList();
    }

    private <R> Keyed<R> keyed(R row, BiFunction<R, Integer, String> value) {
        List<Comparable<?>> parts = new ArrayList<>(columns.size());
        for (Column column : columns) {
            parts.add(column.type().sortable(value.apply(row, column.position())));
        }
        return new Keyed<>(
                parts.get(0) instanceof String text ? PrefixSort.prefixOf(text) : 0, new SortKey(parts), row);
    }
}
