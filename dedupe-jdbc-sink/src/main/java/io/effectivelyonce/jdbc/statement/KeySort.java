package io.effectivelyonce.jdbc.statement;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sorts rows by the text of their keys. The server is idle during the sort, so the sort is made fast: most comparisons use a numeric prefix
 * of the key, and don't load the text from memory.
 */
public final class KeySort {
    private static final int PREFIX = Long.SIZE / Character.SIZE;

    private KeySort() {}

    /** @param prefix the first characters of the key, packed into a number */
    private record Keyed<R>(long prefix, String key, R row) {
        int compare(Keyed<R> other) {
            return prefix == other.prefix ? key.compareTo(other.key) : Long.compareUnsigned(prefix, other.prefix);
        }
    }

    /** Returns the rows in the order of their keys. Rows with equal keys keep their order, and a null key counts as the empty text. */
    public static <R> List<R> sorted(List<R> rows, Function<R, String> key) {
        return rows.stream()
                .map(row -> {
                    String text = Objects.requireNonNullElse(key.apply(row), "");
                    return new Keyed<>(prefix(text), text, row);
                })
                .sorted(Keyed::compare)
                .map(Keyed::row)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static long prefix(String key) {
        long prefix = 0;
        for (int i = 0; i < PREFIX; i++) {
            prefix = (prefix << Character.SIZE) | (i < key.length() ? key.charAt(i) : 0);
        }
        return prefix;
    }
}
