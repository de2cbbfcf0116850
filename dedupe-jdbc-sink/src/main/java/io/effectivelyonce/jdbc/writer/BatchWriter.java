package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureTable;
import io.effectivelyonce.database.FailureTable.Followers;
import io.effectivelyonce.database.FailureTable.Verdict;
import io.effectivelyonce.jdbc.config.DatabaseHints;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.JdbcOffsetStore;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Writes a batch until every record has a result. What happens after a failure depends on its cause:
 *
 * <ul>
 *   <li>An invalid record: the batch is split, and each half is written in its own transaction, the earlier one first, until the
 *       record is alone. It leaves no claim, and the order is kept.
 *   <li>A record that needs the change of another row: {@link ReferenceWait} keeps it, and the others are written.
 *   <li>An unavailable database: the same batch is retried.
 *   <li>An apparent configuration error after earlier writes succeeded, or a database that refuses the batch repeatedly: the batch
 *       is split, so that the records before the cause are written, and the rest is retried.
 * </ul>
 *
 * <p>{@link FailureTable} decides what happens to a record that fails alone.
 */
final class BatchWriter {
    /** After this many consecutive failures, the batch itself may be too slow or too large for the server. */
    private static final int REFUSALS_BEFORE_SPLIT = 3;

    private static final Duration NEVER = Duration.ofHours(1);

    private final BatchQueue queue;
    private final SessionProvider sessions;
    private final TransactionWriter transactions;
    private final ResultQueue<JdbcEvent> results;
    private final ErrorTolerance tolerance;
    private final Outage outage;
    private volatile WaitCause waitCause = WaitCause.OTHER;
    private final ReferenceWait references;
    private final WriterMetrics metrics;
    private final Optional<JdbcOffsetStore<JdbcEvent>> offsets;
    private final Scheduler clock;
    private final int index;

    /** The remaining parts of the batch, each of which becomes a transaction. */
    private final Deque<List<PendingRecord<JdbcEvent>>> parts = new ArrayDeque<>();

    private Optional<WriteSession> lastSession = Optional.empty();
    private boolean hasWritten;
    private int refusals;

    /** A record that failed while the records after it could be written. */
    private PendingRecord<JdbcEvent> suspect;

    /** @param index the writer's number in its task; writer 0 stores the offsets */
    BatchWriter(
            BatchQueue queue, SessionProvider sessions, TransactionWriter transactions, WriterContext task, int index) {
        this.queue = queue;
        this.sessions = sessions;
        this.transactions = transactions;
        this.results = task.results();
        this.clock = task.scheduler();
        this.metrics = task.metrics();
        this.offsets = task.offsets();
        this.tolerance = task.tolerance();
        this.outage = new Outage("Writing to the database", task.config().retry(), clock);
        metrics.waiting().add(outage::since, () -> waitCause);
        this.references = new ReferenceWait(task, sessions);
        metrics.waiting().add(references::since, () -> WaitCause.RECORD);
        this.index = index;
    }

    void run() throws InterruptedException {
        try {
            boolean continues = true;
            while (continues) {
                List<PendingRecord<JdbcEvent>> batch = queue.take(this::nextWrite);
                continues = !queue.closed() && write(batch);
            }
        } finally {
            sessions.drop();
        }
    }

    /**
     * Writes a batch, which is empty if only offsets or waiting records are due. Returns false if the writer has to stop.
     */
    boolean write(List<PendingRecord<JdbcEvent>> batch) throws InterruptedException {
        List<PendingRecord<JdbcEvent>> admitted = references.beginBatch(batch);
        if (!(batch.isEmpty() ? !nextOffsetWrite().isZero() || writeOffsets() : writeAll(List.of(admitted)))) {
            return false;
        }
        return references.untilRetry().filter(Duration::isNegative).isEmpty() || retryWaiting();
    }

    private boolean retryWaiting() throws InterruptedException {
        long begin = clock.nanoTime();
        boolean continues = writeAll(references.beginRetry());
        references.endRetry(Duration.ofNanos(clock.nanoTime() - begin));
        return continues;
    }

