package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.Pages;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Reads the records that the rows of {@code held_records} refer to, a few megabytes at a time. Each record is read from
 * its dead letter, or from its topic if the dead letter is gone or hasn't arrived yet.
 */
public final class HeldRecordReader {

    /** The size that is assumed for a record without a dead letter. */
    private static final int UNKNOWN_BYTES = 16 << 10;

    /** A row with its record, which is empty if Kafka has removed both the record and its dead letter. */
    public record Held(HeldRecord row, Optional<Assessment> record) {}

    private final SinkEvidence sink;
    private final TopicReader reader;
    private final Holds holds;

    /** A position has several dead letters if its topic was created again. */
    private final Map<RecordPosition, List<Rejection>> deadLetters;

    public HeldRecordReader(SinkEvidence sink, TopicReader reader) {
        this(sink, reader, sink.holds());
    }

    /** @param holds has the rows to read, which may come from {@link KeySequences} */
    public HeldRecordReader(SinkEvidence sink, TopicReader reader, Holds holds) {
        this.holds = holds;
        this.sink = sink;
        this.reader = reader;
        this.deadLetters = sink.queue().all().stream()
                .filter(each -> holds.at(each.original()).isPresent())
                .collect(Collectors.groupingBy(Rejection::original));
    }

    /** Reads the held records whose dead letters are gone or still on their way. */
    public Stream<Held> withoutDeadLetter() {
        return read(
                holds.all().stream().filter(row -> deadLettersOf(row).isEmpty()).toList());
    }

    private List<Rejection> deadLettersOf(HeldRecord row) {
        return deadLetters.getOrDefault(Holds.positionOf(row), List.of());
    }

    /** Keeps the order of the rows within each key, but not between keys. The stream must not be collected. */
    public Stream<Held> read(List<HeldRecord> rows) {
        return pages(rows).flatMap(List::stream);
    }

    /** A page is a short range of the DLQ. Without dead letters, records of the same age are close together. */
    public Stream<List<Held>> pages(List<HeldRecord> rows) {
        ToIntFunction<HeldRecord> bytes = row ->
                deadLettersOf(row).stream().mapToInt(Rejection::bytes).max().orElse(UNKNOWN_BYTES);
        Comparator<HeldRecord> byPlace = Comparator.<HeldRecord>comparingLong(
                        row -> deadLettersOf(row).isEmpty()
                                ? Long.MAX_VALUE
                                : deadLettersOf(row).get(0).queuedAt().offset())
                .thenComparing(HeldRecord::heldAt);
        return Pages.of(rows, byPlace, HeldRecord::key, bytes).stream().map(this::readPage);
    }

    private List<Held> readPage(List<HeldRecord> rows) {
        Map<HeldRecord, RecordEvidence> found = new HashMap<>();
        List<Rejection> queued =
                rows.stream().flatMap(row -> deadLettersOf(row).stream()).toList();
        DeadLetterPages.read(reader, queued)
                .forEach(page -> add(page.stream().map(DeadLetter::original).toList(), found));
        // The topic also has the timestamp that a DLQ with LogAppendTime has replaced.
        List<HeldRecord> incomplete = rows.stream()
                .filter(row -> !found.containsKey(row)
                        || RecordPosition.isRestamped(found.get(row).raw()))
                .toList();
        add(fromTopics(incomplete), found);
        return rows.stream()
                .map(row -> new Held(row, Optional.ofNullable(found.get(row)).map(Assessment::alone)))
                .toList();
    }

    private void add(List<ConsumerRecord<byte[], byte[]>> records, Map<HeldRecord, RecordEvidence> found) {
        for (RecordEvidence each : sink.gather(records)) {
            each.hold()
                    .or(() -> holds.at(each.position())
                            .filter(row -> sink.holds().at(each.position()).isEmpty()))
                    .filter(row -> !found.containsKey(row) || row.eventId().equals(each.id()))
                    .ifPresent(row -> found.put(row, each));
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> fromTopics(List<HeldRecord> rows) {
        Set<RecordPosition> wanted = rows.stream().map(Holds::positionOf).collect(Collectors.toSet());
        Set<String> topics = rows.stream().map(row -> row.key().topic()).collect(Collectors.toSet());
        List<OffsetRange> ranges = reader.ranges(topics).stream()
                .map(range -> range.covering(wanted))
                .toList();
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        reader.forEach(ranges, record -> {
            if (wanted.contains(RecordPosition.of(record))) {
                records.add(record);
            }
        });
        return records;
    }
}
