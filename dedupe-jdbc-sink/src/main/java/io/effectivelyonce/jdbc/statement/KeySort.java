package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.event.SortKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Sorts rows by their keys, so that all tasks lock them in one order: numbers by value, and composite keys column by
 * column.
 *
 * @param columns the columns of the key, in the order of its index
 */
public record KeySort(List<Column> columns) {
    private static final int PREFIX = Long.SIZE / Character.SIZE;

    /** A column of the key, with the position of its value among the values of a row. */
    public record Column(int position, KeyType type) {}

    /**
     * @param prefix the first characters of a key that begins with a text, packed into a number. The server is idle
     *     during the sort, and with this prefix most comparisons don't load the text from memory.
     */
    private record Keyed<R>(long prefix, SortKey key, R row) {
        int compare(Keyed<R> other) {
            return prefix == other.prefix ? key.compareTo(other.key) : Long.compareUnsigned(prefix, other.prefix);
        }
    }

    /**
     * Returns the rows in the order of their keys. Rows with equal keys keep their order.
     *
     * @param value gives the encoded value of a row at a position
     */
    public <R> List<R> sorted(List<R> rows, BiFunction<R, Integer, String> value) {
        return columns.isEmpty()
                ? rows
                : rows.stream()
                        .map(row -> keyed(row, value))
                        .sorted(Keyed::compare)
                        .map(Keyed::row)
                        .toList();
    }

    private <R> Keyed<R> keyed(R row, BiFunction<R, Integer, String> value) {
        List<Comparable<?>> parts = new ArrayList<>(columns.size());
        for (Column column : columns) {
            parts.add(column.type().sortable(value.apply(row, column.position())));
        }
        return new Keyed<>(parts.get(0) instanceof String text ? prefix(text) : 0, new SortKey(parts), row);
    }

    private static long prefix(String key) {
        long prefix = 0;
        for (int i = 0; i < PREFIX; i++) {
            prefix = (prefix << Character.SIZE) | (i < key.length() ? key.charAt(i) : 0);
        }
        return prefix;
    }
}
