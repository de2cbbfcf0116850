package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PartitionProgress;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetMark;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Tracks one partition's progress, and how much of that progress the database has confirmed. */
final class PartitionOffsetState<E> {
    private static final String OWN_ROW = "";

    /** Says what the value in a row of the offsets table shows about lost commits. */
    enum RowCheck {
        /** The row gives no sign that commits were lost. */
        AS_EXPECTED,
        /** This task has not written the partition's row yet, so the row can only be compared with the offset committed to Kafka. */
        FIRST_READ,
        /** The row is missing or lower than the server has confirmed, so commits were lost. */
        BELOW_CONFIRMED,
        /** Another task has raised the marker, which could hide a loss of commits. */
        RAISED_BY_OTHER_TASK
    }

    private final PartitionAssignment assignment;
    private final InstantSource clock;

    /** These records are not committed yet, and are kept in offset order. An invalid record stays until the task reports its outcome. */
    private final ArrayDeque<PendingRecord<E>> pending = new ArrayDeque<>();

    private long begin;
    /** The safe offset never exceeds this value, even when no records are pending. */
    private long bound;

    private long confirmed = -1;

    /** This map has the last value that the server confirmed to this task for each row, by the row's suffix, or -1 if there is none. */
    private final Map<String, Long> inRows = new TreeMap<>(Map.of(OWN_ROW, -1L));

    /** For each marker, this map has the values that this task has tried to write since the last confirmed value. */
    private final Map<String, Set<Long>> unconfirmed = new HashMap<>();

    /** This is the highest value that this task has written to a marker or found in one. */
    private long highestMarker;

    /** If an event was new although the stored offset was already past it, this is that stored offset. Otherwise it is -1. */
    private long markerUpTo = -1;

    private boolean rewinding;

    private PartitionProgress progress;

    /** This is the partition's mark as the last transaction has found it. */
    private Optional<StoredMark> stored = Optional.empty();

    private boolean storedOffsetChanged;

    /** The task stores no position up to this offset, so that a mark which it has contradicted remains as evidence. */
    private long keepsMarkUpTo = -1;

    /** This is the time of the first empty poll since the partition's last record, in nanoseconds. */
    private OptionalLong idleSince = OptionalLong.empty();

    PartitionOffsetState(PartitionAssignment assignment, long begin, InstantSource clock) {
        this.clock = clock;
        this.assignment = assignment;
        this.begin = begin;
        this.bound = begin;
        this.progress = new PartitionProgress(begin, begin, begin, begin);
    }

    void add(PendingRecord<E> record) {
        pending.add(record);
    }

    void update(PartitionProgress progress) {
        this.progress = progress;
        idleSince = OptionalLong.empty();
        begin = progress.begin();
        bound = Math.min(progress.held(), progress.next());
        while (!pending.isEmpty() && pending.getFirst().offset() < progress.safe()) {
            pending.removeFirst();
        }
    }

    /** Returns the offset below which all records are processed once the given records are committed. The list must be in offset order. */
    long safeAfter(List<PendingRecord<E>> records) {
        return firstOpenAfter(records).map(PendingRecord::offset).orElse(bound);
    }

