package io.effectivelyonce.sink;

import java.util.Collection;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes batches for the log, in the same words for all sinks and without keys or values. Each method reads the
 * whole batch, so callers first check that the log level is enabled.
 */
public final class BatchSummary {
    private BatchSummary() {}

    /** Returns the number of records and their offsets, such as {@code 3 records [orders-0@7..8, orders-1@4]}. */
    public static String of(Collection<? extends PendingRecord<?>> records) {
        Map<String, LongSummaryStatistics> offsets = new TreeMap<>();
        for (PendingRecord<?> record : records) {
            offsets.computeIfAbsent(
                            record.assignment().partition().toString(), partition -> new LongSummaryStatistics())
                    .accept(record.offset());
        }
        return records.size()
                + (records.size() == 1 ? " record " : " records ")
                + offsets.entrySet().stream()
                        .map(entry -> entry.getKey() + "@" + range(entry.getValue()))
                        .toList();
    }

    private static String range(LongSummaryStatistics offsets) {
        return offsets.getMin() + (offsets.getMin() == offsets.getMax() ? "" : ".." + offsets.getMax());
    }

    /** Returns how many records have each outcome, such as <code>{applied=2, duplicate=1}</code>. */
    public static String outcomes(Collection<? extends WriteResult<?>> results) {
        return counts(results.stream().map(BatchSummary::label));
    }

    /** Returns how often each label occurs. */
    public static String counts(Stream<String> labels) {
        return labels.collect(Collectors.groupingBy(label -> label, TreeMap::new, Collectors.counting()))
                .toString();
    }

    private static String label(WriteResult<?> result) {
        if (result instanceof WriteResult.Done<?> done) {
            return done.outcome().label();
        }
        return result instanceof WriteResult.Rejected<?> ? "invalid" : "to be read again";
    }
}
