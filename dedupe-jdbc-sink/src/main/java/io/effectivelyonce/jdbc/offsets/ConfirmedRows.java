package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Knows what the database has confirmed to one assignment in the partition's row and in its counters. It plans the next
 * values of those rows, and compares the values that a transaction finds.
 *
 * <p>A task trusts only values that it has written itself, because a replaced task can raise a counter again after a
 * failover.
 */
final class ConfirmedRows {
    private static final String OWN_ROW = "";

    /** Says what the value in a row of the offsets table shows about lost commits. */
    enum RowCheck {
        /** The row gives no sign that commits were lost. */
        AS_EXPECTED,
        /**
         * This task has not written the partition's row yet, so the row can only be compared with the offset committed
         * to Kafka.
         */
        FIRST_READ,
        /** The row is missing or lower than the server has confirmed, so commits were lost. */
        BELOW_CONFIRMED,
        /** Another task has raised the counter, which could hide a loss of commits. */
        RAISED_BY_OTHER_TASK
    }

    private final PartitionAssignment assignment;
    private final InstantSource clock;

    /** The offset at which the assignment began. */
    private final long begin;

    private long confirmed = -1;

    /**
     * This map has the last value that the server confirmed to this task for each row, by the row's suffix, or -1 if
     * there is none.
     */
    private final Map<String, Long> inRows = new TreeMap<>(Map.of(OWN_ROW, -1L));

    /** For each counter, this map has the values that this task has tried to write since the last confirmed value. */
    private final Map<String, Set<Long>> unconfirmed = new HashMap<>();

    /** This is the highest value that this task has written to a counter or found in one. */
    private long highestCounter;

    /**
     * If an event was new although the stored offset was already past it, this is that stored offset. Otherwise it is
     * -1.
     */
    private long counterUpTo = -1;

    ConfirmedRows(PartitionAssignment assignment, long begin, InstantSource clock) {
        this.assignment = assignment;
        this.begin = begin;
        this.clock = clock;
    }

    /**
     * Returns the rows for a transaction with these records: the partition's row if its offset increases, and a counter
     * if one is needed. The other counters are only checked, so that no offset is stored that covers a lost commit.
     */
    List<OffsetUpdate> write(List<? extends PendingRecord<?>> records, long safeOffset) {
        OptionalLong safe = OptionalLong.of(safeOffset);
        Map<String, OffsetUpdate> rows = checks();
        if (safeOffset > counterUpTo) {
            rows.put(OWN_ROW, row(OWN_ROW, safe, safe));
        }
        if (counterUpTo >= 0) {
            rows.put(OffsetUpdate.COUNTER, raised(OffsetUpdate.COUNTER, safe));
        } else if (!records.isEmpty() && records.get(records.size() - 1).offset() >= safeOffset) {
            rows.put(OffsetUpdate.counterOf(0), raised(OffsetUpdate.counterOf(0), safe));
        }
        return List.copyOf(rows.values());
    }

    /** Returns the rows for a transaction that raises this counter and only checks the partition's other rows. */
    List<OffsetUpdate> raise(String counter) {
        Map<String, OffsetUpdate> rows = checks();
        rows.put(counter, raised(counter, OptionalLong.empty()));
        return List.copyOf(rows.values());
    }

    /** Returns the rows that a transaction checks if it writes nothing for this partition. */
    List<OffsetUpdate> check() {
        return List.copyOf(checks().values());
    }

    private Map<String, OffsetUpdate> checks() {
        Map<String, OffsetUpdate> rows = new TreeMap<>();
        inRows.keySet().forEach(suffix -> rows.put(suffix, row(suffix, OptionalLong.empty(), OptionalLong.empty())));
        return rows;
    }

    private OffsetUpdate raised(String counter, OptionalLong safe) {
        highestCounter = Math.max(highestCounter + 1, clock.millis());
        unconfirmed.computeIfAbsent(counter, first -> new HashSet<>()).add(highestCounter);
        return row(counter, OptionalLong.of(highestCounter), safe);
    }

    /** Makes the next counter higher than a value that was found in a counter's row. */
    void noteCounter(long found) {
        highestCounter = Math.max(highestCounter, found);
    }

    /**
     * Compares the value that a transaction has found in a row with the value that the server last confirmed to this
     * task.
     */
    RowCheck compare(OffsetUpdate update, OptionalLong found) {
        if (update.confirmed().isEmpty()) {
            return update.isCounter() ? RowCheck.AS_EXPECTED : RowCheck.FIRST_READ;
        }
        if (found.orElse(-1) < update.confirmed().getAsLong()) {
            return RowCheck.BELOW_CONFIRMED;
        }
        return update.isCounter() && isFromOtherTask(update.suffix(), found.getAsLong())
                ? RowCheck.RAISED_BY_OTHER_TASK
                : RowCheck.AS_EXPECTED;
    }

    private boolean isFromOtherTask(String counter, long value) {
        return value > inRows.get(counter)
                && !unconfirmed.getOrDefault(counter, Set.of()).contains(value);
    }

    /** Returns the offset at which the task would continue if no commit was lost. */
    long reached() {
        return confirmed().orElse(begin);
    }

    /**
     * Returns the offset below which the table proves that no record was lost. A counter doesn't show how much was
     * lost, so only the partition's own row counts. If that row is missing, or is ahead as in a replay, the task must
     * go back to its first offset.
     */
    long provenOffset(OptionalLong inOwnRow) {
        boolean rowHasFollowed = counterUpTo < 0;
        return Math.min(rowHasFollowed ? inOwnRow.orElse(begin) : begin, reached());
    }

    private OffsetUpdate row(String suffix, OptionalLong next, OptionalLong safe) {
        return new OffsetUpdate(assignment, begin, next, orEmpty(inRows.getOrDefault(suffix, -1L)), safe, suffix);
    }

    private static OptionalLong orEmpty(long number) {
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /**
     * Returns whether the stored offset is ahead of this task's progress, while no counter is in use for that offset
     * yet.
     */
    boolean isAheadWithoutCounter(OffsetUpdate update, long stored) {
        return stored > update.confirmed().orElse(begin) && stored > counterUpTo;
    }

    /**
     * Makes all later transactions raise a counter, and leave the partition's row alone until they pass this stored
     * offset.
     */
    void useCounterUpTo(long stored) {
        counterUpTo = stored;
    }

    /** Notes that the transaction with this update was committed. */
    void committed(OffsetUpdate update) {
        confirmed = Math.max(confirmed, update.safe().orElse(-1));
        unconfirmed.remove(update.suffix());
        inRows.merge(update.suffix(), update.next().orElse(-1), Math::max);
    }

    /** Returns the last offset that the database has confirmed, or nothing before the first commit. */
    OptionalLong confirmed() {
        return orEmpty(confirmed);
    }
}
