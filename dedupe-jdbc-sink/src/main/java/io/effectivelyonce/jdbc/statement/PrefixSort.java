package io.effectivelyonce.jdbc.statement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Sorts items by a number that represents the beginning of their keys, and compares whole keys only where those
 * prefixes are equal. That is several times faster for random keys, and the server is idle during the sort.
 */
public final class PrefixSort {
    private PrefixSort() {}

    /**
     * Returns the items in the given order. Equal items keep their order.
     *
     * @param prefix returns an unsigned number that is equal for equal items, and never higher for a lower item
     */
    public static <T> List<T> sorted(List<T> items, ToLongFunction<T> prefix, Comparator<T> order) {
        // The lowest bits of each prefix are replaced by the item's position, so that plain numbers can be sorted.
        long positionMask = (Long.highestOneBit(items.size()) << 1) - 1;
        long[] entries = new long[items.size()];
        Arrays.setAll(entries, i -> ((prefix.applyAsLong(items.get(i)) ^ Long.MIN_VALUE) & ~positionMask) | i);
        Arrays.sort(entries);

        List<T> sorted = new ArrayList<>(entries.length);
        int tieStart = 0;
        for (int i = 0; i < entries.length; i++) {
            sorted.add(items.get((int) (entries[i] & positionMask)));
            boolean tiesWithNext = i + 1 < entries.length && ((entries[i] ^ entries[i + 1]) & ~positionMask) == 0;
            if (!tiesWithNext) {
                if (i > tieStart) {
                    sorted.subList(tieStart, i + 1).sort(order);
                }
                tieStart = i + 1;
            }
        }
        return sorted;
    }

    /** Returns a prefix for the order of {@link String#compareTo}, with one byte for each leading character. */
    public static long prefixOf(String text) {
        long prefix = 0;
        for (int i = 0; i < Math.min(Long.BYTES, text.length()); i++) {
            long character = Math.min(text.charAt(i), 0xFF);
            prefix |= character << (Long.SIZE - Byte.SIZE * (i + 1));
            if (character == 0xFF) {
                // This byte stands for many characters, so the following ones don't determine the order.
                break;
            }
        }
        return prefix;
    }
}
