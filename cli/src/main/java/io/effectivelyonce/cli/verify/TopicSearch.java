package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.verify.OutboxRows.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Outcome;
import io.effectivelyonce.cli.verify.Tally.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Looks for outbox rows in their topics, counts those that it finds, and removes them from the sought ones. No record is read twice. */
final class TopicSearch {
    static final Outcome WAITING = new Outcome(Standing.PENDING, RowOutcome.WAITING, "waiting");

    private static final Outcome PUBLISHED = new Outcome(Standing.CORRECT, RowOutcome.PUBLISHED, "applied");
    private static final Outcome QUARANTINED = new Outcome(Standing.CORRECT, RowOutcome.QUARANTINED, "rejected");

    /** A record has the time of another clock than its row. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private static final BinaryOperator<Instant> EARLIER = BinaryOperator.minBy(Comparator.naturalOrder());

    final Set<String> topics;

    private final Map<String, OutboxEvent> sought;
    private final Map<String, Instant> oldestFound;
    private final Verification run;
    private final OutboxTopics outbox;
    private final Tally tally;
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    /** The search begins at the time of the oldest row. It notes in {@code oldestFound} the time of the oldest that each topic has. */
    TopicSearch(
            Verification run,
            OutboxTopics outbox,
            Map<String, OutboxEvent> sought,
            Map<String, Instant> oldestFound,
            Duration tolerance,
            Tally tally) {
        this.run = run;
        this.outbox = outbox;
        this.sought = sought;
        this.oldestFound = oldestFound;
        this.tally = tally;
        this.topics = Stream.concat(
                        sought.values().stream().map(OutboxEvent::topic),
                        Stream.ofNullable(outbox.router().get("quarantine.topic")))
                .filter(topic -> topic.matches("[\\w.-]{1,249}"))
                .collect(Collectors.toSet());
        Instant first = sought.values().stream()
                .map(event -> event.time().orElse(Instant.EPOCH))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        run.cluster
                .reader(true)
                .ranges(topics, first.minus(tolerance).minus(CLOCK_SKEW))
                .forEach(range -> starts.put(range.partition(), range.from()));
        ends.putAll(starts);
    }

    /** Reads what is new in the topics, and returns whether rows are still sought. */
    boolean searchNew() {
        search(true, range -> range.notBefore(ends.getOrDefault(range.partition(), 0L)))
                .forEach(range -> ends.put(range.partition(), range.until()));
        return !sought.isEmpty();
    }

    /** Rows that lie behind an open transaction are waiting. Older records are read only for the rows that would otherwise be reported. */
    void searchLast(boolean alsoOlder) {
        searchNew();
        search(false, range -> range.notBefore(ends.getOrDefault(range.partition(), 0L)));
        if (alsoOlder) {
            search(true, range -> range.before(starts.getOrDefault(range.partition(), 0L)));
        }
    }

    private List<OffsetRange> search(boolean committed, UnaryOperator<OffsetRange> part) {
        if (sought.isEmpty()) {
            return List.of();
        }
        TopicReader reader = run.cluster.reader(committed);
        List<OffsetRange> ranges = reader.ranges(topics).stream().map(part).toList();
        reader.readWhile(ranges, batch -> {
            run.rate.take(batch.size());
            batch.forEach(record ->
                    outbox.idOf(record).map(sought::remove).ifPresent(event -> count(event, record, committed)));
            return !sought.isEmpty();
        });
        return ranges;
    }

    private void count(OutboxEvent event, ConsumerRecord<byte[], byte[]> record, boolean committed) {
        oldestFound.merge(record.topic(), event.time().orElse(Instant.MAX), EARLIER);
        if (committed && OutboxTopics.faultOf(record).isPresent()) {
            tally.add(
                    QUARANTINED,
                    1,
                    () -> new Tally.Example(
                            RecordPosition.of(record).toString(),
                            Optional.of(event.id()),
                            "it is in the quarantine; the header outbox.fault.reason says why",
                            Optional.empty(),
                            "write a corrected row, unless somebody has done so",
                            Map.of()));
        } else {
            tally.add(committed ? PUBLISHED : WAITING, 1);
        }
    }
}
