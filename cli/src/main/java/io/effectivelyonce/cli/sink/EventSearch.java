package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.sink.event.UuidParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Option;

/** The options that select events by key, ID or position, and the search of a topic for those events. */
public final class EventSearch {
    /** A search fails if more records than this match. */
    public static final int MAX_RESULTS = 1_000;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description =
                    "Select records with this key. For a structured key, list the field values in order, separated by"
                            + " commas. Repeatable.")
    Set<String> keys = new HashSet<>();

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Select records with this event ID, or with this value in the id header. Repeatable.")
    Set<String> ids = new LinkedHashSet<>();

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description = "Select the record at TOPIC:PARTITION:OFFSET. Repeatable.")
    Set<RecordPosition> recordPositions = new LinkedHashSet<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Search only since this time, such as 2h, 3d or 2026-12-01T08:00:00Z.")
    Instant since = Instant.EPOCH;

    private final MemoryLimit memory =
            new MemoryLimit("the records that match", "narrow the search with --since or --record");

    /** Caches the results of {@link #ids(RecordInspector)}. */
    private final Map<RecordInspector, Set<String>> storedIds = new HashMap<>();

    /** Returns the IDs as the operator typed them. */
    public Set<String> ids() {
        return ids;
    }

    /** Returns the IDs in the form in which this sink stores them. */
    public Set<String> ids(RecordInspector sink) {
        return storedIds.computeIfAbsent(
                sink, absent -> ids.stream().map(sink::storedId).collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    public Set<RecordPosition> recordPositions() {
        return recordPositions;
    }

    /** Returns whether --record or --id specifies the record. A record that is selected only by --key doesn't count. */
    public boolean names(ConsumerRecord<byte[], byte[]> record, RecordInspector sink) {
        return recordPositions.contains(RecordPosition.of(record)) || (!ids.isEmpty() && hasId(record, List.of(sink)));
    }

    public Set<String> keys() {
        return keys;
    }

    public Instant since() {
        return since;
    }

    public boolean isEmpty() {
        return keys.isEmpty() && ids.isEmpty() && recordPositions.isEmpty();
    }

    public void requireChoice() {
        if (isEmpty()) {
            throw CommandException.usage("select events with --key, --id or --record");
        }
        // Java puts this character in place of the bytes of an argument that it can't decode.
        if ((keys.toString() + ids).contains("\uFFFD")) {
            throw CommandException.usage("a key or ID has characters that the locale lacks; set LC_ALL=C.UTF-8");
        }
    }

    /**
     * Returns the selected records of a topic, in offset order within each partition. A key or an ID matches if any of
     * the sinks decodes the record to it.
     */
    public List<ConsumerRecord<byte[], byte[]>> in(String topic, TopicReader reader, List<RecordInspector> sinks) {
        if (keys.isEmpty() && ids.isEmpty()) {
            List<OffsetRange> all = reader.ranges(List.of(topic));
            return recordPositions.stream()
                    .filter(position -> position.partition().topic().equals(topic))
                    // A record that Kafka has removed is no error, because its dead letter may still exist.
                    .filter(position -> all.stream()
                            .noneMatch(range ->
                                    range.partition().equals(position.partition()) && position.offset() < range.from()))
                    // A repair writes the records in this order, and must not end with an older event of a row.
                    .sorted(Comparator.comparingInt((RecordPosition position) ->
                                    position.partition().partition())
                            .thenComparingLong(RecordPosition::offset))
                    .map(reader::at)
                    .toList();
        }
        return matching(List.of(topic), reader, record -> chooses(record, sinks));
    }

    /** Returns the records from {@code --since} on that meet a condition, and refuses to return too many. */
    public List<ConsumerRecord<byte[], byte[]>> matching(
            Collection<String> topics, TopicReader reader, Predicate<ConsumerRecord<byte[], byte[]>> condition) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        reader.read(reader.ranges(topics, since), batch -> {
            for (ConsumerRecord<byte[], byte[]> record :
                    batch.stream().filter(condition).toList()) {
                countInMemory(RecordPosition.bytesOf(record));
                found.add(record);
            }
            if (found.size() > MAX_RESULTS) {
                throw new CommandException("more than " + MAX_RESULTS + " records of " + String.join(", ", topics)
                        + " match; narrow the search with --since");
            }
        });
        return found;
    }

    /** Counts a record that a command keeps. It needs its size again when it is converted or printed. */
    public void countInMemory(int bytes) {
        memory.add(2_000 + 2L * bytes);
    }

    public boolean chooses(ConsumerRecord<byte[], byte[]> record, List<RecordInspector> sinks) {
        return recordPositions.contains(RecordPosition.of(record))
                || (!keys.isEmpty() && hasKey(record, sinks))
                || (!ids.isEmpty() && hasId(record, sinks));
    }

    private boolean hasKey(ConsumerRecord<byte[], byte[]> record, List<RecordInspector> sinks) {
        return keys.contains(Texts.of(record.key())) || sinks.stream().anyMatch(sink -> sink.hasKey(record, keys));
    }

    private boolean hasId(ConsumerRecord<byte[], byte[]> record, List<RecordInspector> sinks) {
        Optional<String> inHeader = Texts.header(record, "id").map(EventSearch::canonical);
        return (inHeader.isPresent() && ids.stream().map(EventSearch::canonical).anyMatch(inHeader.get()::equals))
                || sinks.stream()
                        .anyMatch(sink ->
                                sink.id(record).filter(ids(sink)::contains).isPresent());
    }

    /** Returns a UUID in lower case, because its case has no meaning, and any other ID unchanged. */
    public static String canonical(String id) {
        return id.contains("-") ? UuidParser.parse(id).map(Object::toString).orElse(id) : id;
    }
}
