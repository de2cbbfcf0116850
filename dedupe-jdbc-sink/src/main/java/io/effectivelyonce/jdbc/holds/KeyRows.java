package io.effectivelyonce.jdbc.holds;

import io.effectivelyonce.jdbc.holds.HeldRows.Lookup;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows of one key that a {@link Lookup} has found, together with the changes that a transaction plans for them. */
public final class KeyRows {
    /** A lookup that has found released rows is repeated for this many times as many rows. */
    private static final int GROWTH = 8;

    private static final int MAX_FIRST_ROWS = 10_000;

    private final HeldKey key;
    private final Map<Long, List<HeldRow>> byOffset;

    /** The first rows that block the key, in their order. */
    private final Deque<HeldRow> first = new ArrayDeque<>();

    /** Whether the key may have further open rows after {@link #first}. */
    private final boolean mayHaveMore;

    /** The IDs that are about to be claimed. Their rows count as released. */
    private final Set<String> claiming = new HashSet<>();

    private long lastPosition;

    KeyRows(Lookup lookup, List<HeldRow> found) {
        List<HeldRow> rows = found.stream()
                .distinct()
                .sorted(Comparator.comparingLong(HeldRow::position))
                .toList();
        this.key = lookup.key();
        this.byOffset = rows.stream().collect(Collectors.groupingBy(HeldRow::offset));
        rows.stream().filter(HeldRow::isOpen).limit(lookup.first()).forEach(first::add);
        this.mayHaveMore = first.size() == lookup.first();
        this.lastPosition = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).position();
    }

    /** Reads the rows of these keys, after it has deleted those that a claim has released. */
    public static Map<HeldKey, KeyRows> read(HeldRows table, List<Lookup> lookups) throws SQLException {
        Map<HeldKey, KeyRows> keys = new HashMap<>();
        List<Lookup> remaining = lookups;
        while (!remaining.isEmpty()) {
            List<HeldRow> found = table.find(remaining).stream().distinct().toList();
            List<HeldRow> released = table.released(found);
            table.delete(released);
            Map<HeldKey, List<HeldRow>> byKey = found.stream().collect(Collectors.groupingBy(HeldRow::key));
            for (Lookup lookup : remaining) {
                keys.put(lookup.key(), new KeyRows(lookup, byKey.getOrDefault(lookup.key(), List.of())));
            }
            Set<HeldKey> changed = released.stream().map(HeldRow::key).collect(Collectors.toSet());
            remaining = remaining.stream()
                    .filter(lookup -> changed.contains(lookup.key()))
                    .map(KeyRows::forMoreRows)
                    .toList();
        }
        return keys;
    }

    private static Lookup forMoreRows(Lookup lookup) {
        int first = Math.max(lookup.first(), Math.min(MAX_FIRST_ROWS, lookup.first() * GROWTH));
        return new Lookup(lookup.key(), first, lookup.fromOffset(), lookup.toOffset());
    }

    /** Returns the stored rows with this partition and offset, which must lie in the lookup's range. */
    public List<HeldRow> at(int partition, long offset) {
        return byOffset.getOrDefault(offset, List.of()).stream()
                .filter(row -> row.partition() == partition)
                .toList();
    }

    /**
     * Returns the first row that blocks the key. If there is none, {@link #mayHaveMore} says whether that is certain.
     */
    public Optional<HeldRow> first() {
        while (!first.isEmpty()
                && first.getFirst().eventId().filter(claiming::contains).isPresent()) {
            first.removeFirst();
        }
        return Optional.ofNullable(first.peekFirst());
    }

    /** Returns whether the lookup may have left out later rows that block the key. */
    public boolean mayHaveMore() {
        return mayHaveMore;
    }

    /** Assumes that an event is written before the key's next records. */
    public void assumeClaimed(String eventId) {
        claiming.add(eventId);
    }

    public boolean isAssumedClaimed(String eventId) {
        return claiming.contains(eventId);
    }

    /** Returns a new last row of the key, which the caller inserts. */
    public HeldRow add(int partition, long offset, Optional<String> eventId, HeldRow.State state, long now) {
        HeldRow row = new HeldRow(key, ++lastPosition, partition, offset, eventId, state, /* reported= */ false, now);
        if (row.isOpen() && !mayHaveMore) {
            first.add(row);
        }
        return row;
    }
}
