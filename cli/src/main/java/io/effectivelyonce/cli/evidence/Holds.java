package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.HeldRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A snapshot of the {@code held_records} rows, which block their keys. The rows determine which records are waiting and
 * in which order; the dead letters only supply the records' contents. {@link KeySequences} adds rows for the other open
 * records of the same keys.
 */
public final class Holds {
    private final Map<HeldKey, List<HeldRecord>> byKey = new LinkedHashMap<>();
    private final Map<RecordPosition, HeldRecord> byPosition = new HashMap<>();

    /** @param rows has the rows of each key in their order */
    public Holds(List<HeldRecord> rows) {
        for (HeldRecord row : rows) {
            byKey.computeIfAbsent(row.key(), first -> new ArrayList<>()).add(row);
            byPosition.put(positionOf(row), row);
        }
    }

    /** Reads the sink's rows, whether or not it holds keys today. */
    public static Holds of(Sink sink) {
        return new Holds(sink.inspector().heldRecords().map(HeldRecords::open).orElse(List.of()));
    }

    public static Set<HeldKey> keysOf(Collection<HeldRecord> rows) {
        return rows.stream().map(HeldRecord::key).collect(Collectors.toSet());
    }

    public static RecordPosition positionOf(HeldRecord row) {
        return new RecordPosition(row.topicPartition(), row.offset());
    }

    /**
     * Uses the event ID if possible, because on another Kafka cluster the row's position is that of an unrelated
     * record.
     */
    public static PrintedCommand dismissalOf(HeldRecord row, Sink sink) {
        PrintedCommand dismiss = PrintedCommand.of("dead-letters dismiss", sink.name());
        return row.eventId().map(id -> dismiss.with("--id", id)).orElse(dismiss.with("--record", positionOf(row)));
    }

    public boolean isEmpty() {
        return byKey.isEmpty();
    }

    public Set<HeldKey> keys() {
        return byKey.keySet();
    }

    public List<HeldRecord> all() {
        return byKey.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the rows of a key in their order. */
    public List<HeldRecord> of(HeldKey key) {
        return byKey.getOrDefault(key, List.of());
    }

    /** Returns the row that all other rows of a blocked key wait for. */
    public HeldRecord first(HeldKey key) {
        return of(key).get(0);
    }

    /** Returns the first row of this row's key, unless it is a row of the same event. */
    public Optional<HeldRecord> blocking(HeldRecord row) {
        return Optional.of(first(row.key())).filter(first -> !eventOf(first).equals(eventOf(row)));
    }

    HeldRecord last(HeldKey key) {
        return of(key).get(of(key).size() - 1);
    }

    public Optional<HeldRecord> at(RecordPosition position) {
        return Optional.ofNullable(byPosition.get(position));
    }

    /**
     * Returns the first row of its key if a record that has no row would overtake it. A record with the ID of that row
     * takes its place.
     */
    Optional<HeldRecord> before(HeldKey key, RecordEvidence record) {
        return of(key).stream()
                .findFirst()
                .filter(first -> record.id().isEmpty() || !first.eventId().equals(record.id()))
                .filter(first -> first.partition() != record.raw().partition()
                        || first.offset() < record.raw().offset());
    }

    /** Returns the chosen rows in the order of a repair, with all rows of each key whose first event is chosen. */
    public List<HeldRecord> withWaitingRecords(Set<HeldRecord> chosen) {
        return inOrder(chosen, /* addsWaitingRecords= */ true);
    }

    /** Returns the chosen rows in the order of a repair. */
    public List<HeldRecord> inOrder(Set<HeldRecord> chosen) {
        return inOrder(chosen, /* addsWaitingRecords= */ false);
    }

    /** An event that has several rows, as after its producer has corrected it, has the place of its first row. */
    private List<HeldRecord> inOrder(Set<HeldRecord> chosen, boolean addsWaitingRecords) {
        Set<HeldRecord> ordered = new LinkedHashSet<>();
        for (List<HeldRecord> rows : byKey.values()) {
            Map<Object, HeldRecord> chosenByEvent = new HashMap<>();
            rows.stream().filter(chosen::contains).forEach(row -> chosenByEvent.putIfAbsent(eventOf(row), row));
            boolean takesAll = addsWaitingRecords && chosenByEvent.containsKey(eventOf(rows.get(0)));
            for (HeldRecord row : rows) {
                Optional.ofNullable(chosenByEvent.get(eventOf(row))).ifPresent(ordered::add);
                if (takesAll || chosen.contains(row)) {
                    ordered.add(row);
                }
            }
        }
        return List.copyOf(ordered);
    }

    /** Returns the holds that remain once these rows are closed. A claim closes all rows of its event. */
    public Holds without(Collection<HeldRecord> closed) {
        Set<Object> events = Set.copyOf(closed.stream().map(Holds::eventOf).toList());
        return new Holds(
                all().stream().filter(row -> !events.contains(eventOf(row))).toList());
    }

    /** Returns all rows of those of the keys that wait for no rejected record, but only for their redrive. */
    public List<HeldRecord> readyAmong(Set<HeldKey> keys) {
        return byKey.values().stream()
                .filter(rows -> keys.contains(rows.get(0).key()) && rows.get(0).isWaiting())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns for each row the first earlier row of its key that stays open, if there is one. A row with the ID of its
     * key's first row has the place of that row.
     */
    Map<RecordPosition, HeldRecord> overtaken(Predicate<HeldRecord> staysOpen) {
        Map<RecordPosition, HeldRecord> overtaken = new HashMap<>();
        for (List<HeldRecord> rows : byKey.values()) {
            List<HeldRecord> fromOpen =
                    rows.stream().dropWhile(staysOpen.negate()).toList();
            fromOpen.stream()
                    .skip(1)
                    .filter(row -> !eventOf(row).equals(eventOf(rows.get(0))))
                    .forEach(row -> overtaken.put(positionOf(row), fromOpen.get(0)));
        }
        return overtaken;
    }

    /** Returns an object that is equal for the rows of one event. */
    public static Object eventOf(HeldRecord row) {
        return row.eventId().isPresent() ? row.eventId().get() : positionOf(row);
    }
}