    private Optional<PendingRecord<E>> firstOpenAfter(List<PendingRecord<E>> records) {
        Iterator<PendingRecord<E>> done = records.iterator();
        for (PendingRecord<E> record : pending) {
            if (!done.hasNext() || done.next() != record) {
                return record.offset() < bound ? Optional.of(record) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Returns the position to store together with the offset {@link #safeAfter}, if there is one. */
    Optional<ReadPosition> positionAfter(List<PendingRecord<E>> records) {
        return Optional.of(
                        firstOpenAfter(records).map(PendingRecord::readBefore).orElse(progress.read()))
                .filter(position -> position.offset() > keepsMarkUpTo);
    }

    /** Returns whether the task has read a record that contradicts the mark. */
    boolean contradicts(OffsetMark mark) {
        long last = mark.to();
        ReadPosition known = progress.read();
        if (known.offset() > last) {
            // Filtered records are never pending, so only the first one may be known of those that the mark covers.
            known = assignment.first();
            for (PendingRecord<E> record : pending) {
                if (record.offset() > last) {
                    known = record.readBefore().offset() > last ? known : record.readBefore();
                    break;
                }
                known = record.readBefore().after(record.record());
            }
        }
        return mark.isContradictedBy(known.offset(), known.newest());
    }

    /** Makes later transactions leave the mark alone until they pass it. Returns false if they already do. */
    boolean keepMark(OffsetMark mark) {
        boolean changed = mark.to() > keepsMarkUpTo;
        keepsMarkUpTo = Math.max(keepsMarkUpTo, mark.to());
        return changed;
    }

    /** Notes the mark that a transaction has found. */
    void found(StoredMark now) {
        storedOffsetChanged |= stored.isPresent() && !stored.get().offset().equals(now.offset());
        stored = Optional.of(now);
    }

    /** Returns whether the task has read the partition from its beginning, and no restore has come in between. */
    boolean hasReadAll() {
        return begin == 0 && assignment.rewoundTo().isEmpty() && !storedOffsetChanged;
    }

    /** Returns whether the task has begun below the stored offset, and has had no record to compare with the mark. */
    boolean awaitsFirstRecord() {
        return !rewinding
                && begin > 0
                && assignment.rewoundTo().isEmpty()
                && progress.read().equals(ReadPosition.NONE)
                && stored.filter(mark -> mark.highestOffset() > progress.next()).isPresent();
    }

    /** Notes an empty poll, and returns the time since the first one after the partition's last record. */
    Duration idleFor(long nanoTime) {
        idleSince = OptionalLong.of(idleSince.orElse(nanoTime));
        return Duration.ofNanos(nanoTime - idleSince.getAsLong());
    }

    /** Returns the offset below which every record has its outcome, including a confirmed dead letter. */
    long watermark() {
        return progress.safe();
    }

    /** Returns whether a transaction with these records has to raise the offset or a marker. */
    boolean hasUpdate(List<PendingRecord<E>> records) {
        return !records.isEmpty() || safeAfter(records) > confirmed;
    }

    /**
     * Returns the rows for a transaction with these records: the partition's row if its offset increases, and a marker if one is needed.
     * The other markers are only checked, so that no offset is stored that covers a lost commit.
     */
    List<OffsetUpdate> write(List<PendingRecord<E>> records) {
        OptionalLong safe = OptionalLong.of(safeAfter(records));
        Map<String, OffsetUpdate> rows = checks();
        if (safe.getAsLong() > markerUpTo) {
            rows.put(OWN_ROW, row(OWN_ROW, safe, safe));
        }
        if (markerUpTo >= 0) {
            rows.put(OffsetUpdate.MARKER, raised(OffsetUpdate.MARKER, safe));
        } else if (!records.isEmpty() && records.get(records.size() - 1).offset() >= safe.getAsLong()) {
            rows.put(OffsetUpdate.markerOf(0), raised(OffsetUpdate.markerOf(0), safe));
        }
        return List.copyOf(rows.values());
    }

    /** Returns the rows for a transaction that raises this marker and only checks the partition's other rows. */
    List<OffsetUpdate> mark(String marker) {
        Map<String, OffsetUpdate> rows = checks();
        rows.put(marker, raised(marker, OptionalLong.empty()));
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

    private OffsetUpdate raised(String marker, OptionalLong safe) {
        highestMarker = Math.max(highestMarker + 1, clock.millis());
        unconfirmed.computeIfAbsent(marker, first -> new HashSet<>()).add(highestMarker);
        return row(marker, OptionalLong.of(highestMarker), safe);
    }

    /** Makes the next marker higher than a value that was found in a marker's row. */
    void noteMarker(long found) {
        highestMarker = Math.max(highestMarker, found);
    }

    /** Compares the value that a transaction has found in a row with the value that the server last confirmed to this task. */
    RowCheck compare(OffsetUpdate update, OptionalLong found) {
        if (update.confirmed().isEmpty()) {
            return update.isMarker() ? RowCheck.AS_EXPECTED : RowCheck.FIRST_READ;
        }
        if (found.orElse(-1) < update.confirmed().getAsLong()) {
            return RowCheck.BELOW_CONFIRMED;
        }
        return update.isMarker() && isFromOtherTask(update.suffix(), found.getAsLong())
                ? RowCheck.RAISED_BY_OTHER_TASK
                : RowCheck.AS_EXPECTED;
    }

    private boolean isFromOtherTask(String marker, long value) {
        return value > inRows.get(marker)
                && !unconfirmed.getOrDefault(marker, Set.of()).contains(value);
    }

    /** Returns the offset at which the task would continue if no commit was lost. */
    long reached() {
        return confirmed().orElse(begin);
    }

    /**
     * Returns the offset below which the table proves that no record was lost. A marker doesn't show how much was lost, so only the
     * partition's own row counts. If that row is missing, or is ahead as in a replay, the task must go back to its first offset.
     */
    long provenOffset(OptionalLong inOwnRow) {
        boolean rowHasFollowed = markerUpTo < 0;
        return Math.min(rowHasFollowed ? inOwnRow.orElse(begin) : begin, reached());
    }

    private OffsetUpdate row(String suffix, OptionalLong next, OptionalLong safe) {
        return new OffsetUpdate(assignment, begin, next, orEmpty(inRows.getOrDefault(suffix, -1L)), safe, suffix);
    }

    private static OptionalLong orEmpty(long number) {
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /** Returns whether the stored offset is ahead of this task's progress, while no marker is in use for that offset yet. */
    boolean isAheadWithoutMarker(OffsetUpdate update, long stored) {
        return stored > update.confirmed().orElse(begin) && stored > markerUpTo;
    }

    /** Makes all later transactions raise a marker, and leave the partition's row alone until they pass this stored offset. */
    void useMarkerUpTo(long stored) {
        markerUpTo = stored;
    }

    /** Notes that the transaction with this update was committed. */
    void committed(OffsetUpdate update) {
        confirmed = Math.max(confirmed, update.safe().orElse(-1));
        unconfirmed.remove(update.suffix());
        inRows.merge(update.suffix(), update.next().orElse(-1), Math::max);
    }

    /** Stops tracking committed records. The list is in offset order, and usually holds the oldest pending records. */
    void removeCommitted(List<PendingRecord<E>> records) {
        ArrayDeque<PendingRecord<E>> passed = new ArrayDeque<>();
        for (PendingRecord<E> record : records) {
            while (!pending.isEmpty() && pending.getFirst().offset() < record.offset()) {
                passed.addLast(pending.removeFirst());
            }
            if (pending.peekFirst() == record) {
                pending.removeFirst();
            }
        }
        while (!passed.isEmpty()) {
            pending.addFirst(passed.removeLast());
        }
    }

    /** Returns the last offset that the database has confirmed, or nothing before the first commit. */
    OptionalLong confirmed() {
        return confirmed < 0 ? OptionalLong.empty() : OptionalLong.of(confirmed);
    }

    void rewind() {
        rewinding = true;
    }

    boolean isRewinding() {
        return rewinding;
    }

    PartitionAssignment assignment() {
        return assignment;
    }

    long begin() {
        return begin;
    }
}
