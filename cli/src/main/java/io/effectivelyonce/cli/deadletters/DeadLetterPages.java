package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rereads the contents of dead letters from the DLQ, a few megabytes at a time. */
public final class DeadLetterPages {

    /** Kafka sends about this much of a partition at once, so seeking past fewer bytes would gain nothing. */
    private static final int FETCH_BYTES = 1 << 20;

    private static final Comparator<Rejection> BY_OFFSET =
            Comparator.comparingLong(each -> each.original().offset());

    private static final Comparator<Rejection> QUEUE_ORDER = Comparator.comparingInt(
                    (Rejection each) -> each.queuedAt().partition().partition())
            .thenComparingLong(each -> each.queuedAt().offset());

    private DeadLetterPages() {}

    /**
     * Returns the dead letters in pages, each of which is a short range of the DLQ, and is read only when the stream
     * reaches it. The records of each original partition are in offset order, although a retried record may have been
     * rejected after a later one.
     */
    public static Stream<List<DeadLetter>> read(TopicReader reader, List<Rejection> chosen) {
        List<Rejection> ordered =
                chosen.stream().sorted(BY_OFFSET.thenComparing(QUEUE_ORDER)).toList();
        return Pages.of(ordered, QUEUE_ORDER, each -> each.original().partition(), Rejection::bytes).stream()
                .map(page -> readPage(reader, page));
    }

    private static List<DeadLetter> readPage(TopicReader reader, List<Rejection> page) {
        Set<RecordPosition> wanted = page.stream().map(Rejection::queuedAt).collect(Collectors.toSet());
        Map<RecordPosition, DeadLetter> found = new HashMap<>();
        for (OffsetRange range : rangesOf(page)) {
            reader.forEach(List.of(range), queued -> {
                if (wanted.contains(RecordPosition.of(queued))) {
                    DeadLetter.of(queued).ifPresent(each -> found.put(each.queuedAt(), each));
                }
            });
        }
        List<DeadLetter> contents = new ArrayList<>();
        for (Rejection each : page.stream().sorted(BY_OFFSET).toList()) {
            DeadLetter read = found.get(each.queuedAt());
            if (read == null || !RecordPosition.of(read.original()).equals(each.original())) {
                throw new CommandException("Kafka has just removed the dead letter of " + each.original() + " from "
                        + each.queuedAt() + "; set retention.ms=-1 for the DLQ, and run the command again");
            }
            contents.add(read);
        }
        return contents;
    }

    private static List<OffsetRange> rangesOf(List<Rejection> page) {
        List<OffsetRange> ranges = new ArrayList<>();
        for (Rejection each : page.stream().sorted(QUEUE_ORDER).toList()) {
            OffsetRange next = each.queuedAt().range();
            OffsetRange last = ranges.isEmpty() ? null : ranges.get(ranges.size() - 1);
            if (last != null
                    && last.partition().equals(next.partition())
                    && (next.from() - last.until()) * each.bytes() < FETCH_BYTES) {
                ranges.set(ranges.size() - 1, new OffsetRange(last.partition(), last.from(), next.until()));
            } else {
                ranges.add(next);
            }
        }
        return ranges;
    }
}
