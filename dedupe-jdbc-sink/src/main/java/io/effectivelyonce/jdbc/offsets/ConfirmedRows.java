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
 * Plans the values that one assignment of a partition writes to the offsets table, and remembers those whose COMMIT has
 * succeeded. If a later transaction finds a lower value in a row, the database has lost commits, as in a failover.
 *
 * <p>That works only if each transaction increases the value of some row. Usually that is the <em>partition's row</em>,
 * which gets the <em>safe offset</em>: the offset below which all records have their outcome. If that row must not
 * advance, a counter row ({@link OffsetUpdate}) is increased instead. For example:
 *
 * <ul>
 *   <li>The partition's row has 100, and records 100 to 109 are written. The row advances to 110.
 *   <li>Record 100 still waits for its dead letter, and 101 to 109 are written. The partition's row stays at 100, so a
 *       <em>writer's row</em> is increased. Each of the task's writer threads has one. The first writer stores the
 *       offsets ({@link #write}), and the others only raise their own row ({@link #raise}).
 *   <li>The partition's row has 100, and a replay writes new events at 40 to 49. The <em>replay row</em> is increased.
 * </ul>
 *
 * <p>{@link JdbcOffsetStore} calls this class under its lock. The methods follow the steps of a transaction: plan the
 * rows, compare what was found in them, start a replay if necessary, and record the commit.
 *
 * <p>A task trusts only values that it has written itself, because a replaced task can raise a counter row again after
 * a failover.
 */
final class ConfirmedRows {
    /** A row is named by a suffix after the topic, such as {@code (writer 1)}. The partition's row has none. */
    private static final String PARTITION_ROW = "";

    private static final String REPLAY_ROW = OffsetUpdate.COUNTER;
    private static final String FIRST_WRITERS_ROW = OffsetUpdate.counterOf(0);

    /** Stands for a missing value, and is lower than every offset and every value of a counter row. */
    private static final long NONE = -1;

    /** Says what the value in a row of the offsets table shows about lost commits. */
    enum RowCheck {
        /** The row shows no sign that commits were lost. */
        AS_EXPECTED,
        /**
         * The row is the partition's row, never a counter row, and this task has not written it yet. So it can only be
         * compared with the offset committed to Kafka.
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
    private long highestSafeOffset = NONE;

    /**
     * The last value that this task has committed to each row, or NONE. A planned row carries it as
     * {@link OffsetUpdate#confirmed()}.
     */
    private final Map<String, Long> committedBySuffix = new TreeMap<>(Map.of(PARTITION_ROW, NONE));

    /** The values that this task has tried to write to each counter row since it last committed one. */
    private final Map<String, Set<Long>> attemptedBySuffix = new HashMap<>();

    /** This is the highest value that this task has written to a counter row or found in one. */
    private long highestCounterValue;

    /** The offset in the partition's row when this task last started a replay below it, or NONE. */
    private long replayEnd = NONE;

    ConfirmedRows(PartitionAssignment assignment, long begin, InstantSource clock) {
        this.assignment = assignment;
        this.begin = begin;
        this.clock = clock;
    }

    /**
     * Plans the rows for a transaction of the first writer. Rows that it doesn't write are still checked, so that no
     * offset is stored that covers a lost commit.
     */
    List<OffsetUpdate> write(List<? extends PendingRecord<?>> records, long safeOffset) {
        OptionalLong safe = OptionalLong.of(safeOffset);
        Map<String, OffsetUpdate> rows = checks();
        if (isOutsideReplay(safeOffset)) {
            rows.put(PARTITION_ROW, row(PARTITION_ROW, safe, safe));
        }
        if (hasStartedReplay()) {
            rows.put(REPLAY_ROW, planRaise(REPLAY_ROW, safe));
        } else if (!records.isEmpty() && records.get(records.size() - 1).offset() >= safeOffset) {
            // The stored offset doesn't cover the last record, because an earlier record has no outcome yet.
            rows.put(FIRST_WRITERS_ROW, planRaise(FIRST_WRITERS_ROW, safe));
        }
        return List.copyOf(rows.values());
    }

    /** Returns true without a replay, because NONE is below every offset, and for an offset beyond the replay's end. */
    private boolean isOutsideReplay(long offset) {
        return offset > replayEnd;
    }

    /** Plans the rows for another writer's transaction, which raises this counter row and only checks the others. */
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
        committedBySuffix
                .keySet()
                .forEach(suffix -> rows.put(
                        suffix, row(suffix, /* next= */ OptionalLong.empty(), /* safe= */ OptionalLong.empty())));
        return rows;
    }

    /** Chooses the counter row's next value, and remembers it because a COMMIT without a response may store it. */
    private OffsetUpdate planRaise(String suffix, OptionalLong safe) {
        highestCounterValue = Math.max(highestCounterValue + 1, clock.millis());
        attemptedBySuffix.computeIfAbsent(suffix, first -> new HashSet<>()).add(highestCounterValue);
        return row(suffix, OptionalLong.of(highestCounterValue), safe);
    }

    /** Takes the value that a transaction has found in a counter row, so that the next planned value is higher. */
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
        return value > committedBySuffix.get(suffix)
                && !attemptedBySuffix.getOrDefault(suffix, Set.of()).contains(value);
    }

    /**
     * Returns the offset at which the task would continue if no commit was lost: its highest safe offset, or its first
     * offset before any commit.
     */
    long reached() {
        return confirmed().orElse(begin);
    }

    /**
     * Returns the offset from which to read again after a loss. A counter row doesn't show how much was lost, so only
     * the partition's row counts. If that row is missing, or is ahead as in a replay, the task must go back to its
     * first offset.
     */
    long provenOffset(OptionalLong inPartitionRow) {
        long proven = hasStartedReplay() ? begin : inPartitionRow.orElse(begin);
        return Math.min(proven, reached());
    }

    private boolean hasStartedReplay() {
        return replayEnd >= 0;
    }

    /**
     * @param next the value to write; empty if the row is only checked
     * @param safe the safe offset of the transaction; empty if this row confirms none
     */
    private OffsetUpdate row(String suffix, OptionalLong next, OptionalLong safe) {
        return new OffsetUpdate(
                assignment, begin, next, orEmpty(committedBySuffix.getOrDefault(suffix, NONE)), safe, suffix);
    }

    private static OptionalLong orEmpty(long number) {
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /**
     * Returns whether the partition's row has an offset above what this task has committed to it (or else above the
     * task's first offset), and no replay covers that offset yet. New events below it may then need
     * {@link #startReplayUpTo}.
     */
    boolean isAheadOfTaskAndReplay(OffsetUpdate update, long stored) {
        return stored > update.confirmed().orElse(begin) && isOutsideReplay(stored);
    }

    /**
     * Makes all later transactions raise the replay row, and leave the partition's row alone until their safe offset
     * exceeds this stored offset.
     */
    void startReplayUpTo(long stored) {
        replayEnd = stored;
    }

    /** Records that the transaction with this update was committed. */
    void committed(OffsetUpdate update) {
        highestSafeOffset = Math.max(highestSafeOffset, update.safe().orElse(NONE));
        attemptedBySuffix.remove(update.suffix());
        committedBySuffix.merge(update.suffix(), update.next().orElse(NONE), Math::max);
    }

    /**
     * Returns the highest safe offset that was committed, or nothing before the first one. In a replay it advances
     * although the partition's row isn't written.
     */
    OptionalLong confirmed() {
        return orEmpty(highestSafeOffset);
    }
}
