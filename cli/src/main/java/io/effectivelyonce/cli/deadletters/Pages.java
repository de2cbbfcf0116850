package io.effectivelyonce.cli.deadletters;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Splits a list of unread records into pages that each fit in memory. */
public final class Pages {
    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_RECORDS = 2_000;

    private Pages() {}

    /**
     * Returns the pages in the order in which they are read.
     *
     * @param byPlace sorts records that are close together in Kafka next to each other
     * @param lane the records of one lane keep their order in the list, and only change places with each other
     */
    public static <T> List<List<T>> of(
            List<T> records, Comparator<T> byPlace, Function<T, Object> lane, ToIntFunction<T> bytes) {
        Map<Object, Queue<T>> lanes =
                records.stream().collect(Collectors.groupingBy(lane, Collectors.toCollection(ArrayDeque::new)));
        List<List<T>> pages = new ArrayList<>();
        long filled = MAX_BYTES;
        for (T place : records.stream().sorted(byPlace).toList()) {
            if (filled >= MAX_BYTES || pages.get(pages.size() - 1).size() == MAX_RECORDS) {
                pages.add(new ArrayList<>());
                filled = 0;
            }
            T next = lanes.get(lane.apply(place)).remove();
            pages.get(pages.size() - 1).add(next);
            filled += bytes.applyAsInt(next);
        }
        return pages;
    }
}