    List<PendingRecord<JdbcEvent>> heldUp() {
        return references.heldUp();
    }

    /** The time until there is something to write, unless records arrive earlier. */
    Duration nextWrite() {
        Duration forOffsets = nextOffsetWrite();
        return references
                .untilRetry()
                .filter(time -> time.compareTo(forOffsets) < 0)
                .orElse(forOffsets);
    }

    private boolean writeAll(List<List<PendingRecord<JdbcEvent>>> work) throws InterruptedException {
        parts.addAll(work);
        while (!parts.isEmpty()) {
            List<PendingRecord<JdbcEvent>> part = references.admit(stillAssigned(parts.pop()));
            if (queue.closed() || (!part.isEmpty() && !tryOnce(part))) {
                return false;
            }
        }
        outage.reset();
        references.publish();
        return true;
    }

    private Duration nextOffsetWrite() {
        return index == 0 && offsets.isPresent() ? offsets.get().due() : NEVER;
    }

    /** Writes offsets that have advanced without records, or checks unchanged ones. Returns false if the writer has to stop. */
    private boolean writeOffsets() throws InterruptedException {
        if (!hasOffsetsToWrite()) {
            outage.reset();
        }
        return tryOnce(List.of());
    }

    private boolean hasOffsetsToWrite() {
        return offsets.isPresent() && offsets.get().hasUpdates();
    }

    /** Drops the records of partitions that were revoked or are about to be read again, because they will be redelivered. */
    private List<PendingRecord<JdbcEvent>> stillAssigned(List<PendingRecord<JdbcEvent>> part) {
        List<PendingRecord<JdbcEvent>> assigned = new ArrayList<>(part);
        assigned.removeIf(record -> !record.assignment().isActive()
                || (offsets.isPresent() && offsets.get().isRewinding(record.assignment())));
        return assigned;
    }

    /** Writes a part, which is empty if only offsets are due, in one transaction. Returns false if the writer has to stop. */
    private boolean tryOnce(List<PendingRecord<JdbcEvent>> part) throws InterruptedException {
        WriteSession session;
        try {
            session = sessions.session();
        } catch (DatabaseException e) {
            refusals = 0;
            return retryOrFail(
                    part, e, FailureTable.verdict(e.reason(), sessions.hasConnected(), () -> Followers.NONE));
        }
        if (lastSession.filter(session::equals).isEmpty()) {
            lastSession = Optional.of(session);
            offsets.ifPresent(JdbcOffsetStore::checkAllNext);
        }
        try {
            long begin = clock.nanoTime();
            Optional<OffsetUpdates> updates =
                    offsets.map(store -> index == 0 ? store.updatesFor(part) : store.markersFor(part, index));
            Optional<TransactionWriter.Committed> committed = transactions.write(session, part, updates);
            if (committed.isPresent()) {
                updates.ifPresent(stored -> offsets.orElseThrow().committed(stored, part));
                references.written(part);
                written(committed.get(), Duration.ofNanos(clock.nanoTime() - begin));
            } else if (!part.isEmpty()) {
                parts.push(part);
            }
            return true;
        } catch (RecordException error) {
            return splitOrReject(part, error);
        } catch (DatabaseException e) {
            return handleFailure(part, e);
        }
    }

    private void written(TransactionWriter.Committed committed, Duration duration) {
        hasWritten |= !committed.results().isEmpty();
        refusals = 0;

        outage.end();
        metrics.committed(committed.results(), duration);
        metrics.versionTies(committed.versionTies());
        results.put(committed.results());
    }

