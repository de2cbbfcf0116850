package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.claims.ClaimResult;
import io.effectivelyonce.jdbc.claims.EventClaimer;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.PartitionStarts;
import io.effectivelyonce.sink.DeadLetterConverter;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Begins the transactions of one writer, and separates new events from duplicates and from events that are too old to be deduplicated. */
final class NewEventFilter {
    private final DatabaseKind kind;
    private final Optional<EventClaimer> claimer;
    private final Optional<PartitionStarts> starts;
    private final boolean redrives;
    private final InstantSource clock;
    private final ErrorTolerance tolerance;
    private final TooOldRecordHandler tooOld;
    private final RecreatedTopicCheck recreatedTopics;

    /**
     * Holds the records of this transaction that are too old, each with the reason. They are reported only after the commit, because the
     * transaction may be repeated.
     */
    private final Map<PendingRecord<JdbcEvent>, String> unreported = new LinkedHashMap<>();

    NewEventFilter(WriterContext task, TooOldRecordHandler tooOld, RecreatedTopicCheck recreatedTopics) {
        JdbcSinkConfig config = task.config();
        this.kind = config.connection().kind();
        this.clock = task.scheduler();
        this.claimer = config.claims().map(claims -> new EventClaimer(kind, claims.retention(), tooOld.behavior()));
        this.starts = config.offsets().map(table -> new PartitionStarts(recreatedTopics.isNeeded()));
        this.redrives = config.redrives();
        this.tolerance = task.tolerance();
        this.tooOld = tooOld;
        this.recreatedTopics = recreatedTopics;
    }

    boolean claimsEvents() {
        return claimer.isPresent();
    }

    /**
     * Begins the transaction and claims the events.
     *
     * @param results receives the results of the records that are not to be applied
     * @return the records to apply
     * @throws DatabaseException a conflict, if the transaction has to be repeated
     */
    List<PendingRecord<JdbcEvent>> begin(
            WriteSession session,
            TransactionStarter start,
            List<PendingRecord<JdbcEvent>> records,
            Optional<OffsetUpdates> offsets,
            List<WriteResult<JdbcEvent>> results)
            throws DatabaseException {
        unreported.clear();
        Map<EventId, Long> beforeClaims = beforeClaims(records);
        ClaimResult claimed = claim(start, records, offsets, beforeClaims.keySet());
        if (offsets.isPresent() && !offsets.get().verify()) {
            if (offsets.get().hasRowsToLower()) {
                lowerOffsets(session, offsets.get());
            }
            throw DatabaseException.conflict("a partition has to be read again");
        }
        if (starts.isPresent()) {
            if (refreshStarts(session.starts(), offsets.orElseThrow(), records)
                    && !beforeClaims(records).equals(beforeClaims)) {
                throw DatabaseException.conflict("records lie before the claims of their partition");
            }
            recreatedTopics.beforeWriting(records, offsets.orElseThrow(), starts.get());
        }
        return claimer.isEmpty() ? records : newEvents(records, claimed, beforeClaims, results);
    }

    /** Rolls the claims back, and lowers the stored offsets of another log in a transaction of their own. */
    private void lowerOffsets(WriteSession session, OffsetUpdates offsets) throws DatabaseException {
        try {
            session.start().rollback();
            session.start().begin(Optional.of(offsets.withoutRows()), true);
            offsets.lower(session.starts());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(kind, "lowering the stored offsets", e);
        }
        // If another writer has lowered the rows first, they may since have been raised to the same numbers again.
        if (offsets.isCurrent()) {
            session.commit();
            offsets.lowered();
        }
    }

    /** Throws the error that stops the task if one of these results would drop an event of another log. */
    void checkDropped(Collection<WriteResult<JdbcEvent>> results, OffsetUpdates offsets) {
        recreatedTopics.beforeCommit(results, offsets);
    }

    /** Stores and reads the offsets at which this consumer began to read each partition. Returns whether any of those offsets was read. */
    private boolean refreshStarts(
            PartitionStarts.Rows rows, OffsetUpdates offsets, List<PendingRecord<JdbcEvent>> records)
            throws DatabaseException {
        try {
            if (claimsEvents()) {
                starts.orElseThrow().storeClaimsBegin(rows, offsets, clock.millis());
            }
            return starts.orElseThrow().refresh(rows, records);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(kind, "beginning the transaction", e);
        }
    }

