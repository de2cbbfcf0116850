package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.sink.event.Fingerprint;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Merges all open records of a key into one sequence, regardless of which component rejected them. The sink stores a
 * row for each record that it has rejected or that is waiting. A record that a converter or a transform rejects never
 * reaches the sink, and has only a dead letter. This class creates an in-memory row for such a record, and inserts it
 * in offset order among the key's stored rows.
 */
public final class KeySequences {
    /** An open record without a stored row. */
    private record Unstored(HeldKey key, RecordPosition position, Optional<String> id) {}

    private final SinkEvidence evidence;
    private final TopicReader reader;

    /** The blocked keys by their bytes. Null until a record's key can't be decoded. */
    private Map<TopicScan.RawKey, HeldKey> blockedByBytes;

    /** The key that was first found for any other bytes. */
    private final Map<TopicScan.RawKey, HeldKey> otherByBytes = new HashMap<>();

    public KeySequences(SinkEvidence evidence, TopicReader reader) {
        this.evidence = evidence;
        this.reader = reader;
    }

    /**
     * Returns the sequences up to each key's last stored or chosen record. A record without a stored row counts as
     * waiting, and so is applied without being chosen, if it lies between the start of its key's repair and a stored
     * row.
     *
     * @param isChosen accepts the positions of the records that the operator has chosen
     * @param fromTopics chosen records that may have no dead letter
     * @param starts the record at which the repair of each blocked key starts, even if it is closed by now
     */
    public Holds read(
            Predicate<RecordPosition> isChosen, List<Assessment> fromTopics, Map<HeldKey, RecordPosition> starts) {
        Holds stored = evidence.holds();
        if (stored.isEmpty() && !evidence.source().preservesKeyOrder()) {
            return stored;
        }
        Map<RecordPosition, Unstored> unstored = new HashMap<>();
        Consumer<Assessment> add = record -> keyOf(record)
                .filter(key -> stored.at(record.position()).isEmpty())
                .filter(key ->
                        evidence.source().preservesKeyOrder() || stored.keys().contains(key))
                .ifPresent(key -> unstored.put(record.position(), new Unstored(key, record.position(), record.id())));
        new DeadLetterEvidence(evidence, reader)
                .pages(mayBeOpen(isChosen))
                .flatMap(List::stream)
                .filter(Assessment::isOpen)
                .forEach(add);
        fromTopics.forEach(add);
        Map<HeldKey, List<Unstored>> byKey = unstored.values().stream()
                .sorted(Comparator.comparingLong(each -> each.position().offset()))
                .collect(Collectors.groupingBy(Unstored::key, LinkedHashMap::new, Collectors.toList()));
        List<HeldRecord> rows = new ArrayList<>();
        stored.keys().stream().filter(key -> !byKey.containsKey(key)).forEach(key -> rows.addAll(stored.of(key)));
        byKey.forEach((key, others) ->
                rows.addAll(merge(stored.of(key), others, isChosen, Optional.ofNullable(starts.get(key)))));
        return new Holds(rows);
    }

    /** Returns the sequences with these records, which the operator has chosen from their topics, in their places. */
    public Holds including(List<Assessment> chosen) {
        Set<RecordPosition> positions =
                chosen.stream().map(Assessment::position).collect(Collectors.toSet());
        return read(positions::contains, chosen, Map.of());
    }

    /** A position that has several dead letters, because its topic was created again, has no place in a sequence. */
    private List<Rejection> mayBeOpen(Predicate<RecordPosition> isChosen) {
        DeadLetterQueue queue = evidence.queue();
        queue.requireWhole();
        Map<RecordPosition, Optional<Rejection>> found = new HashMap<>();
        for (String fingerprint : queue.fingerprints()) {
            Rejection each = queue.rejection(fingerprint).orElseThrow();
            if (evidence.holds().at(each.original()).isEmpty()
                    && (isChosen.test(each.original()) || !evidence.decisions().closes(fingerprint, queue))) {
                found.merge(each.original(), Optional.of(each), (one, other) -> Optional.empty());
            }
        }
        return found.values().stream().flatMap(Optional::stream).toList();
    }

