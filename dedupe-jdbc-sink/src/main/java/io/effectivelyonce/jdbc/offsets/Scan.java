package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.ReadPosition;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The first part of a rewind, in which the task only looks at records that have had their outcome. If the task ends
 * during a scan, its successor treats the remaining records as in a replay.
 */
final class Scan {

    private final long from;
    private final long until;
    private final long resumeAt;
    private final Optional<StoredMark> toCheck;
    private PartitionAssignment assignment;
    private boolean begun;
    private boolean ended;
    private boolean rowsLowered;
    private boolean ofAnotherLog;

    private Scan(long from, long until, long resumeAt, Optional<StoredMark> toCheck) {
        this.from = from;
        this.until = until;
        this.resumeAt = resumeAt;
        this.toCheck = toCheck;
    }

    /** Returns a scan that checks the last record of a mark, and ends at the offset {@code until}. */
    static Scan ofMarkedRecord(StoredMark stored, long until) {
        return new Scan(stored.mark().to(), until, Long.MAX_VALUE, Optional.of(stored));
    }

    /** Returns a scan that ends at the first timestamp of at least {@code resumeAt}, or at the offset {@code until}. */
    static Scan ofAnotherLog(long from, long until, long resumeAt) {
        Scan scan = new Scan(from, until, resumeAt, Optional.empty());
        scan.ofAnotherLog = true;
        return scan;
    }

    /** Returns a scan that only lets the task see the timestamps of the records between two offsets. */
    static Scan ofLastRecords(long from, long until) {
        return new Scan(from, until, Long.MAX_VALUE, Optional.empty());
    }

    /** Returns whether this is the assignment that the scan's rewind has begun, which is the first such one to ask. */
    boolean belongsTo(PartitionAssignment candidate) {
        if (assignment == null && candidate.isActive() && candidate.rewoundTo().equals(OptionalLong.of(from))) {
            assignment = candidate;
        }
        return assignment == candidate;
    }

    /** Returns the mark to check if this is the scan's first record, and can't be the last record of that mark. */
    Optional<StoredMark> markMissedBy(SinkRecord record) {
        ReadPosition found = ReadPosition.NONE.after(record);
        return toCheck.filter(
                stored -> !begun && (found.offset() != from || stored.mark().isContradictedBy(from, found.newest())));
    }

    /** Takes the next record, and returns whether it is still part of the scan. */
    boolean passesOver(SinkRecord record) {
        begun = true;
        ended |= record.originalKafkaOffset() >= until || record.timestamp() == null || record.timestamp() >= resumeAt;
        return !ended;
    }

    /** Returns whether the scan passes over records that the table no longer covers, after a further loss of commits. */
    boolean reliesOnMoreThan(long storedOffset) {
        return !ofAnotherLog && storedOffset < until;
    }

    /** Returns whether the table still has the offsets of the other log. */
    boolean mustLowerRows() {
        return ofAnotherLog && !rowsLowered;
    }

    void rowsLowered() {
        rowsLowered = true;
    }

    long from() {
        return from;
    }

    long until() {
        return until;
    }

    long resumeAt() {
        return resumeAt;
    }
}
