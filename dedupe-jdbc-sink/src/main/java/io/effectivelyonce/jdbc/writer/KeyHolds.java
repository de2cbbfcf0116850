package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.HoldsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.holds.HeldRecordsTable;
import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.writer.HoldDecisions.Candidate;
import io.effectivelyonce.jdbc.writer.HoldDecisions.Count;
import io.effectivelyonce.jdbc.writer.HoldDecisions.WaitingLetter;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Keeps one writer's records from overtaking the dead letters of their keys. It remembers which keys may be blocked, so
 * that the records of all other keys cost no statement. Only the writer's thread uses this class, except for the
 * metrics.
 *
 * <p>Before each attempt, the writer asks {@link #needsTransaction}. If so, it runs {@link #write} in a transaction of
 * its own, and then calls {@link #committed}. That transaction raises a counter row, so that the task notices if a
 * failover loses a new row, or the repair that has released a key. Dead letters are sent only after its commit.
 */
final class KeyHolds {
    /**
     * While records are held, their rows are read again at this interval, because a repair doesn't notify the tasks.
     */
    private static final Duration BETWEEN_READS = Duration.ofSeconds(30);

    /** Each multiple of this many rows adds one interval, so that reading them takes a bounded share of the time. */
    private static final int ROWS_PER_INTERVAL = 10_000;

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    /**
     * What a transaction has done.
     *
     * @param reported the waiting records whose rows it has marked
     */
    record Result(List<PendingRecord<JdbcEvent>> part, HoldDecisions decisions, List<WaitingLetter> reported) {}

    private final WriterContext context;
    private final JdbcSinkConfig config;

    /** These keys may be blocked. A key is added before its row is committed, and removed after it was found free. */
    private final Set<HeldKey> keys = new HashSet<>();

    /** The table was read after these assignments had begun, and so after their previous owners' last commits. */
    private final Set<PartitionAssignment> readFor = new HashSet<>();

    /** The errors of the records whose write has failed, and whose rows are still to be added. */
    private final Map<PendingRecord<JdbcEvent>, RecordException> failed = new HashMap<>();

    /** The database's encoding can't store the event IDs of these records, so their rows have none. */
    private final Set<PendingRecord<JdbcEvent>> withUnstorableId = new HashSet<>();

    /** These records may be written without a further question, until a write fails. */
    private final Set<PendingRecord<JdbcEvent>> admitted = new HashSet<>();

    /** The waiting records whose rows don't show yet that they have reached the DLQ. */
    private final List<WaitingLetter> unreported = new ArrayList<>();

    /** When the table was last read, on the monotonic clock; empty before the first time. */
    private Optional<Long> lastRead = Optional.empty();

    /** The consumer's held records at the last read, together with those that this writer has added since. */
    private volatile int count;

    /** When the oldest of them was held, in milliseconds since 1970. It has a meaning only if there is one. */
    private volatile long oldest;

    /** The number of keys that the counted records block. */
    private int blockedKeys;

    KeyHolds(WriterContext context) {
        this.context = context;
        this.config = context.config();
        context.metrics().addHolds(() -> count, () -> count == 0 ? 0 : Math.max(0, now() - oldest));
    }

    private long now() {
        return context.scheduler().millis();
    }

    /** Takes over a record whose write has failed, if it is to block its key. The writer then submits it again. */
    boolean takeOver(PendingRecord<JdbcEvent> record, RecordException error) {
        boolean holds = context.holdsKeyAfter(record.record(), error);
        if (errorOf(record).isPresent()) {
            // Only the transaction for its row can fail for such a record, and that stores nothing of it but the ID.
            return withUnstorableId.add(record);
        }
        if (holds) {
            failed.put(record, error);
        }
        return holds;
    }

    /** Withdraws the permissions to write, because an earlier record of a key may not be written after all. */
    void askAgain() {
        admitted.clear();
    }

    /** Forgets the records of the batch that has ended. */
    void endBatch() {
        admitted.clear();
        failed.clear();
        withUnstorableId.clear();
    }

    /** Frees the memory of all records, because Connect keeps a failed task after it has stopped it. */
    void discardRecords() {
        endBatch();
        unreported.clear();
    }

    /** Returns how long an idle writer may wait before it asks {@link #isDue}. */
    Optional<Duration> idleWait() {
        return count > 0 || isReadDue() || !unreported.isEmpty() ? Optional.of(BETWEEN_CHECKS) : Optional.empty();
    }

    /** Returns whether a transaction is needed even without records. */
    boolean isDue() {
        unreported.removeIf(waiting -> !waiting.record().assignment().isActive() && !isInQueue(waiting));
        return isReadDue() || unreported.stream().anyMatch(KeyHolds::isInQueue);
    }

    /** The first read is due even if no record arrives, because the metrics must show the holds of a quiet topic. */
    private boolean isReadDue() {
        long interval = BETWEEN_READS.toNanos() * Math.max(1, count / ROWS_PER_INTERVAL);
        return lastRead.map(at -> count > 0 && context.scheduler().nanoTime() - at >= interval)
                .orElse(config.holdsKeys());
    }

    private static boolean isInQueue(WaitingLetter waiting) {
        return waiting.record().assignment().completed().offset()
                >= waiting.record().offset();
    }

    boolean needsTransaction(WriteSession session, List<PendingRecord<JdbcEvent>> part) {
        return session.heldRows().isPresent()
                && (mustRead(part) || isDue() || part.stream().anyMatch(this::needsDecision));
    }

    private boolean mustRead(List<PendingRecord<JdbcEvent>> part) {
        return lastRead.isEmpty() || part.stream().anyMatch(record -> !readFor.contains(record.assignment()));
    }

    private boolean needsDecision(PendingRecord<JdbcEvent> record) {
        return errorOf(record).isPresent()
                || (!keys.isEmpty()
                        && !admitted.contains(record)
                        && HeldKey.of(record.record()).filter(keys::contains).isPresent());
    }

    private Optional<RecordException> errorOf(PendingRecord<JdbcEvent> record) {
        return record.event().error().or(() -> Optional.ofNullable(failed.get(record)));
    }

    /** Reads and changes the table in the current transaction, which has checked the stored offsets. */
    Result write(HeldRows table, List<PendingRecord<JdbcEvent>> part, Optional<OffsetUpdates> offsets)
            throws DatabaseException {
        try {
            List<WaitingLetter> reported =
                    unreported.stream().filter(KeyHolds::isInQueue).toList();
            table.markReported(reported.stream().map(WaitingLetter::row).toList());
            if (mustRead(part) || isReadDue()) {
                read(table, part);
            }
            List<Candidate> candidates = candidates(part, offsets);
            HoldDecisions decisions =
                    HoldDecisions.make(table, part, candidates, context, new Count(count, blockedKeys));
            if (decisions.hasReachedLimit()) {
                // The count has left out the repairs since the last read.
                read(table, part);
                decisions = HoldDecisions.make(table, part, candidates, context, new Count(count, blockedKeys));
            }
            table.insert(decisions.added());
            // A key can be blocked without a new row, if a previous owner has committed its row late.
            candidates.forEach(candidate -> keys.add(candidate.key()));
            return new Result(part, decisions, reported);
        } catch (SQLException e) {
            DatabaseKind kind = config.connection().kind();
            if (kind.database().errorOf(e).cause() == FailureCause.DUPLICATE_KEY) {
                throw new RepeatException(RepeatReason.KEY_HELD_BY_OTHER_TASK);
            }
            DatabaseException ofId = SqlStateClassifier.ofClaim(kind, "the claim", e);
            throw ofId.kind() == DatabaseException.Kind.RECORD
                    ? ofId
                    : SqlStateClassifier.beforeAnyRecord(kind, "using the table of held records", e);
        }
    }

    private void read(HeldRows table, List<PendingRecord<JdbcEvent>> part) throws SQLException {
        List<HeldRow> rows = new ArrayList<>(table.notClosed());
        List<HeldRow> released = table.released(rows);
        rows.removeAll(new HashSet<>(released));
        lastRead = Optional.of(context.scheduler().nanoTime());
        if (config.holdsKeys()) {
            table.delete(released);
            oldest = rows.stream().mapToLong(HeldRow::heldAt).min().orElse(0);
            count = rows.size();
            blockedKeys = (int) rows.stream().map(HeldRow::key).distinct().count();
        } else if (!config.purpose().isDetached()) {
            refuseIfHeld(rows, part);
            return;
        }
        rows.forEach(row -> keys.add(row.key()));
    }

    private void refuseIfHeld(List<HeldRow> rows, List<PendingRecord<JdbcEvent>> part) {
        Set<String> topics = new HashSet<>();
        part.forEach(record -> topics.add(record.assignment().partition().topic()));
        for (HeldRow row : rows) {
            if (topics.contains(row.key().topic())) {
                throw new ConnectException(HeldRecordsTable.wouldOvertake(
                        row, config.holds().map(HoldsConfig::table).orElseThrow()));
            }
        }
    }

    /** A record is a candidate if its key may be blocked, or if a record of its key is about to be rejected. */
    private List<Candidate> candidates(List<PendingRecord<JdbcEvent>> part, Optional<OffsetUpdates> offsets) {
        Set<HeldKey> failing = new HashSet<>();
        part.stream()
                .filter(record -> errorOf(record).isPresent())
                .forEach(record -> failing.add(HeldKey.of(record.record()).orElseThrow()));
        List<Candidate> candidates = new ArrayList<>();
        for (PendingRecord<JdbcEvent> record : part) {
            Optional<RecordException> error = errorOf(record);
            // Such a tombstone leaves no claim, and is only filtered in a replay.
            boolean isIdle = error.isEmpty()
                    && record.event().isOnlyChecked()
                    && offsets.filter(stored -> stored.wasReadBefore(record)).isPresent();
            Optional<String> id = record.event()
                    .id()
                    .filter(any -> !withUnstorableId.contains(record))
                    .map(EventId::text);
            HeldKey.of(record.record())
                    .filter(key -> !isIdle && (keys.contains(key) || failing.contains(key)))
                    .ifPresent(key -> candidates.add(new Candidate(record, key, id, error)));
        }
        return candidates;
    }

    /** Takes note that the transaction with this result was committed. */
    void committed(Result result) {
        HoldDecisions decisions = result.decisions();
        readFor.removeIf(assignment -> !assignment.isActive());
        result.part().forEach(record -> readFor.add(record.assignment()));
        admitted.addAll(decisions.toWrite());
        decisions.freeKeys().forEach(keys::remove);
        unreported.removeAll(new HashSet<>(result.reported()));
        unreported.addAll(decisions.waitingLetters());
        if (count == 0) {
            oldest = now();
        }
        // A row that this writer has neither read nor seen committed counts too, until the next read has the number.
        count = Math.max(count + decisions.added().size(), decisions.heldKeys());
        blockedKeys += decisions.addedKeys();
    }
}
