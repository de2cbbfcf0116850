package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads further in a partition that was paused because too many of its records wait for other rows. The changes that
 * they wait for may come later in the same partition. The waiting records are dropped from memory, and the partition is
 * read again afterwards, which versions make harmless. The first waiting record stays pending, so no offset beyond it
 * is committed.
 *
 * <p>Each such pass is a <em>scan</em>. A scan of a given length begins once the first record has waited for that long,
 * and ends with a rewind to that record. The next scan is twice as long, so that the wait eventually exceeds the
 * timeout of the waiting records. Only if a scan has dropped fewer records than the one before it does the length stay
 * the same.
 *
 * <p>A record <em>overtakes</em> an earlier one of its row if it is written first, which makes the earlier one stale.
 */
final class ReadAhead {
    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);

    /** A task can't see the end of a partition, so it assumes the end after this time without a record. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    private final Duration firstLength;
    private final WaitingRecords waiting;
    private final WriterContext task;
    private final InstantSource clock;
    /** The running scans. The rewind after a scan ends the assignment, and {@link #advance} then removes the scan. */
    private final Map<PartitionAssignment, Scan> scans = new HashMap<>();
    /**
     * The last scan of each partition, which survives the rewind and determines the length of the next scan. It is
     * forgotten once the first waiting record lies beyond the records that the scan has dropped.
     */
    private final Map<TopicPartition, FinishedScan> lastScans = new HashMap<>();

    /** One reading ahead in a partition, from its first waiting record. */
    private final class Scan {
        final PendingRecord<JdbcEvent> first;
        final Instant waitingSince;
        final Duration length;
        final Instant begin = clock.instant();
        Instant lastRecord = begin;
        /** The highest offset that the scan has dropped. */
        long lastDropped;
        /** How many records the scan has dropped. */
        long dropped;

        boolean ended;

        Scan(PendingRecord<JdbcEvent> first, Instant waitingSince, Duration length) {
            this.first = first;
            this.waitingSince = waitingSince;
            this.length = length;
            this.lastDropped = first.offset();
        }
    }

    private record FinishedScan(long lastDropped, long dropped, Duration nextLength) {}

    ReadAhead(Duration firstLength, WaitingRecords waiting, WriterContext task) {
        this.firstLength = firstLength;
        this.waiting = waiting;
        this.task = task;
        this.clock = task.scheduler();
    }

    /**
     * Returns the first waiting record of each partition that is being read ahead. These records hold back the offsets.
     */
    Stream<PendingRecord<JdbcEvent>> held() {
        return scans.values().stream().map(scan -> scan.first);
    }

    Stream<Instant> waitingSince() {
        return scans.values().stream().map(scan -> scan.waitingSince);
    }

    /**
     * Returns the new records that may be written, and drops the others. During a scan of its partition, a record may
     * be written only if it replaces its whole row. Any other record could need the values of a dropped record.
     */
    List<PendingRecord<JdbcEvent>> admit(List<PendingRecord<JdbcEvent>> batch) {
        if (scans.isEmpty()) {
            return batch;
        }
        scans.forEach((assignment, scan) -> {
            if (batch.stream().anyMatch(record -> record.assignment() == assignment)) {
                scan.lastRecord = clock.instant();
            }
        });
        Map<Boolean, List<PendingRecord<JdbcEvent>>> admitted = batch.stream()
                .collect(Collectors.partitioningBy(record -> !scans.containsKey(record.assignment())
                        || record.event().change().replacesEarlierChanges()));
        drop(admitted.get(false));
        return admitted.get(true);
    }

    /**
     * Begins, continues and ends the scans of the paused partitions, after a retry has written no waiting record.
     * Returns whether records were dropped, which makes room for new ones.
     */
    boolean advance() {
        scans.keySet().removeIf(assignment -> !assignment.isActive());
        boolean madeRoom = false;
        for (List<PendingRecord<JdbcEvent>> partition :
                waitingByPausedPartition().values()) {
            madeRoom |= makeRoom(partition);
        }
        for (Scan scan : scans.values()) {
            if (!scan.ended && isOver(scan, madeRoom)) {
                end(scan);
            }
        }
        return madeRoom;
    }

    /** A partition that has only just got room was paused, so its silence doesn't show that its end is reached. */
    private boolean isOver(Scan scan, boolean madeRoom) {
        return hasElapsed(scan.length, scan.begin) || (!madeRoom && hasElapsed(QUIET, scan.lastRecord));
    }

    private Map<PartitionAssignment, List<PendingRecord<JdbcEvent>>> waitingByPausedPartition() {
        return waiting.all().stream()
                .filter(record -> record.assignment().isHeldUp())
                .sorted(Comparator.comparingLong(PendingRecord::offset))
                .collect(Collectors.groupingBy(PendingRecord::assignment));
    }

    /**
     * Drops the waiting records of one partition, which are in offset order, if a scan runs or may begin. A scan may
     * begin only if later records may overtake all of them. Returns whether the records were dropped.
     */
    private boolean makeRoom(List<PendingRecord<JdbcEvent>> partition) {
        PendingRecord<JdbcEvent> first = partition.get(0);
        if (scans.containsKey(first.assignment())) {
            drop(partition);
        } else if (mayAllBeOvertaken(partition) && beginIfDue(first)) {
            // The new scan keeps the first record, which holds back the offset.
            drop(partition.subList(1, partition.size()));
        } else {
            return false;
        }
        waiting.remove(partition);
        return true;
    }

    /** That holds if each record has a version, and either has its whole row or deletes it. */
    private static boolean mayAllBeOvertaken(List<PendingRecord<JdbcEvent>> records) {
        return records.stream().allMatch(WaitingRecords::waitsAlone);
    }

    /** Begins a scan if the record has waited for the length of that scan, and returns whether it has begun one. */
    private boolean beginIfDue(PendingRecord<JdbcEvent> first) {
        FinishedScan last = lastScanOrDiscard(first);
        Duration length = last == null ? firstLength : last.nextLength();
        if (!hasElapsed(length, waiting.since(first))) {
            return false;
        }
        LOG.warn(
                "{} and more rows than the task can hold wait for other rows. Reading on for up to {} ms, in case their changes"
                        + " follow, and then again from this record.",
                Coordinates.of(first.record()),
                length.toMillis());
        scans.put(first.assignment(), new Scan(first, waiting.since(first), length));
        return true;
    }

    /**
     * Returns the last scan of the record's partition, or null if there is none. A scan that ended before the record is
     * forgotten, and yields null too.
     */
    private FinishedScan lastScanOrDiscard(PendingRecord<JdbcEvent> first) {
        return lastScans.computeIfPresent(
                first.assignment().partition(), (partition, scan) -> first.offset() > scan.lastDropped() ? null : scan);
    }

    /**
     * Counts the records in their scans, and tells the offset store and the task to forget them until they are read
     * again.
     */
    private void drop(List<PendingRecord<JdbcEvent>> records) {
        for (PendingRecord<JdbcEvent> record : records) {
            Scan scan = scans.get(record.assignment());
            scan.dropped++;
            scan.lastDropped = Math.max(scan.lastDropped, record.offset());
            scan.lastRecord = clock.instant();
        }
        task.offsets().ifPresent(store -> store.remove(records));
        task.results()
                .put(records.stream().map(WriteResult.Dropped<JdbcEvent>::new).toList());
    }

    /**
     * Ends a scan and asks the task to rewind the partition. The scan stays registered until the rewind, because more
     * records may arrive before it.
     */
    private void end(Scan scan) {
        scan.ended = true;
        lastScans.compute(scan.first.assignment().partition(), (partition, last) -> finished(scan, last));
        task.results().put(List.of(new WriteResult.ReadAgain<>(scan.first)));
    }

    /** @param last the partition's scan before this one, or null */
    private static FinishedScan finished(Scan scan, FinishedScan last) {
        boolean droppedFewer = last != null && scan.dropped < last.dropped();
        Duration nextLength = scan.length.multipliedBy(droppedFewer ? 1 : 2);
        return new FinishedScan(scan.lastDropped, scan.dropped, nextLength);
    }

    private boolean hasElapsed(Duration time, Instant since) {
        return clock.instant().isAfter(since.plus(time));
    }
}
