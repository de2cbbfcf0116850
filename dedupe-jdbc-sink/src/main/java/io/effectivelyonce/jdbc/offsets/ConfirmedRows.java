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
 * Knows what the database has confirmed to one assignment in the partition's row of the offsets table and in its
 * counter rows. It plans the next values of those rows, and compares the values that a transaction finds.
 *
 * <p>A <em>counter row</em> is an extra row of the offsets table whose value, taken from the clock, rises with each
 * transaction. It shows a lost commit where the partition's offset can't, because that offset doesn't rise with the
 * transaction. A row is named by the suffix that follows the topic's name, such as {@code (writer 1)}.
 *
 * <p>There are two kinds of counter row. A <em>writer's row</em> is raised when the stored offset doesn't cover the
 * transaction's records. The <em>replay row</em> is raised while the task writes below the stored offset.
 *
 * <p>An <em>assignment</em> lasts from when a task gets a partition until it loses or rewinds it. A value is
 * <em>confirmed</em> once its COMMIT has succeeded, although a failover can still lose it. The <em>safe offset</em> of
 * a transaction is the one below which all records have their outcome after the commit.
 *
 * <p>For each transaction, {@link JdbcOffsetStore} plans the rows with {@link #write}, {@link #raise} or
 * {@link #check}, calls {@link #compare} for each row, and {@link #committed} after the commit. It calls this class
 * under its lock.
 *
 * <p>A task trusts only values that it has written itself, because a replaced task can raise a counter row again after
 * a failover.
 */
final class ConfirmedRows {
    /** The row with the partition's offset has no suffix. */
    private static final String PARTITION_ROW = "";

    private static final String REPLAY_ROW = OffsetUpdate.COUNTER;
    private static final String FIRST_WRITERS_ROW = OffsetUpdate.counterOf(0);

    /** Stands for a missing value, and is lower than every offset and every value of a counter row. */
    private static final long NONE = -1;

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
        /** Another task has raised the counter row, which could hide a loss of commits. */
        RAISED_BY_OTHER_TASK
    }

    private final PartitionAssignment assignment;
    private final InstantSource clock;

    /** The offset at which the assignment began. */
    private final long begin;

    /** The highest safe offset of a committed transaction, whichever row that transaction has raised, or NONE. */
    private long confirmedOffset = NONE;

    /**
     * This map has the last value that the server confirmed to this task for each row, by the row's suffix, or NONE if
     * there is none.
     */
    private final Map<String, Long> confirmedBySuffix = new TreeMap<>(Map.of(PARTITION_ROW, NONE));

    /**
     * For each counter row, this map has the values that this task has tried to write since the last confirmed value.
     */
    private final Map<String, Set<Long>> unconfirmedBySuffix = new HashMap<>();

    /** This is the highest value that this task has written to a counter row or found in one. */
    private long highestCounterValue;

    /**
     * If an event was new although the stored offset was already past it, as in a replay, this is that stored offset,
     * and each transaction raises the replay row. Otherwise it is NONE.
     */
    private long replayRowUpTo = NONE;

    ConfirmedRows(PartitionAssignment assignment, long begin, InstantSource clock) {
        this.assignment = assignment;
        this.begin = begin;
        this.clock = clock;
    }

    /**
     * Returns the rows for a transaction with these records: the partition's row if its offset increases, and a counter
     * row if one is needed. The other counter rows are only checked, so that no offset is stored that covers a lost
     * commit.
     *
     * @param safeOffset the offset below which all records have their outcome once the transaction is committed
     */
    List<OffsetUpdate> write(List<? extends PendingRecord<?>> records, long safeOffset) {
        OptionalLong safe = OptionalLong.of(safeOffset);
        Map<String, OffsetUpdate> rows = checks();
        if (safeOffset > replayRowUpTo) {
            rows.put(PARTITION_ROW, row(PARTITION_ROW, safe, safe));
        }
        if (usesReplayRow()) {
            rows.put(REPLAY_ROW, planRaise(REPLAY_ROW, safe));
        } else if (!records.isEmpty() && records.get(records.size() - 1).offset() >= safeOffset) {
            // The stored offset doesn't cover the last record, because an earlier record has no outcome yet.
            rows.put(FIRST_WRITERS_ROW, planRaise(FIRST_WRITERS_ROW, safe));
        }
        return List.copyOf(rows.values());
    }

    /** Returns the rows for a transaction that raises this counter row and only checks the partition's other rows. */
    List<OffsetUpdate> raise(String suffix) {
        Map<String, OffsetUpdate> rows = checks();
        rows.put(suffix, planRaise(suffix, /* safe= */ OptionalLong.empty()));
        return List.copyOf(rows.values());
    }

    /** Returns the rows that a transaction checks if it writes nothing for this partition. */
    List<OffsetUpdate> check() {
        return List.copyOf(checks().values());
    }

    private Map<String, OffsetUpdate> checks() {
        Map<String, OffsetUpdate> rows = new TreeMap<>();
        confirmedBySuffix
                .keySet()
                .forEach(suffix -> rows.put(
                        suffix, row(suffix, /* next= */ OptionalLong.empty(), /* safe= */ OptionalLong.empty())));
        return rows;
    }

    /** Chooses the counter row's next value, and remembers it because a COMMIT without a response may store it. */
    private OffsetUpdate planRaise(String suffix, OptionalLong safe) {
        highestCounterValue = Math.max(highestCounterValue + 1, clock.millis());
        unconfirmedBySuffix.computeIfAbsent(suffix, first -> new HashSet<>()).add(highestCounterValue);
        return row(suffix, OptionalLong.of(highestCounterValue), safe);
    }

    /** Makes the next value of a counter row higher than a value that a transaction has found in one. */
    void raiseCounterRowsAbove(long found) {
        highestCounterValue = Math.max(highestCounterValue, found);
    }

    /**
     * Compares the value that a transaction has found in a row with the value that the server last confirmed to this
     * task.
     */
    RowCheck compare(OffsetUpdate update, OptionalLong found) {
        if (update.confirmed().isEmpty()) {
            return update.isCounterRow() ? RowCheck.AS_EXPECTED : RowCheck.FIRST_READ;
        }
        if (found.orElse(NONE) < update.confirmed().getAsLong()) {
            return RowCheck.BELOW_CONFIRMED;
        }
        return update.isCounterRow() && isFromOtherTask(update.suffix(), found.getAsLong())
                ? RowCheck.RAISED_BY_OTHER_TASK
                : RowCheck.AS_EXPECTED;
    }

    private boolean isFromOtherTask(String suffix, long value) {
        return value > confirmedBySuffix.get(suffix)
                && !unconfirmedBySuffix.getOrDefault(suffix, Set.of()).contains(value);
    }

    /** Returns the offset at which the task would continue if no commit was lost. */
    long reached() {
        return confirmed().orElse(begin);
    }

    /**
     * Returns the offset below which the table proves that no record was lost. A counter row doesn't show how much was
     * lost, so only the partition's row counts. If that row is missing, or is ahead as in a replay, the task must go
     * back to its first offset.
     */
    long provenOffset(OptionalLong inPartitionRow) {
        long proven = usesReplayRow() ? begin : inPartitionRow.orElse(begin);
        return Math.min(proven, reached());
    }

    private boolean usesReplayRow() {
        return replayRowUpTo >= 0;
    }

    /**
     * @param next the value to write; empty if the row is only checked
     * @param safe the safe offset of the transaction; empty if this row confirms none
     */
    private OffsetUpdate row(String suffix, OptionalLong next, OptionalLong safe) {
        return new OffsetUpdate(
                assignment, begin, next, orEmpty(confirmedBySuffix.getOrDefault(suffix, NONE)), safe, suffix);
    }

    private static OptionalLong orEmpty(long number) {
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /**
     * Returns whether the stored offset is ahead of the offset that this task has reached, while the replay row is not
     * in use for that offset yet.
     */
    boolean isAheadWithoutCounterRow(OffsetUpdate update, long stored) {
        return stored > update.confirmed().orElse(begin) && stored > replayRowUpTo;
    }

    /**
     * Makes all later transactions raise the replay row, and leave the partition's row alone until their safe offset
     * exceeds this stored offset.
     */
    void useCounterRowUpTo(long stored) {
        replayRowUpTo = stored;
    }

    /** Records that the transaction with this update was committed. */
    void committed(OffsetUpdate update) {
        confirmedOffset = Math.max(confirmedOffset, update.safe().orElse(NONE));
        unconfirmedBySuffix.remove(update.suffix());
        confirmedBySuffix.merge(update.suffix(), update.next().orElse(NONE), Math::max);
    }

    /** Returns the last offset that the database has confirmed, or nothing before the first commit. */
    OptionalLong confirmed() {
        return orEmpty(confirmedOffset);
    }
}
