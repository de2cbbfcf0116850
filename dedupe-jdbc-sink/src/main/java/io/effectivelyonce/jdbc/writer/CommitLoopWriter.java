package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.jdbc.change.PlannedChange;
import io.effectivelyonce.jdbc.dialect.CommitLoop;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.writer.TransactionResult.Committed;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordFailed;
import io.effectivelyonce.jdbc.writer.TransactionResult.Repeat;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Writes records that may not share a transaction through the server's {@link CommitLoop}. That loop runs in the
 * database, commits events one by one, and waits for the disk only once. A <em>message</em> is one call of the loop,
 * with many events. The loop may stop early, such as after a tenth of a second. So each message confirms as many of the
 * leading records as the loop has reached, and the remaining records go into the next message.
 *
 * <p>A failure of the loop never rejects a record. Instead, a <em>recovery</em> finds out how far the loop got. For
 * example, a message with the records A, B and C fails at B:
 *
 * <ol>
 *   <li>{@link #beginRecovery} remembers A, B and C, and the caller repeats the attempt.
 *   <li>The next message has no events. It finds that A was committed, makes that commit durable and confirms A.
 *   <li>{@link #endRecoveryAndWriteAloneNext} has the caller write B with the {@link TransactionWriter}, which shows
 *       whether B is invalid.
 * </ol>
 *
 * <p>A recovery ends in one of three ways:
 *
 * <ul>
 *   <li>All its records are confirmed.
 *   <li>A record has to be written alone, because it wasn't committed, like B, or because the recovery has failed too.
 *   <li>The caller continues with other records, such as after a rebalance.
 * </ul>
 *
 * <p>The claims show which events a failed message has committed. A sink without claims learns that from its
 * {@link LoopCounters}, which each event's transaction raises. A record is <em>fresh</em> if its event has yet to be
 * committed.
 */
final class CommitLoopWriter {
    private static final int MAX_RECORDS = 2_000;
    private static final int MIN_RECORDS = 16;

    private final TransactionWriter transactions;
    /** It is present exactly if the sink has no claims. */
    private final Optional<LoopCounters> loopCounters;

    /**
     * The records that are being recovered, each with the result that applies if the failed message has committed it,
     * or with null if no event was built for it.
     */
    private final IdentityHashMap<PendingRecord<JdbcEvent>, WriteResult<JdbcEvent>> resultsOfFailedMessage =
            new IdentityHashMap<>();

    /** The record that the loop couldn't write, and that is next written in an ordinary transaction; null if none. */
    private PendingRecord<JdbcEvent> recordToWriteAlone;

    /**
     * A message has a few more records than the loop reached in the previous message, so that few records have to be
     * sent twice.
     */
    private int messageSize = MAX_RECORDS;

    /** @param writer the writer's number in its task */
    CommitLoopWriter(TransactionWriter transactions, WriterContext task, int writer) {
        this.transactions = transactions;
        this.loopCounters = task.config().claims().isPresent()
                ? Optional.empty()
                : Optional.of(new LoopCounters(writer, task.scheduler().random()));
    }

    private boolean hasClaims() {
        return loopCounters.isEmpty();
    }

    private boolean isRecovering() {
        return !resultsOfFailedMessage.isEmpty();
    }

    /** Only a failure of the loop itself begins a recovery. An error before the loop has committed no event. */
    private void beginRecovery(List<PendingRecord<JdbcEvent>> records, Message failed) {
        records.forEach(
                record -> resultsOfFailedMessage.put(record, failed.results().get(record)));
    }

    private void removeFromRecovery(List<PendingRecord<JdbcEvent>> confirmed) {
        confirmed.forEach(resultsOfFailedMessage::remove);
    }

    private void endRecovery() {
        resultsOfFailedMessage.clear();
    }

    private void endRecoveryAndWriteAloneNext(PendingRecord<JdbcEvent> record) {
        endRecovery();
        recordToWriteAlone = record;
    }

    /** Frees the memory of the remembered records, because Connect keeps a failed task after it has stopped it. */
    void discardRecords() {
        endRecovery();
        recordToWriteAlone = null;
    }

    /** Returns whether the record has to be written alone in an ordinary transaction. */
    boolean needsOrdinaryTransaction(PendingRecord<JdbcEvent> record) {
        return record == recordToWriteAlone;
    }

    /** Returns the loop's state for an attempt with these records. A recovery of other records ends. */
    AttemptPolicy.Loop continueWith(List<PendingRecord<JdbcEvent>> records) {
        boolean mayUseLoop = !records.isEmpty() && !needsOrdinaryTransaction(records.get(0));
        if (mayUseLoop && !resultsOfFailedMessage.containsKey(records.get(0))) {
            endRecovery();
        }
        boolean followsFailedMessage = mayUseLoop && isRecovering();
        // Without claims, even a single record is sent to the loop, because that stops a loop that the partition's
        // previous owner may have left running.
        boolean takesSingleRecords = !hasClaims();
        return new AttemptPolicy.Loop(messageSize, followsFailedMessage, takesSingleRecords);
    }

    /**
     * Sends one message. If it succeeds, the result covers only the records that the loop has reached. After a
     * {@link Repeat} the caller makes another attempt, and after an outage it pauses first. If one of several records
     * is invalid, the caller splits them until that record is alone. A single record then leaves the loop, because the
     * caller would reject it, and only an ordinary transaction may decide that.
     *
     * @param offsets the offsets that are planned for all the records. They are used in this order: {@code claim} reads
     *     the stored offsets into them, {@code checkResults} compares both, {@code bounds} tells the loop what to
     *     store, and {@code stopBefore} lowers them to what it has stored.
     */
    TransactionResult write(
            WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets, Attempt attempt) {
        transactions.startTiming(records);
        boolean succeeded = false;
        try {
            Message message = prepare(session, records, offsets, attempt);
            TransactionResult result = send(session, records, offsets, message, attempt);
            succeeded = result instanceof Committed;
            return result;
        } catch (DatabaseException e) {
            // This error comes from prepare, because send turns a database error of the loop into a result.
            return isConflictOrOutage(e) || records.size() > 1
                    ? FailurePolicy.withRecords(e)
                    : endRecoveryAndRepeatWithoutLoop(records.get(0));
        } catch (RecordException e) {
            return records.size() > 1 ? new RecordFailed(e) : endRecoveryAndRepeatWithoutLoop(records.get(0));
        } finally {
            endTransaction(session, succeeded);
        }
    }

    /**
     * Rolls back unless the message has succeeded. If the rollback fails, the loop is cancelled. Otherwise the next
     * message would wait for an event that hangs. Unlike a COMMIT, the loop may be cancelled, because the next message
     * makes its commits durable.
     */
    private void endTransaction(WriteSession session, boolean succeeded) {
        transactions.end(session, /* committing= */ false, succeeded);
    }

    private static boolean isConflictOrOutage(DatabaseException error) {
        return error.kind() == Kind.CONFLICT || error.kind() == Kind.ENVIRONMENT;
    }

    private Repeat endRecoveryAndRepeatWithoutLoop(PendingRecord<JdbcEvent> record) {
        endRecoveryAndWriteAloneNext(record);
        return new Repeat(RepeatReason.WITHOUT_LOOP, "");
    }

    /**
     * @param fresh the records that still have to be committed, in order
     * @param events the writes of the leading fresh records
     * @param results the results of all records. The result of a fresh record applies only once its event is committed.
     *     For a fresh record, DUPLICATE means a <em>tie</em>: its row already has its version. For any other record,
     *     DUPLICATE means that its claim or the loop counters show an earlier commit.
     */
    private record Message(
            List<PendingRecord<JdbcEvent>> fresh,
            List<CommitLoop.Event> events,
            IdentityHashMap<PendingRecord<JdbcEvent>, WriteResult<JdbcEvent>> results) {}

    /** Finds the fresh records, and builds either a message with their events or, in a recovery, one without events. */
    private Message prepare(
            WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets, Attempt attempt)
            throws DatabaseException {
        CommitLoop loop = session.loop().orElseThrow();
        Message message = beginTransactionAndLookUpClaims(session, records, offsets, attempt);
        if (!isRecovering()) {
            addEvents(session, message);
            // This must precede checkResults, which would count on an offset that the loop may never raise.
            offsets.mayStopEarly();
            transactions.checkResults(session, message.results().values(), offsets, /* arePlanned= */ true);
        } else {
            // checkResults makes sure that the offsets table would reveal lost commits. It is left out here, because
            // the failed message has passed it, and may since have raised the offsets beyond these records.
            stopLoopAndMarkCountedAsDuplicates(loop, message);
            restoreResultsOfFailedMessage(message);
        }
        return message;
    }

    /**
     * Returns a message without events, in which a record whose claim exists has the result DUPLICATE. For an attempt
     * in the loop, {@code claim} only reads the claims and verifies the stored offsets; the loop stores the new ones.
     * The transaction stays open, and {@link #runLoop} commits it before the first event.
     */
    private Message beginTransactionAndLookUpClaims(
            WriteSession session, List<PendingRecord<JdbcEvent>> records, OffsetUpdates offsets, Attempt attempt)
            throws DatabaseException {
        TransactionWriter.Claimed claimed = transactions.claim(session, records, Optional.of(offsets), attempt);
        Message message = new Message(new ArrayList<>(claimed.fresh()), new ArrayList<>(), new IdentityHashMap<>());
        claimed.skipped().forEach(result -> message.results().put(result.entry(), result));
        return message;
    }

    private void addEvents(WriteSession session, Message message) throws DatabaseException {
        if (!session.changes().isCurrent()) {
            // The next session plans the statements again.
            session.close();
            throw new RepeatException(RepeatReason.STATEMENT_PLANS_OUTDATED);
        }
        List<PlannedChange> plans =
                session.changes().planEach(TransactionWriter.preparedChanges(session, message.fresh()));
        List<PendingRecord<JdbcEvent>> planned = message.fresh().subList(0, plans.size());
        if (loopCounters.isPresent()) {
            // This stores the counters' first value, and assigns each record the value that its commit will store.
            loopCounters.get().start(session.loop().orElseThrow(), planned);
        }
        for (int i = 0; i < planned.size(); i++) {
            PendingRecord<JdbcEvent> record = planned.get(i);
            JdbcEvent event = record.event();
            PlannedChange plan = plans.get(i);
            message.events()
                    .add(new CommitLoop.Event(
                            event.id(), event.day(), loopCounters.map(counters -> counters.of(record)), plan));
            message.results().put(record, new WriteResult.Done<>(record, plan.outcome()));
        }
    }

    /**
     * Does for a sink without claims what the lookup of claims has done for other sinks: a record that the loop
     * counters show to be committed becomes a DUPLICATE, and is no longer fresh. The failed loop may still be running,
     * so it is stopped as its counters are read.
     */
    private void stopLoopAndMarkCountedAsDuplicates(CommitLoop loop, Message message) throws DatabaseException {
        if (loopCounters.isPresent()) {
            List<PendingRecord<JdbcEvent>> committed = loopCounters.get().stop(loop, message.fresh());
            for (PendingRecord<JdbcEvent> record : committed) {
                message.results().put(record, new WriteResult.Done<>(record, Outcome.DUPLICATE));
            }
            message.fresh().removeIf(message.results()::containsKey);
        }
    }

    /**
     * A record that the failed message has committed now looks like a DUPLICATE. It gets back the result that it had in
     * that message, such as APPLIED. No tie is affected, because in a recovery the fresh records have no results.
     */
    private void restoreResultsOfFailedMessage(Message message) {
        message.results()
                .replaceAll((record, result) -> hasOutcome(result, Outcome.DUPLICATE)
                                && resultsOfFailedMessage.get(record) instanceof WriteResult.Done
                        ? resultsOfFailedMessage.get(record)
                        : result);
    }

    private static boolean hasOutcome(WriteResult<JdbcEvent> result, Outcome outcome) {
        return result instanceof WriteResult.Done<JdbcEvent> done && done.outcome() == outcome;
    }

    private TransactionResult send(
            WriteSession session,
            List<PendingRecord<JdbcEvent>> records,
            OffsetUpdates offsets,
            Message message,
            Attempt attempt) {
        boolean wasRecovering = isRecovering();
        int[] needed = commitsNeeded(records, message.fresh());
        int commits;
        try {
            commits = runLoop(session, records, offsets, message, needed, attempt);
        } catch (DatabaseException e) {
            return afterLoopFailure(records, message, e, wasRecovering);
        }
        return confirmReachedRecords(records, offsets, message, needed, commits, wasRecovering);
    }

    /**
     * A failed message begins a recovery. If the recovery's message fails too, the recovery continues only after a
     * conflict or an outage.
     */
    private TransactionResult afterLoopFailure(
            List<PendingRecord<JdbcEvent>> records, Message message, DatabaseException error, boolean wasRecovering) {
        if (!wasRecovering) {
            beginRecovery(records, message);
        }
        if (isConflictOrOutage(error)) {
            return FailurePolicy.withRecords(error);
        }
        return wasRecovering
                ? endRecoveryAndRepeatWithoutLoop(records.get(0))
                : new Repeat(RepeatReason.LOOP_FAILED, error.getMessage());
    }

    private Committed confirmReachedRecords(
            List<PendingRecord<JdbcEvent>> records,
            OffsetUpdates offsets,
            Message message,
            int[] needed,
            int commits,
            boolean wasRecovering) {
        int confirmed =
                (int) Arrays.stream(needed).filter(each -> each <= commits).count();
        removeFromRecovery(records.subList(0, confirmed));
        boolean loopIsStuck = confirmed < records.size() && (wasRecovering || commits == 0);
        if (loopIsStuck) {
            endRecoveryAndWriteAloneNext(records.get(confirmed));
        }
        messageSize = nextMessageSize(confirmed, records.size());
        // This comes before afterCommit and the caller, which treat these offsets as stored.
        offsets.stopBefore(records.subList(confirmed, records.size()));
        List<WriteResult<JdbcEvent>> results = records.subList(0, confirmed).stream()
                .map(message.results()::get)
                .toList();
        transactions.afterCommit(results, Optional.of(offsets));
        return new Committed(results, countTies(message, commits));
    }

    /**
     * Commits the open transaction, runs the loop, and returns how many events the loop has committed. Nothing is sent
     * if a partition was revoked, and a rebalance waits for the commits. The bounds keep the stored offsets from
     * passing a record that the loop doesn't reach. So a recovery's message, which has no events, stores offsets only
     * up to the first fresh record of each partition. A loop that takes a turn waits for the other writers that take
     * turns.
     */
    private int runLoop(
            WriteSession session,
            List<PendingRecord<JdbcEvent>> records,
            OffsetUpdates offsets,
            Message message,
            int[] needed,
            Attempt attempt)
            throws DatabaseException {
        boolean flushesEach = message.fresh().stream()
                .flatMap(record -> session.changes().restriction(record.event().change()).stream())
                .anyMatch(restriction -> restriction.need() == BatchRestriction.Need.SEPARATE_FLUSH);
        return transactions.fenced(
                session,
                records,
                () -> session.loop()
                        .orElseThrow()
                        .commitEach(
                                message.events(), offsets.bounds(records, needed), attempt.takesTurn(), flushesEach));
    }

    /** Without claims, a tie can't be distinguished from a redelivery, so none is counted. */
    private int countTies(Message message, int commits) {
        return (int) message.fresh().subList(0, hasClaims() ? commits : 0).stream()
                .filter(record -> hasOutcome(message.results().get(record), Outcome.DUPLICATE))
                .count();
    }

    /**
     * After an early stop, the next message gets a quarter more records than were confirmed. Otherwise it may double.
     */
    private int nextMessageSize(int confirmed, int sent) {
        return Math.min(
                MAX_RECORDS,
                confirmed < sent ? confirmed + confirmed / 4 + MIN_RECORDS : Math.max(messageSize, 2 * confirmed));
    }

    /**
     * Returns, for each record, how many events the loop must commit before that record and all earlier records have
     * their results. For a duplicate, a fresh record, a duplicate and a fresh record, that is 0, 1, 1, 2.
     */
    private static int[] commitsNeeded(List<PendingRecord<JdbcEvent>> records, List<PendingRecord<JdbcEvent>> fresh) {
        int[] needed = new int[records.size()];
        int commits = 0;
        for (int i = 0; i < needed.length; i++) {
            if (commits < fresh.size() && fresh.get(commits) == records.get(i)) {
                commits++;
            }
            needed[i] = commits;
        }
        return needed;
    }
}
