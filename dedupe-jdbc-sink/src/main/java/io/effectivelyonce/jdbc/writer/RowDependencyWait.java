package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.PrintedSql;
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
 * Kafka doesn't preserve order across keys, so the record that changes the other row may still arrive.
 *
 * <p>A record <em>waits alone</em> if it has a version and replaces or deletes its whole row: later records may
 * overtake it. Any other waiting record blocks its partition. A record that waits alone may still omit a value, such as
 * a large one that is unchanged. If it omits none, it is <em>self-contained</em>: it needs no earlier change of its
 * row.
 *
 * <p>A wait has two timeouts. The configured <em>idle timeout</em> starts again when something is written, and the
 * <em>total timeout</em>, which is 60 times as long, doesn't. An outage restarts both.
 *
 * <p>When waiting records fill half of its limits, the task pauses their partitions. {@link #needsLaterRecords} only
 * asks the task for higher limits.
 *
 * <p>The tables are a <em>CDC replica</em> ({@code isCopy()}) if the configuration declares that they replicate another
 * database, so that only a record's version decides whether it is written. Only a CDC replica can be unblocked, in two
 * ways. The record's <em>outdated row</em>, the stored row that it would replace, is removed, which frees its unique
 * values. Or a paused partition is <em>read ahead</em>: its waiting records are dropped from memory to make room for
 * later ones, and are read again afterwards. Only the first stays pending, so that no offset beyond it is committed.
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
    private static final Duration MAX_PAUSE = Duration.ofMillis(500);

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

    private final WaitingRecords records;
    /** Most waits end within this time, when the other row's partition catches up. */
    private final Duration tenthOfIdleTimeout;

    private final ReadAhead readAhead;

    /** The rows that the end of this retry may remove, each with its last record that waits for a unique value. */
    private final Map<List<Object>, PendingRecord<JdbcEvent>> outdatedRows = new HashMap<>();

    private final RepeatedWarning warning;

    // Only publish sets these three fields, so they show the state after the last batch or retry. They are volatile
    // because other threads read them as well as the writer's thread.
    private volatile List<PendingRecord<JdbcEvent>> heldUp = List.of();
    private volatile long oldestWaitStartMillis;
    private volatile boolean needsLaterRecords;

    /** When the waiting records are tried again. A time in the past means at once. */
    private Instant nextRetry = Instant.EPOCH;

    private Instant lastOutage = Instant.EPOCH;
    /** The last restart of the idle timeout for the records that wait alone. */
    private Instant idleRestartIfAlone = Instant.EPOCH;
    /** The last restart of the idle timeout for the records that block their partition. */
    private Instant idleRestartIfBlocking = Instant.EPOCH;
    /** The session's change token at the last retry. Another token shows that some task has written since. */
    private Optional<String> changeToken = Optional.empty();

    RowDependencyWait(WriterContext task, SessionProvider sessions) {
        this.config = task.config();
        this.clock = task.scheduler();
        this.sessions = sessions;
        this.backoff =
                new Backoff(config.retry().first(), MAX_PAUSE, task.scheduler().random());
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
        return oldestWaitStartMillis;
    }

    /**
     * Begins a batch, and returns the records to write now: of a partition that is being read ahead, only the
     * self-contained ones. The batch is remembered until {@link #publish}, so that a change which omits a column can
     * take the value from a waiting change of its row.
     */
    List<PendingRecord<JdbcEvent>> beginBatch(List<PendingRecord<JdbcEvent>> batch) {
        records.beginBatch(batch);
        return readAhead.admit(batch);
    }

    /** Sets aside the records whose partition a waiting record blocks, and returns the remaining records. */
    List<PendingRecord<JdbcEvent>> admit(List<PendingRecord<JdbcEvent>> part) {
        return records.admit(part);
    }

    /**
     * Forgets the batch, and makes the current waiting records visible to other threads. The writer calls this method
     * after each batch and each retry.
     */
    void publish() {
        records.endBatch();
        heldUp = Stream.concat(records.all().stream(), readAhead.held()).toList();
        oldestWaitStartMillis = Stream.concat(records.oldest().stream(), readAhead.waitingSince())
                .mapToLong(Instant::toEpochMilli)
                .min()
                .orElse(NO_WAIT);
        // Once set, this stays set while any record waits alone, even if a write restarts the idle timeout.
        needsLaterRecords = heldUp.stream().anyMatch(WaitingRecords::waitsAlone)
                && (needsLaterRecords || hasWaitedEnoughToNeedLaterRecords());
    }

    /**
     * Returns whether a wait has lasted so long that the awaited change may follow in the same partition. The task then
     * lets waiting records use half of its own limits, instead of half of its share of memory, before it pauses their
     * partition. Any thread may call this method.
     */
    boolean needsLaterRecords() {
        return needsLaterRecords;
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

    /** Sets the record aside to wait, and lists its outdated row for removal if that may free a unique value. */
    private void setAside(PendingRecord<JdbcEvent> record, WaitReason reason) {
        records.add(record);
        if (reason.uniqueValue() && hasWaitedEnoughToRemoveOutdatedRow(record) && isSelfContained(record)) {
            outdatedRows.put(WaitingRecords.row(record).rowId(), record);
        }
        if (warning.isDue("")) {
            LOG.warn(
                    "{} waits for the change of another row, since {}: {}. Other partitions continue. It is rejected"
                            + " once no write has restarted its wait for {} ({} ms). If the table is a CDC replica"
                            + " and the wait persists, drop the constraint there.",
                    Coordinates.of(record.record()),
                    records.since(record).truncatedTo(ChronoUnit.SECONDS),
                    PrintedSql.of(reason.text()),
                    BatchOptions.REFERENCE_WAIT,
                    config.referenceWait().toMillis());
        }
    }

    /** A self-contained record waits alone, and every record that waits alone has a {@link WaitingRecords#row}. */
    private static boolean isSelfContained(PendingRecord<JdbcEvent> record) {
        return record.event().change().replacesEarlierChanges();
    }

    /**
     * Restarts the idle timeouts, because these records were committed. For a record that blocks its partition only the
     * backlog counts, so that steady traffic doesn't prolong the block.
     */
    void written(List<PendingRecord<JdbcEvent>> part) {
        if (oldestWaitStartMillis != NO_WAIT && !part.isEmpty()) {
            restartIdleTimeoutOfRecordsWaitingAlone();
            if (part.stream().anyMatch(this::isFromBacklog)) {
                idleRestartIfBlocking = idleRestartIfAlone;
            }
        }
    }

    /** Any write counts for these records: this writer's, another task's, or the removal of a row. */
    private void restartIdleTimeoutOfRecordsWaitingAlone() {
        idleRestartIfAlone = clock.instant();
    }

    /** The backlog is the records that were produced before the oldest wait began, and have not waited themselves. */
    private boolean isFromBacklog(PendingRecord<JdbcEvent> record) {
        return !records.isRetried(record)
                && Objects.requireNonNullElse(record.record().timestamp(), 0L) <= oldestWaitStartMillis;
    }

    /**
     * Restarts the timeouts of all waiting records during an outage of the database, because the other rows can't be
     * written then either.
     */
    void restart() {
        lastOutage = clock.instant();
    }

    /** With an idle timeout of 60 seconds, a wait ends after 60 idle seconds, or after 60 minutes in all. */
    private boolean hasTimeLeft(PendingRecord<JdbcEvent> record) {
        Instant begin = later(records.since(record), lastOutage);
        Instant idleSince =
                later(WaitingRecords.waitsAlone(record) ? idleRestartIfAlone : idleRestartIfBlocking, begin);
        Duration idleTimeout = config.referenceWait();
        Instant now = clock.instant();
        return now.isBefore(idleSince.plus(idleTimeout)) && now.isBefore(begin.plus(totalTimeout()));
    }

    /** With an idle timeout of 60 seconds, that is after 6 idle seconds, or 6 minutes in all, of the oldest wait. */
    private boolean hasWaitedEnoughToNeedLaterRecords() {
        Instant begin = later(Instant.ofEpochMilli(oldestWaitStartMillis), lastOutage);
        Instant idleSince = later(idleRestartIfAlone, begin);
        Instant now = clock.instant();
        return now.isAfter(idleSince.plus(tenthOfIdleTimeout)) || now.isAfter(begin.plus(tenthOfTotalTimeout()));
    }

    /** With an idle timeout of 60 seconds, the row may be removed after 6 seconds in all, whatever was written. */
    private boolean hasWaitedEnoughToRemoveOutdatedRow(PendingRecord<JdbcEvent> record) {
        Instant begin = later(records.since(record), lastOutage);
        return begin.plus(tenthOfIdleTimeout).isBefore(clock.instant());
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
     *
     * <p>Until {@link #endRetry}, these records count as <em>retried</em> instead of waiting, and block no partition.
     * One that is set aside again waits again, and keeps the start of its wait.
     */
    List<List<PendingRecord<JdbcEvent>>> beginRetry() {
        Optional<String> token = sessions.current().flatMap(WriteSession::changeToken);
        if (!token.equals(changeToken)) {
            changeToken = token;
            restartIdleTimeoutOfRecordsWaitingAlone();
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
     * Forgets which records were retried, so that only those which were set aside again remain, and plans the next
     * retry.
     *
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

    /** Returns whether anything has changed, so that the next retry needn't wait. */
    private boolean tryToUnblockCopy() {
        return config.isCopy() && (removeOutdatedRows() || makeRoomByReadingAhead());
    }

    /**
     * Drops the waiting records of a paused partition, if all of them wait alone and the first has waited long enough,
     * or if the partition is already being read ahead. Also rewinds the partitions whose reading ahead is over. Returns
     * whether records were dropped.
     */
    private boolean makeRoomByReadingAhead() {
        return readAhead.advance();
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
            restartIdleTimeoutOfRecordsWaitingAlone();
            LOG.warn(
                    "{} still waits for a unique value. Its stale row was removed ({} in all), in case rows swap"
                            + " their values. The replica lacks the row until the record is written.",
                    Coordinates.of(outdatedRows.get(removed.get(0).rowId()).record()),
                    removed.size());
        }
        return !removed.isEmpty();
    }
}
