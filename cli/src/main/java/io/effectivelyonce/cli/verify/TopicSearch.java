package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.kafka.TopicReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Looks for outbox rows in their topics, and counts those that it finds. Each further search reads only what is new. */
final class TopicSearch {
    private static final int SLICE = 20_000;

    /** A row is published after it was written, by another clock. */
    private static final Duration EARLIER = Duration.ofMinutes(10);

    final Set<String> topics;
    /** The time of the oldest row that was found. */
    Instant oldestFound = Instant.MAX;

    private final Map<String, OutboxEvents.OutboxEvent> sought;

    private final Verification run;
    private final Optional<String> quarantine;
    private final Account account;
    private final Map<TopicPartition, Long> readUntil = new HashMap<>();

    /** Searches from the time of the first row on, and then before it. */
    TopicSearch(
            Verification run,
            Map<String, OutboxEvents.OutboxEvent> sought,
            Optional<String> quarantine,
            Account account) {
        this.run = run;
        this.sought = sought;
        this.quarantine = quarantine;
        this.account = account;
        this.topics = Stream.concat(sought.values().stream().map(OutboxEvents.OutboxEvent::topic), quarantine.stream())
                .filter(topic -> topic.matches("[\\w.-]{1,249}"))
                .collect(Collectors.toSet());
        Instant first = sought.values().stream()
                .map(event -> event.time().map(time -> time.minus(EARLIER)).orElse(Instant.EPOCH))
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        List<OffsetRange> likely = reader().ranges(topics, first);
        search(reader(), likely, Outcome.APPLIED);
        Map<TopicPartition, Long> starts = new HashMap<>();
        likely.forEach(range -> starts.put(range.partition(), range.from()));
        List<OffsetRange> earlier = reader().ranges(topics).stream()
                .map(range -> range.before(starts.getOrDefault(range.partition(), 0L)))
                .toList();
        search(reader(), earlier, Outcome.APPLIED);
        likely.forEach(range -> readUntil.put(range.partition(), range.until()));
    }

    /** Returns whether rows are still sought. */
    boolean searchAgain() {
        List<OffsetRange> added = unread(reader());
        search(reader(), added, Outcome.APPLIED);
        added.forEach(range -> readUntil.put(range.partition(), range.until()));
        return !sought.isEmpty();
    }

    /** The same, after which rows that lie behind an open transaction count as waiting. */
    void searchLast() {
        if (searchAgain()) {
            TopicReader all = ChangeLog.reader(run.cluster, false);
            search(all, unread(all), Outcome.WAITING);
        }
    }

    private List<OffsetRange> unread(TopicReader reader) {
        return reader.ranges(topics).stream()
                .map(range -> range.notBefore(readUntil.getOrDefault(range.partition(), 0L)))
                .toList();
    }

    private void search(TopicReader reader, List<OffsetRange> ranges, Outcome outcome) {
        long longest = ranges.stream().mapToLong(OffsetRange::size).max().orElse(0);
        for (long done = 0; done < longest && !sought.isEmpty(); done += SLICE) {
            long skipped = done;
            reader.read(
                    ranges.stream()
                            .map(range ->
                                    range.notBefore(range.from() + skipped).before(range.from() + skipped + SLICE))
                            .toList(),
                    batch -> {
                        run.rate.take(batch.size());
                        batch.forEach(record -> count(record, outcome));
                    });
            run.report.progress("Searching the topics of " + account.name, done, longest);
        }
    }

    private void count(ConsumerRecord<byte[], byte[]> record, Outcome outcome) {
        OutboxEvents.idOf(record).map(sought::remove).ifPresent(event -> {
            oldestFound = event.latest().filter(oldestFound::isAfter).orElse(oldestFound);
            if (outcome == Outcome.APPLIED && quarantine.equals(Optional.of(record.topic()))) {
                account.add(
                        Outcome.REJECTED,
                        1,
                        () -> new Account.Example(
                                Place.of(record).toString(),
                                Optional.of(event.id()),
                                "it is in the quarantine; the header outbox.fault.reason says why",
                                "write a corrected row",
                                Map.of()));
            } else {
                account.add(outcome, 1);
            }
        });
    }

    private TopicReader reader() {
        return ChangeLog.reader(run.cluster, true);
    }
}
