package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.jdbc.config.BatchOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.WaitReason;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how long a record that violates a constraint waits for the change of another row. The other row may be a
 * missing parent, a child that still refers to the record's row, or a row that still has the record's unique value.
 * Kafka keeps no order between different keys, so the record that changes the other row may still arrive.
 *
 * <p>A record that has a version, and that has its whole row or deletes it, <em>waits alone</em>: later records may
 * overtake it. Any other waiting record blocks its partition.
 *
 * <p>A wait has two timeouts. The configured <em>idle timeout</em> starts again with each write, as {@link #lastWrite}
 * and {@link #lastBacklogWrite} say, and the <em>total timeout</em> doesn't. With an idle timeout of 60 seconds:
 *
 * <ul>
 *   <li>After 60 seconds without a write, or 60 minutes in all, the wait ends ({@link #hasTimeLeft}).
 *   <li>After a tenth of either, so 6 seconds without a write or 6 minutes in all, the writer asks for later records
 *       ({@link #needsLaterRecords}).
 *   <li>After 6 seconds in all, a copy of another database may be unblocked ({@link #tryToUnblockCopy}).
 * </ul>
 *
 * <p>A copy is unblocked in two ways. The record's <em>outdated row</em>, the stored row that it would replace, is
 * removed, which frees its unique values. Or a partition that is paused because too many of its records wait is
 * <em>read ahead</em>: those records are dropped from memory to make room for later ones, and are read again
 * afterwards. Only the first is held, so that no offset beyond it is committed.
 *
 * <p>A <em>part</em> is the records of one transaction. Only the writer's thread may call a method, unless its comment
 * says otherwise. The order is:
 *
 * <ol>
 *   <li>{@link #beginBatch} for new records, or {@link #beginRetry} once {@link #untilRetry} has passed.
 *   <li>For each part {@link #admit}, and then {@link #written} or, after a violation, {@link #keepWaiting}.
 *   <li>{@link #publish}, and after a retry {@link #endRetry}.
 * </ol>
 */
final class RowDependencyWait {
    private static final Logger LOG = LoggerFactory.getLogger(RowDependencyWait.class);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    /**
     * The total timeout is this multiple of the idle timeout. It is needed because a waiting record holds back the
     * offset of its partition.
     */
    private static final int TOTAL_TIMEOUT_FACTOR = 60;

    private static final long NO_WAIT = 0;

    private final JdbcSinkConfig config;
    private final InstantSource clock;
    private final SessionProvider sessions;
    private final Backoff backoff;
    /** The waiting records. A retry takes them all out, and one that is set aside again keeps the start of its wait. */
    private final WaitingRecords records;
    /** Most waits end within this time, when the other row's partition catches up. */
    private final Duration tenthOfIdleTimeout;

    private final ReadAhead readAhead;

    /** The rows that the end of this retry may remove, each with its last record that waits for a unique value. */
    private final Map<List<Object>, PendingRecord<JdbcEvent>> outdatedRows = new HashMap<>();

    private final RepeatedWarning warning;

    // The method publish sets these three fields for other threads.
    private volatile List<PendingRecord<JdbcEvent>> heldUp = List.of();
    private volatile long oldestWaitMillis;
    private volatile boolean needsLaterRecords;
    /** When the waiting records are tried again. A time in the past means at once. */
    private Instant nextRetry = Instant.EPOCH;
    /** When the writer last paused for an outage. Both timeouts start again from there. */
    private Instant lastOutage = Instant.EPOCH;
    /** When this writer last saw a write by any task. It restarts the idle timeout of the records that wait alone. */
    private Instant lastWrite = Instant.EPOCH;
    /**
     * When this writer last wrote a record that was produced before the oldest wait began, and that has not waited
     * itself. It restarts the idle timeout of the records that block their partition, so that steady traffic doesn't
     * prolong the block.
     */
    private Instant lastBacklogWrite = Instant.EPOCH;
    /** The session's change token at the last retry. Another token shows that some task has written since. */
    private Optional<String> changeToken = Optional.empty();

    RowDependencyWait(WriterContext task, SessionProvider sessions) {
        this.config = task.config();
        this.clock = task.scheduler();
        this.sessions = sessions;
        this.backoff = new Backoff(
                config.retry().first(), LONGEST_PAUSE, task.scheduler().random());
        this.records = new WaitingRecords(clock);
        this.tenthOfIdleTimeout = config.referenceWait().dividedBy(10);
        this.readAhead = new ReadAhead(tenthOfIdleTimeout, records, task);
        this.warning = new RepeatedWarning(clock);
    }

    /** Returns the waiting records. Any thread may call this method. */
    List<PendingRecord<JdbcEvent>> heldUp() {
        return heldUp;
    }

    /**
     * Returns when the oldest waiting record began to wait, in milliseconds since 1970, or 0 if no record waits. Any
     * thread may call this method.
     */
    long since() {
        return oldestWaitMillis;
    }

    /**
     * Begins a batch, whose changes may take omitted columns from the waiting changes of their rows. Returns the
     * records to write now: of a partition that is being read ahead, only those that replace their whole row.
     */
    List<PendingRecord<JdbcEvent>> beginBatch(List<PendingRecord<JdbcEvent>> batch) {
        records.beginBatch(batch);
        return readAhead.admit(batch);
    }

    /** Returns the records that are not queued behind a waiting record of their partition. */
    List<PendingRecord<JdbcEvent>> admit(List<PendingRecord<JdbcEvent>> part) {
        return records.admit(part);
    }

    /**
     * Makes the current waiting records visible to other threads. The writer calls this method after each batch and
     * each retry.
     */
    void publish() {
        records.endBatch();
        heldUp = Stream.concat(records.all().stream(), readAhead.held()).toList();
        oldestWaitMillis = Stream.concat(records.oldest().stream(), readAhead.waitingSince())
                .mapToLong(Instant::toEpochMilli)
                .min()
                .orElse(NO_WAIT);
        // Once set, this stays set while any record waits alone, even if a write restarts the idle timeout.
        needsLaterRecords = heldUp.stream().anyMatch(WaitingRecords::waitsAlone)
                && (needsLaterRecords || oldestHasUsedTenthOfEitherTimeout());
    }

    /**
     * Returns whether the task should read on, because the awaited change may follow in the same partition. Any thread
     * may call this method.
     */
    boolean needsLaterRecords() {
        return needsLaterRecords;
    }

    /** Restarts the idle timeouts, because these records were committed. */
    void written(List<PendingRecord<JdbcEvent>> part) {
        if (oldestWaitMillis != NO_WAIT && !part.isEmpty()) {
            lastWrite = clock.instant();
            if (part.stream().anyMatch(this::isFromBacklog)) {
                lastBacklogWrite = lastWrite;
            }
        }
    }

    /** The backlog is the records that were produced before the oldest wait began, and have not waited themselves. */
    private boolean isFromBacklog(PendingRecord<JdbcEvent> record) {
        return !records.isRetried(record)
                && Objects.requireNonNullElse(record.record().timestamp(), 0L) <= oldestWaitMillis;
    }

    /**
     * Restarts the timeouts of all waiting records during an outage of the database, because the other rows can't be
     * written then either.
     */
    void restart() {
        lastOutage = clock.instant();
    }

    /**
     * Sets aside those records of a failed transaction that are known to wait for another row, and returns the
     * remaining records.
     */
    List<PendingRecord<JdbcEvent>> keepWaiting(List<PendingRecord<JdbcEvent>> part, DatabaseException error) {
        if (part.size() == 1 && hasTimeLeft(part.get(0))) {
            boolean waitsForUniqueValue = error.reason() == FailureCause.DUPLICATE_KEY;
            setAside(part.get(0), new WaitReason(error.getMessage(), waitsForUniqueValue));
            return List.of();
        }
        return setAsideBlocked(part);
    }

    /**
     * Sets aside the records that the database shows to be blocked by another row, and returns the remaining records.
     */
    private List<PendingRecord<JdbcEvent>> setAsideBlocked(List<PendingRecord<JdbcEvent>> part) {
        List<RowChange> changes = part.stream()
                .filter(record -> WaitingRecords.waitsAlone(record) && hasTimeLeft(record))
                .map(WaitingRecords::row)
                .toList();
        if (changes.isEmpty()) {
            return part;
        }
        Map<RowChange, WaitReason> blocked = sessions.current()
                .map(session -> session.changes().blockedRows().among(changes))
                .orElse(Map.of());
        List<PendingRecord<JdbcEvent>> others = new ArrayList<>();
        for (PendingRecord<JdbcEvent> record : part) {
            record.event()
                    .change()
                    .versionedRow()
                    .map(blocked::get)
                    .ifPresentOrElse(reason -> setAside(record, reason), () -> others.add(record));
        }
        return others;
    }

    private boolean hasTimeLeft(PendingRecord<JdbcEvent> record) {
        Instant begin = restartedByOutage(records.since(record));
        Instant idleSince = later(WaitingRecords.waitsAlone(record) ? lastWrite : lastBacklogWrite, begin);
        Duration idleTimeout = config.referenceWait();
        Instant now = clock.instant();
        return now.isBefore(idleSince.plus(idleTimeout)) && now.isBefore(begin.plus(totalTimeout()));
    }

    private boolean oldestHasUsedTenthOfEitherTimeout() {
        Instant begin = restartedByOutage(Instant.ofEpochMilli(oldestWaitMillis));
        Instant idleSince = later(lastWrite, begin);
        Instant now = clock.instant();
        return now.isAfter(idleSince.plus(tenthOfIdleTimeout)) || now.isAfter(begin.plus(tenthOfTotalTimeout()));
    }

    private boolean hasWaitedEnoughToUnblock(PendingRecord<JdbcEvent> record) {
        Instant begin = restartedByOutage(records.since(record));
        return begin.plus(tenthOfIdleTimeout).isBefore(clock.instant());
    }

    private Instant restartedByOutage(Instant waitingSince) {
        return later(waitingSince, lastOutage);
    }

    private Duration tenthOfTotalTimeout() {
        return tenthOfIdleTimeout.multipliedBy(TOTAL_TIMEOUT_FACTOR);
    }

    private Duration totalTimeout() {
        return config.referenceWait().multipliedBy(TOTAL_TIMEOUT_FACTOR);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** Sets the record aside to wait, and lists its outdated row for removal if that may free a unique value. */
    private void setAside(PendingRecord<JdbcEvent> record, WaitReason reason) {
        records.add(record);
        if (reason.uniqueValue()
                && hasWaitedEnoughToUnblock(record)
                && record.event().change().replacesEarlierChanges()) {
            outdatedRows.put(WaitingRecords.row(record).rowId(), record);
        }
        if (warning.isDue("")) {
            LOG.warn(
                    "{} waits for the change of another row, since {}: {}. Other partitions continue. It is rejected once no write"
                            + " has restarted its wait for {} ({} ms). If the table is a copy and the wait lasts, drop the constraint there.",
                    Coordinates.of(record.record()),
                    records.since(record).truncatedTo(ChronoUnit.SECONDS),
                    reason.text(),
                    BatchOptions.REFERENCE_WAIT,
                    config.referenceWait().toMillis());
        }
    }

    /**
     * Returns the time until the waiting records are retried, which is negative if the retry is overdue, or empty if no
     * record waits.
     */
    Optional<Duration> untilRetry() {
        return heldUp.isEmpty() ? Optional.empty() : Optional.of(Duration.between(clock.instant(), nextRetry));
    }

    /**
     * Returns the waiting records, divided into the transactions of a retry. The first record of each partition gets a
     * separate transaction, because it is the most likely to fail.
     */
    List<List<PendingRecord<JdbcEvent>>> beginRetry() {
        Optional<String> token = sessions.current().flatMap(WriteSession::changeToken);
        if (!token.equals(changeToken)) {
            changeToken = token;
            lastWrite = clock.instant();
        }
        List<List<PendingRecord<JdbcEvent>>> parts = new ArrayList<>();
        for (List<PendingRecord<JdbcEvent>> partition : setAsideBlocked(records.beginRetry()).stream()
                .collect(Collectors.groupingBy(PendingRecord::assignment))
                .values()) {
            parts.add(partition.subList(0, 1));
            for (int from = 1; from < partition.size(); from += config.batchSize()) {
                parts.add(partition.subList(from, Math.min(partition.size(), from + config.batchSize())));
            }
        }
        return parts;
    }

    /**
     * @param took the duration of the retry. After a retry without success, the writer pauses for longer than that, so
     *     that new records get most of its time.
     */
    void endRetry(Duration took) {
        boolean fewerWait = records.endRetry();
        if (fewerWait || tryToUnblockCopy()) {
            // nextRetry stays in the past, so the next retry follows at once.
            backoff.reset();
        } else {
            nextRetry = clock.instant().plus(backoff.next()).plus(took.multipliedBy(2));
        }
        outdatedRows.clear();
        publish();
    }

    /**
     * If the tables are a copy, removes outdated rows, or else reads ahead. Returns whether that has changed anything,
     * so that the next retry needn't wait.
     */
    private boolean tryToUnblockCopy() {
        return config.isCopy() && (removeOutdatedRows() || readAhead.advance());
    }

    private boolean removeOutdatedRows() {
        List<RowChange> changes = outdatedRows.values().stream()
                .filter(record -> record.assignment().isActive())
                .map(WaitingRecords::row)
                .toList();
        List<RowChange> removed = sessions.current()
                .filter(session -> !changes.isEmpty())
                .map(session -> session.changes().blockedRows().removeOutdated(changes))
                .orElse(List.of());
        if (!removed.isEmpty()) {
            lastWrite = clock.instant();
            LOG.warn(
                    "{} still waits for a unique value. Its outdated row was removed ({} in all), in case rows swap their values."
                            + " The copy lacks the row until the record is written.",
                    Coordinates.of(outdatedRows.get(removed.get(0).rowId()).record()),
                    removed.size());
        }
        return !removed.isEmpty();
    }
}