    /** @param others are in offset order. Those of another partition than the stored rows go to the end */
    private static List<HeldRecord> merge(
            List<HeldRecord> stored,
            List<Unstored> others,
            Predicate<RecordPosition> isChosen,
            Optional<RecordPosition> start) {
        List<HeldRecord> rows = new ArrayList<>();
        Map<Integer, Deque<Unstored>> left = others.stream()
                .collect(Collectors.groupingBy(
                        each -> each.position().partition().partition(),
                        TreeMap::new,
                        Collectors.toCollection(ArrayDeque::new)));
        for (HeldRecord row : stored) {
            Deque<Unstored> ofPartition = left.getOrDefault(row.partition(), new ArrayDeque<>(0));
            while (!ofPartition.isEmpty() && ofPartition.element().position().offset() < row.offset()) {
                Unstored next = ofPartition.remove();
                boolean followsStart =
                        start.filter(first -> !next.position().precedes(first)).isPresent();
                rows.add(rowOf(next, /* waits= */ followsStart && !isChosen.test(next.position())));
            }
            rows.add(row);
        }
        for (Deque<Unstored> rest : left.values()) {
            while (!rest.isEmpty() && !isChosen.test(rest.getLast().position())) {
                rest.removeLast();
            }
            rest.forEach(each -> rows.add(rowOf(each, /* waits= */ false)));
        }
        return rows;
    }

    private static HeldRecord rowOf(Unstored record, boolean waits) {
        RecordPosition at = record.position();
        return new HeldRecord(
                record.key(),
                /* position= */ -1,
                at.partition().partition(),
                at.offset(),
                record.id(),
                waits,
                Instant.EPOCH);
    }

    /** Returns the record's key if the sink has blocked it. This must not be called while a topic is being read. */
    public Optional<HeldKey> blockedKeyOf(Assessment record) {
        return evidence.holds().isEmpty()
                ? Optional.empty()
                : keyOf(record).filter(evidence.holds().keys()::contains);
    }

    /** A transform that fails leaves only the key's bytes, so records with equal bytes have the same key. */
    private Optional<HeldKey> keyOf(Assessment record) {
        Optional<HeldKey> decoded =
                record.hold().map(HeldRecord::key).or(() -> evidence.source().heldKey(record.raw()));
        if (record.raw().key() == null
                || decoded.filter(evidence.holds().keys()::contains).isPresent()) {
            return decoded;
        }
        TopicScan.RawKey bytes = TopicScan.RawKey.of(record.raw());
        if (decoded.isEmpty() && blockedKeys().containsKey(bytes)) {
            return Optional.of(blockedKeys().get(bytes));
        }
        return Optional.of(otherByBytes.computeIfAbsent(
                bytes,
                first -> decoded.orElseGet(() ->
                        new HeldKey(bytes.topic(), Fingerprint.of(record.raw().key())))));
    }

    private Map<TopicScan.RawKey, HeldKey> blockedKeys() {
        if (blockedByBytes == null) {
            blockedByBytes = new HashMap<>();
            Holds stored = evidence.holds();
            new HeldRecordReader(evidence, reader)
                    .read(stored.keys().stream().map(stored::last).toList())
                    .forEach(held -> held.record()
                            .ifPresent(record -> blockedByBytes.put(
                                    TopicScan.RawKey.of(record.raw()),
                                    held.row().key())));
        }
        return blockedByBytes;
    }

    /**
     * Returns for each open record in the ranges an earlier one of its key that a replay would leave open, and that
     * blocks nothing: it has no stored row, and lies outside of the ranges or would be rejected again before it reaches
     * the sink.
     */
    public Map<RecordPosition, RecordPosition> overtakenByReplay(List<OffsetRange> ranges) {
        Predicate<RecordPosition> isRead = position -> ranges.stream().anyMatch(range -> range.contains(position));
        Holds sequences = read(isRead, List.of(), Map.of());
        List<HeldRecord> unstored = sequences.all().stream()
                .filter(row -> evidence.holds().at(Holds.positionOf(row)).isEmpty())
                .toList();
        Set<HeldRecord> leftOpen = new HeldRecordReader(evidence, reader, sequences)
                .read(unstored)
                .filter(held -> !isRead.test(Holds.positionOf(held.row()))
                        || held.record()
                                .flatMap(each -> each.evidence().inspected().unreadable())
                                .isPresent())
                .map(HeldRecordReader.Held::row)
                .collect(Collectors.toSet());
        Map<RecordPosition, RecordPosition> overtaken = new HashMap<>();
        sequences
                .overtaken(leftOpen::contains)
                .forEach((position, first) -> overtaken.put(position, Holds.positionOf(first)));
        return overtaken;
    }
}
