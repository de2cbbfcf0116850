package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.claims.ClaimResult;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates.Decision;
import io.effectivelyonce.jdbc.repeat.RepeatException;
import io.effectivelyonce.jdbc.repeat.RepeatReason;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.jdbc.writer.TransactionResult.Committed;
import io.effectivelyonce.jdbc.writer.TransactionResult.Contended;
import io.effectivelyonce.jdbc.writer.TransactionResult.Failure;
import io.effectivelyonce.jdbc.writer.TransactionResult.RecordFailed;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.event.EventId;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes records in one transaction, so that either everything is written or nothing. {@link #write} takes these steps:
 *
 * <ol>
 *   <li>{@link #claim} begins the transaction, stores and verifies the offsets, and finds the new events.
 *   <li>{@link #apply} writes the changes of the new events.
 *   <li>{@link #checkResults} makes sure that the commit can't lose an event unnoticed.
 *   <li>{@link #commit} commits, unless a partition was revoked.
 *   <li>{@link #afterCommit} reports what a repeated transaction must not report twice.
 * </ol>
 *
 * <p>{@link CommitLoopWriter} takes the same steps, but leaves the second and the fourth to a loop on the server. The
 * caller gets failures as a {@link TransactionResult}, and not as exceptions.
 */
final class TransactionWriter {
    private final NewEventFilter newEvents;
    private final OffsetSteps offsetSteps;
    private final EmptiedClaimsCheck emptiedClaims;
    private final JdbcSinkConfig config;
    private final CommitFence fence;
    private final SlowTransactionMonitor monitor;
    private final SingleRecordFailureCheck singleRecordFailures;
    private final RecurringKeys recurringKeys;

    TransactionWriter(
            NewEventFilter newEvents,
            OffsetSteps offsetSteps,
            EmptiedClaimsCheck emptiedClaims,
            JdbcSinkConfig config,
            CommitFence fence,
            SlowTransactionMonitor monitor) {
        this.newEvents = newEvents;
        this.offsetSteps = offsetSteps;
        this.emptiedClaims = emptiedClaims;
        this.singleRecordFailures =
                new SingleRecordFailureCheck(config.connection().kind());
        this.recurringKeys = new RecurringKeys(config);
        this.config = config;
        this.fence = fence;
        this.monitor = monitor;
    }

    /**
     * Writes the records. The list is empty if only offsets have advanced.
     *
     * @param offsets the offsets to store; empty if there is no offsets table
     * @param fallback what to write in place of the change of a single record
     */
    TransactionResult write(
            WriteSession session,
            List<PendingRecord<JdbcEvent>> records,
            Optional<OffsetUpdates> offsets,
            Attempt attempt,
            Optional<Fallback> fallback) {
        startTiming(records);
        boolean committing = false;
        boolean committed = false;
        try {
            Claimed claimed = claim(session, records, offsets, attempt);
            Committed applied = apply(session, claimed, attempt, fallback);
            if (offsets.isPresent()) {
                checkResults(session, applied.results(), offsets.get(), /* arePlanned= */ false);
            }
            committing = true;
            commit(session, records, applied);
            committed = true;
            afterCommit(applied.results(), offsets);
            return applied;
        } catch (DatabaseException e) {
            if (records.size() > 1 && session.transactionStarter().backsOffAfter(e)) {
                return new Contended(e, attempt);
            }
            DatabaseException cause = actualCause(session, changes(records, fallback), e);
            return records.isEmpty() ? FailurePolicy.withoutRecords(cause) : classify(cause);
        } catch (RecordException e) {
            return records.size() == 1
                    ? unlessAltered(session, changes(records, fallback).get(0), e)
                    : new RecordFailed(e);
        } finally {
            end(session, committing, committed);
        }
    }

    /** Lets the holds read and change their table, in a transaction that applies no event. */
    KeyHolds.Result writeHolds(
            WriteSession session,
            List<PendingRecord<JdbcEvent>> records,
            Optional<OffsetUpdates> offsets,
            KeyHolds holds)
            throws DatabaseException {
        startTiming(records);
        boolean committing = false;
        boolean committed = false;
        try {
            if (offsets.isPresent()) {
                offsetSteps.beforeTransaction(session, records, offsets.get());
            }
            session.transactionStarter().begin(offsets, Attempt.ALONE);
            if (offsets.isPresent()) {
                verifyOffsets(session, offsets.get());
            }
            KeyHolds.Result result = holds.write(session.heldRows().orElseThrow(), records, offsets);
            committing = true;
            fenced(session, records, () -> {
                session.commit();
                return 0;
            });
            committed = true;
            return result;
        } finally {
            end(session, committing, committed);
        }
    }

    /**
     * Returns those IDs of invalid records that have a claim. The transaction makes the same checks of the offsets as
     * one that writes, and is rolled back.
     */
    Set<EventId> findClaimed(
            WriteSession session, List<PendingRecord<JdbcEvent>> invalid, Optional<OffsetUpdates> offsets)
            throws DatabaseException {
        Map<EventId, Optional<LocalDate>> ids = new HashMap<>();
        // Only daily partitions need the day, and in them an event without a timestamp can't be found.
        invalid.forEach(record -> ids.put(
                record.event().id().orElseThrow(), record.event().day().or(() -> Optional.of(LocalDate.EPOCH))));
        startTiming(invalid);
        try {
            claim(session, invalid, offsets, Attempt.ALONE);
            return session.transactionStarter().findClaimed(ids);
        } catch (SQLException e) {
            DatabaseException error =
                    SqlStateClassifier.ofClaim(config.connection().kind(), "looking up the event ID", e);
            if (error.kind() == Kind.RECORD && invalid.size() == 1) {
                return Set.of(); // The database can't represent this ID, so it has no claim.
            }
            throw error;
        } finally {
            end(session, /* committing= */ false, /* committed= */ false);
        }
    }

    private Failure classify(DatabaseException error) {
        return config.replacesRows() ? FailurePolicy.withReplacedRows(error) : FailurePolicy.withRecords(error);
    }

    /**
     * @param fresh the records whose events are to be applied
     * @param skipped the results of the other records, which are duplicates or outside the deduplication window
     */
    record Claimed(List<PendingRecord<JdbcEvent>> fresh, List<WriteResult<JdbcEvent>> skipped) {}

    /** Begins the transaction and finds the new events. The offsets and the claims are sent in one message. */
    Claimed claim(
            WriteSession session,
            List<PendingRecord<JdbcEvent>> records,
            Optional<OffsetUpdates> offsets,
            Attempt attempt)
            throws DatabaseException {
        if (offsets.isPresent()) {
            offsetSteps.beforeTransaction(session, records, offsets.get());
        }
        offsetSteps.readStartsIfDetached(session);
        List<PendingRecord<JdbcEvent>> events = records.stream()
                .filter(record -> !record.event().isOnlyChecked()
                        && record.event().error().isEmpty())
                .toList();
        if (events.size() >= OptimisticWrites.BACKLOG
                && session.changes().readNewTables(changes(events, Optional.empty()))) {
            // The attempt was chosen before it was known whether these tables allow a shared transaction.
            throw new RepeatException(RepeatReason.NEW_TABLES_READ);
        }
        Map<EventId, Long> beforeClaims = offsetSteps.beforeClaims(events);
        boolean expectsClaims = !events.isEmpty() && emptiedClaims.expectsRows();
        ClaimResult claims = newEvents.beginTransaction(
                session.transactionStarter(), events, offsets, beforeClaims.keySet(), attempt);
        if (offsets.isPresent()) {
            verifyOffsets(session, offsets.get());
            emptiedClaims.check(session, expectsClaims);
            boolean readStarts = offsetSteps.refreshStarts(session, records, offsets.get());
            // The claims were made before this transaction had read where the claims of a partition begin.
            if (readStarts && !offsetSteps.beforeClaims(events).equals(beforeClaims)) {
                throw new RepeatException(RepeatReason.BEFORE_CLAIMS);
            }
            offsetSteps.checkForAnotherTopic(records, offsets.get());
        }
        List<WriteResult<JdbcEvent>> skipped = new ArrayList<>(IdleTombstones.check(session, records, offsets));
        List<PendingRecord<JdbcEvent>> fresh = newEvents.filter(events, claims, beforeClaims, skipped);
        return new Claimed(fresh, skipped);
    }

    /** Requests a repeat if the stored offsets show that a partition has to be read again. */
    private void verifyOffsets(WriteSession session, OffsetUpdates offsets) throws DatabaseException {
        offsets.requireEstablishedRows();
        Decision decision = offsets.verify();
        if (decision == Decision.LOWER_ROWS) {
            offsetSteps.lowerInSeparateTransaction(session, offsets);
        }
        if (decision != Decision.CONTINUE) {
            emptiedClaims.rewinding();
            throw new RepeatException(RepeatReason.REWIND);
        }
    }

    /** Writes the new events, and returns the results that all records have once the transaction is committed. */
    private Committed apply(WriteSession session, Claimed claimed, Attempt attempt, Optional<Fallback> fallback)
            throws DatabaseException {
        List<PendingRecord<JdbcEvent>> fresh = claimed.fresh();
        List<Change> changes = prepared(session, changes(fresh, fallback));
        List<Outcome> outcomes = new ArrayList<>(changes.size());
        int start = 0;
        do {
            int end = start + recurringKeys.countInOneWrite(session, fresh.subList(start, fresh.size()));
            outcomes.addAll(session.changes().write(changes.subList(start, end), attempt));
            start = end;
        } while (start < changes.size());
        String remark = fallback.map(Fallback::describe).orElse("");
        List<WriteResult<JdbcEvent>> results = new ArrayList<>(claimed.skipped());
        for (int i = 0; i < fresh.size(); i++) {
            results.add(new WriteResult.Done<>(fresh.get(i), outcomes.get(i), remark));
        }
        // A tie is a newly claimed event with the version that its row already has. Without claims, a tie can't be
        // distinguished from a redelivery.
        return new Committed(
                results, newEvents.claimsEvents() ? Collections.frequency(outcomes, Outcome.DUPLICATE) : 0);
    }

    private static List<Change> changes(List<PendingRecord<JdbcEvent>> records, Optional<Fallback> fallback) {
        return records.stream()
                .map(record -> fallback.isPresent()
                        ? fallback.get().change()
                        : record.event().change())
                .toList();
    }

    /**
     * Returns the changes of these new events. If a table first has to be read, created or altered, this method does
     * that and throws a conflict, so that the transaction is repeated.
     */
    static List<Change> preparedChanges(WriteSession session, List<PendingRecord<JdbcEvent>> fresh)
            throws DatabaseException {
        return prepared(session, changes(fresh, Optional.empty()));
    }

    private static List<Change> prepared(WriteSession session, List<Change> changes) throws DatabaseException {
        if (!session.changes().isPrepared(changes)) {
            // Tables and columns are created outside of the transaction, so that a rollback keeps them and other tasks
            // see them at once. Only new events need them, because duplicates were applied to the table as it was then.
            session.rollback();
            session.changes().prepare(changes);
            throw new RepeatException(RepeatReason.TABLES_READ);
        }
        return changes;
    }

    /**
     * Stops the task if a result would drop an event of another topic of the same name. Requests a repeat unless the
     * transaction changes the offsets table, because that change lets the sink notice if a failover loses the
     * transaction.
     */
    void checkResults(
            WriteSession session, Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets, boolean arePlanned)
            throws DatabaseException {
        offsetSteps.checkDropped(session, results, offsets);
        if (offsets.ensureLossWouldShow(() -> appliedRecords(results).toList()) == Decision.REPEAT) {
            throw new RepeatException(RepeatReason.COUNTER_ROW_NEEDED);
        }
        offsetSteps.committing(session, results, offsets, arePlanned);
    }

    private static Stream<PendingRecord<JdbcEvent>> appliedRecords(Collection<WriteResult<JdbcEvent>> results) {
        return results.stream().filter(TransactionWriter::isApplied).map(WriteResult::entry);
    }

    static boolean isApplied(WriteResult<JdbcEvent> result) {
        return result instanceof WriteResult.Done<JdbcEvent> done && done.outcome() == Outcome.APPLIED;
    }

    private void commit(WriteSession session, List<PendingRecord<JdbcEvent>> records, Committed applied)
            throws DatabaseException {
        // The statements of several events were combined by plans that are valid only while the tables are unaltered.
        boolean planned = records.size() > 1
                && appliedRecords(applied.results())
                        .anyMatch(record ->
                                session.changes().usesPlans(record.event().change()));
        fenced(session, records, () -> {
            if (planned) {
                session.commitIfCurrent();
            } else {
                session.commit();
            }
            return 1;
        });
    }

    /** Sends a message that commits, and returns how many transactions with events it has committed. */
    interface Commit {
        int send() throws DatabaseException;
    }

    /** Sends the commit unless a partition of the records was revoked. A rebalance waits until the commit has ended. */
    int fenced(WriteSession session, List<PendingRecord<JdbcEvent>> records, Commit commit) throws DatabaseException {
        if (!fence.tryEnter(records)) {
            throw new RepeatException(RepeatReason.PARTITION_REVOKED);
        }
        boolean reliable = false;
        int commits;
        try {
            commits = commit.send();
        } finally {
            reliable = fence.exit();
        }
        if (!reliable) {
            session.close();
            throw new RepeatException(RepeatReason.COMMIT_CANCELLED);
        }
        return commits;
    }

    /** Reports the records that are outside the deduplication window, and signs of a recreated topic. */
    void afterCommit(List<WriteResult<JdbcEvent>> results, Optional<OffsetUpdates> offsets) {
        newEvents.reportTooOld(results);
        if (results.stream().anyMatch(TransactionWriter::isApplied)) {
            emptiedClaims.claimsCommitted();
        }
        offsets.ifPresent(stored -> offsetSteps.committed(results, stored));
    }

    /** Starts the timing of a transaction with these records. The caller must call {@link #end} afterwards. */
    void startTiming(List<PendingRecord<JdbcEvent>> records) {
        monitor.begun(records);
    }

    /**
     * Ends the transaction. It is rolled back unless it was committed, and the session is closed if the rollback fails.
     *
     * @param committing whether the COMMIT was sent, which must not be cancelled
     */
    void end(WriteSession session, boolean committing, boolean committed) {
        if (!committed && !session.rollback()) {
            if (!committing) {
                // Otherwise the server would keep running the statement, and the retry would wait for its locks.
                session.cancelAbandoned();
            }
            session.close();
        }
        monitor.ended();
    }

    /** Writes a record and rolls the transaction back, to find out whether the database would accept the record. */
    TransactionResult dryRun(
            WriteSession session,
            PendingRecord<JdbcEvent> record,
            Optional<OffsetUpdates> offsets,
            Optional<Fallback> fallback) {
        try {
            return apply(session, claim(session, List.of(record), offsets, Attempt.ALONE), Attempt.ALONE, fallback);
        } catch (DatabaseException e) {
            return classify(e);
        } catch (RecordException e) {
            return new RecordFailed(e);
        } finally {
            session.rollback();
        }
    }

    /** Returns the server's error, or another error if the real cause is a migration or the table, and not a record. */
    private DatabaseException actualCause(WriteSession session, List<Change> changes, DatabaseException error) {
        if (error.kind() == Kind.CONFLICT || changes.isEmpty()) {
            return error;
        }
        if (changes.size() == 1) {
            return singleRecordFailures.actualCause(session, changes.get(0), error);
        }
        if (error.violatedCheckOrKey().filter(config::hasFallbackFor).isPresent()) {
            // Such violations are frequent, and each part of the split batch checks the catalog anyway.
            return error;
        }
        try {
            if (!session.rollback() || session.changes().isCurrent()) {
                return error;
            }
        } catch (DatabaseException e) {
            // The original error is more informative than the failure of this check.
            return error;
        }
        // The next session plans the statements again.
        session.close();
        return new RepeatException(RepeatReason.STATEMENT_PLANS_OUTDATED);
    }

    /**
     * Blames the record only if its table is unchanged, because the row may have been encoded for column types that a
     * migration has replaced.
     */
    private Failure unlessAltered(WriteSession session, Change change, RecordException error) {
        Optional<DatabaseException> altered = session.changes().judgesByCachedTypes() && session.rollback()
                ? SingleRecordFailureCheck.altered(session, change)
                : Optional.empty();
        return altered.isPresent() ? classify(altered.get()) : new RecordFailed(error);
    }
}