    /** Reports too old records and signs of a recreated topic. The writer calls this method after each commit. */
    void committed(List<WriteResult<JdbcEvent>> results, Optional<OffsetUpdates> offsets) {
        starts.ifPresent(PartitionStarts::committed);
        if (!unreported.isEmpty()) {
            results.stream()
                    .map(WriteResult::entry)
                    .filter(unreported::containsKey)
                    .forEach(record -> tooOld.report(record.record(), unreported.get(record)));
        }
        offsets.ifPresent(stored -> recreatedTopics.afterCommit(results, stored, starts.orElseThrow()));
    }

    /**
     * Returns the ids of the records that lie before the offset at which this consumer began to claim events in their partition, each with
     * that offset.
     */
    private Map<EventId, Long> beforeClaims(List<PendingRecord<JdbcEvent>> records) {
        if (claimer.isEmpty() || starts.isEmpty() || !starts.get().hasLateClaims()) {
            return Map.of();
        }
        Map<EventId, Long> begins = new HashMap<>();
        for (PendingRecord<JdbcEvent> record : records) {
            starts.get()
                    .claimsBeginAfter(redrives ? DeadLetterConverter.original(record.record()) : record.record())
                    .ifPresent(offset -> begins.put(record.event().id().orElseThrow(), offset));
        }
        return begins;
    }

    private ClaimResult claim(
            TransactionStarter begin,
            List<PendingRecord<JdbcEvent>> records,
            Optional<OffsetUpdates> offsets,
            Set<EventId> beforeClaims)
            throws DatabaseException {
        if (claimer.isEmpty()) {
            begin.begin(offsets, records.size() == 1);
            return ClaimResult.NOTHING;
        }
        EventClaimer claims = claimer.get();
        BinaryOperator<Optional<LocalDate>> sameId = claims::dayOfSameId;
        SortedMap<EventId, Optional<LocalDate>> ids = new TreeMap<>();
        for (PendingRecord<JdbcEvent> record : records) {
            JdbcEvent event = record.event();
            ids.merge(event.id().orElseThrow(), claims.dated() ? event.day() : Optional.empty(), sameId);
        }
        return claims.claim(begin, offsets, ids, beforeClaims, records.size());
    }

    private List<PendingRecord<JdbcEvent>> newEvents(
            List<PendingRecord<JdbcEvent>> records,
            ClaimResult claimed,
            Map<EventId, Long> beforeClaims,
            List<WriteResult<JdbcEvent>> results)
            throws DatabaseException {
        List<PendingRecord<JdbcEvent>> fresh = new ArrayList<>(records.size());
        for (PendingRecord<JdbcEvent> record : records) {
            EventId id = record.event().id().orElseThrow();
            if (claimed.isExpired(id)) {
                results.add(notApplied(
                        record, whyTooOld(record.event(), beforeClaims).orElseThrow()));
            } else if (claimed.isNew(id)) {
                fresh.add(record);
            } else {
                results.add(new WriteResult.Done<>(record, Outcome.DUPLICATE));
            }
        }
        if (claimed.unmatched() > 0) {
            // For each id that the table has changed, a new event was mistaken for a duplicate.
            throw DatabaseException.configuration("the claims table changes ids: it returned " + claimed.unmatched()
                    + " that no record has; remove what changes them, such as a trigger");
        }
        if (tooOld.behavior() == TooOldBehavior.APPLY) {
            fresh.forEach(record ->
                    whyTooOld(record.event(), beforeClaims).ifPresent(reason -> unreported.put(record, reason)));
        }
        return fresh;
    }

    private Optional<String> whyTooOld(JdbcEvent event, Map<EventId, Long> beforeClaims) {
        return Optional.ofNullable(beforeClaims.get(event.id().orElseThrow()))
                .map(offset -> "the claims of this dedupe.consumer begin at offset " + offset
                        + " of the event's partition, and another sink or consumer may have read what lies below"
                        + " (after a move, see \"Where the claims begin\" in the runbook \"Another Kafka cluster\")")
                .or(() -> event.day().flatMap(claimer.orElseThrow()::whyTooOld));
    }

    /**
     * Returns the result of a record that is too old. The rest of the batch is still written, unless the task has to stop at this record.
     */
    private WriteResult<JdbcEvent> notApplied(PendingRecord<JdbcEvent> record, String reason) {
        unreported.put(record, reason);
        Optional<RecordException> error = tooOld.error(reason);
        if (error.isEmpty()) {
            return new WriteResult.Done<>(record, Outcome.FILTERED);
        }
        if (tolerance.stopsAt(error.get())) {
            throw error.get();
        }
        return new WriteResult.Rejected<>(record, record.event().named(error.get()));
    }
}