    private boolean handleFailure(List<PendingRecord<JdbcEvent>> part, DatabaseException error)
            throws InterruptedException {
        if (queue.closed()) {
            return false;
        }
        List<PendingRecord<JdbcEvent>> others = references.keepWaiting(part, error);
        if (others.size() < part.size()) {
            metrics.retried(error);
            parts.push(others);
            return true;
        }
        if (part.size() > 1 && FailureTable.mayBeOneRecord(error.reason(), hasWritten)) {
            if (!error.sparesConnection()) {
                sessions.drop();
            }
            split(part);
            return true;
        }
        PendingRecord<JdbcEvent> earlierSuspect = suspect;
        Verdict verdict = FailureTable.verdict(error.reason(), hasWritten, () -> followers(part));
        if (verdict == Verdict.INVALID_RECORD && suspect != earlierSuspect) {
            // the cause may have been removed just before the others were tried, so this record is retried once
            parts.push(part);
            return true;
        }
        if (verdict == Verdict.INVALID_RECORD && !part.isEmpty()) {
            return splitOrReject(
                    part,
                    new RecordException(error.getMessage() + "; repair the record, the table, or the rows it refers to")
                            .withReason(error.sqlState()));
        }
        boolean continues = retryOrFail(part, error, verdict);
        if (continues && ++refusals >= REFUSALS_BEFORE_SPLIT && part.size() > 1) {
            refusals = 0;
            split(parts.pop());
        }
        return continues;
    }

    /** Whether the records after the failed one could be written. */
    private Followers followers(List<PendingRecord<JdbcEvent>> part) {
        if (part.isEmpty()) {
            return Followers.NONE;
        }
        if (suspect == part.get(0)) {
            return Followers.WRITTEN;
        }
        // a new session reads the tables again, because they may have been altered
        sessions.drop();
        Stream<PendingRecord<JdbcEvent>> following =
                Stream.concat(parts.stream().flatMap(List::stream), queue.waiting().stream());
        Followers followers = FollowerTrial.of(
                part.get(0),
                following,
                record -> transactions.wouldApply(
                        sessions.session(), record, offsets.map(store -> store.checksFor(List.of(record)))));
        suspect = followers == Followers.WRITTEN ? part.get(0) : null;
        return followers;
    }

    /** Handles a failure that no record has caused. */
    private boolean retryOrFail(List<PendingRecord<JdbcEvent>> part, DatabaseException error, Verdict verdict)
            throws InterruptedException {
        if (queue.closed()) {
            return false;
        }
        if (!error.sparesConnection()) {
            sessions.drop();
        }
        if (verdict == Verdict.CONFIGURATION_ERROR) {
            results.fail(new ConnectException(error.getMessage() + ". Nothing has been written; "
                    + DatabaseHints.BY_SQLSTATE.of(error) + ". Then restart the task"));
            return false;
        }
        if (!part.isEmpty()) {
            parts.push(part);
        } else if (!hasOffsetsToWrite()) {
            // the offsets only had to be checked, and the next check does that
            return true;
        }
        pauseBeforeRetry(part, error);
        references.restart();
        return true;
    }

    private void pauseBeforeRetry(List<PendingRecord<JdbcEvent>> part, DatabaseException error)
            throws InterruptedException {
        metrics.retried(error);
        String first = part.isEmpty()
                ? "offsets of records that need no other write"
                : Coordinates.of(part.get(0).record());
        waitCause = error.waitCause();
        queue.pause(outage.failed(
                error.sqlState(),
                error.getMessage() + ". First to be written: " + first + ". What to do: "
                        + DatabaseHints.BY_SQLSTATE.of(error)));
    }

    private boolean splitOrReject(List<PendingRecord<JdbcEvent>> part, RecordException error) {
        if (part.size() > 1) {
            split(part);
            return true;
        }
        PendingRecord<JdbcEvent> record = part.get(0);
        RecordException named = record.event().named(error);
        results.put(List.of(new WriteResult.Rejected<>(record, named)));
        return !tolerance.stopsAt(named);
    }

    private void split(List<PendingRecord<JdbcEvent>> part) {
        int half = part.size() / 2;
        parts.push(part.subList(half, part.size()));
        parts.push(part.subList(0, half));
    }
}
