package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.jdbc.config.HoldOptions;
import io.effectivelyonce.jdbc.config.HoldsConfig;
import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.jdbc.holds.HeldRow.State;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.holds.HeldRows.Lookup;
import io.effectivelyonce.jdbc.holds.KeyRows;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.inspect.HeldKey;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides, in one transaction, what happens to the records whose keys are blocked or about to be blocked.
 * {@link #decide} contains the whole rule. Nothing is final before the transaction has committed.
 *
 * <p>The decisions assume that each record which may be written will be written. So the writer must ask again after a
 * failure.
 */
final class HoldDecisions {
    /** Waiting records are counted under this reason. */
    private static final String REASON = "held";

    /**
     * A record that needs a decision.
     *
     * @param id empty if the record has no event ID that the database can store
     * @param error why the record is rejected, if its conversion or its write has failed
     */
    record Candidate(
            PendingRecord<JdbcEvent> record, HeldKey key, Optional<String> id, Optional<RecordException> error) {
        int partition() {
            return record.assignment().partition().partition();
        }
    }

    /** A waiting record whose dead letter is about to be sent. */
    record WaitingLetter(PendingRecord<JdbcEvent> record, HeldRow row) {}

    /** A number of held records, and of the keys that they block. */
    record Count(int records, int keys) {}

    private final HeldRows table;
    private final WriterContext context;
    private final HoldsConfig config;
    private final Count heldBefore;
    private final Map<HeldKey, KeyRows> keys;
    private final Set<String> claimed;

    /** The keys that have no row which holds them, neither a stored one nor a new one. */
    private final Set<HeldKey> freeKeys = new HashSet<>();

    /** The keys that have a record which is still to be written. */
    private final Set<HeldKey> beingWritten = new HashSet<>();

    private final List<PendingRecord<JdbcEvent>> toWrite = new ArrayList<>();
    private final List<WriteResult<JdbcEvent>> results = new ArrayList<>();
    private final List<HeldRow> added = new ArrayList<>();
    private final List<WaitingLetter> waitingLetters = new ArrayList<>();
    private List<PendingRecord<JdbcEvent>> undecided = List.of();
    private int addedKeys;
    private boolean hasReachedLimit;

    private HoldDecisions(HeldRows table, List<Candidate> candidates, WriterContext context, Count heldBefore)
            throws SQLException {
        this.table = table;
        this.context = context;
        this.config = context.config().holds().orElseThrow();
        this.heldBefore = heldBefore;
        this.keys = KeyRows.read(table, lookups(candidates));
        this.claimed = table.claimed(
                candidates.stream().flatMap(each -> each.id().stream()).toList());
        keys.keySet().stream().filter(key -> keys.get(key).first().isEmpty()).forEach(freeKeys::add);
    }

    /**
     * Decides for the leading records of a part, and for at least one.
     *
     * @param candidates those of the records that need a decision. All others are written.
     * @param heldBefore how many records and keys the consumer holds
     */
    static HoldDecisions make(
            HeldRows table,
            List<PendingRecord<JdbcEvent>> part,
            List<Candidate> candidates,
            WriterContext context,
            Count heldBefore)
            throws SQLException {
        HoldDecisions decisions = new HoldDecisions(table, candidates, context, heldBefore);
        Map<PendingRecord<JdbcEvent>, Candidate> byRecord =
                candidates.stream().collect(Collectors.toMap(Candidate::record, candidate -> candidate));
        for (int i = 0; i < part.size(); i++) {
            Candidate candidate = byRecord.get(part.get(i));
            if (candidate == null) {
                decisions.toWrite.add(part.get(i));
            } else if (!decisions.decide(candidate)) {
                decisions.undecided = part.subList(i, part.size());
                break;
            }
        }
        return decisions;
    }

    /** Returns the records that the writer writes next. */
    List<PendingRecord<JdbcEvent>> toWrite() {
        return toWrite;
    }

    /** Returns the records after those, for which the writer has to ask again. */
    List<PendingRecord<JdbcEvent>> undecided() {
        return undecided;
    }

    List<WriteResult<JdbcEvent>> results() {
        return results;
    }

    /** Returns the new rows, which the caller inserts. */
    List<HeldRow> added() {
        return added;
    }

    /** Returns how many keys the new rows block that were free before. */
    int addedKeys() {
        return addedKeys;
    }

    List<WaitingLetter> waitingLetters() {
        return waitingLetters;
    }

    Set<HeldKey> freeKeys() {
        return freeKeys;
    }

    /** Returns how many of the candidates' keys were already blocked, or are blocked now. */
    int heldKeys() {
        return keys.size() - freeKeys.size();
    }

    boolean hasReachedLimit() {
        return hasReachedLimit;
    }

    /** Each record can release a row of its key, so one more row is needed to see whether the key stays blocked. */
    private static List<Lookup> lookups(List<Candidate> candidates) {
        Map<HeldKey, LongSummaryStatistics> offsets = candidates.stream()
                .collect(Collectors.groupingBy(
                        Candidate::key,
                        LinkedHashMap::new,
                        Collectors.summarizingLong(each -> each.record().offset())));
        List<Lookup> lookups = new ArrayList<>();
        offsets.forEach((key, range) ->
                lookups.add(new Lookup(key, (int) range.getCount() + 1, range.getMin(), range.getMax())));
        return lookups;
    }

    /**
     * Decides for the next record.
     *
     * @return false if the decision has to wait until the earlier records are written, or if the task fails here
     */
    private boolean decide(Candidate candidate) throws SQLException {
        KeyRows key = keys.get(candidate.key());
        Optional<HeldRow> own = ownRow(candidate, key);
        boolean isClaimed = candidate.id().filter(claimed::contains).isPresent();
        if (isClaimed
                && context.mayBeDuplicate(
                        candidate.record().record(), candidate.record().event())) {
            results.add(new WriteResult.Done<>(candidate.record(), Outcome.DUPLICATE));
            return true;
        }
        boolean holdsNothing = isClaimed || own.filter(row -> !row.isOpen()).isPresent();
        if (holdsNothing) {
            candidate.error().ifPresentOrElse(error -> reject(candidate, error), () -> toWrite.add(candidate.record()));
            return true;
        }
        Optional<HeldRow> first = key.first();
        if (first.isEmpty() && key.mayHaveMore()) {
            return false;
        }
        boolean isInTurn = first.isEmpty()
                || first.equals(own)
                || candidate
                        .id()
                        .filter(id -> first.get().eventId().equals(Optional.of(id)) || key.isAssumedClaimed(id))
                        .isPresent();
        if (isInTurn && candidate.error().isEmpty()) {
            write(candidate, key, own);
            return true;
        }
        // An earlier record of the key may still be rejected, and its row must then come first.
        if (beingWritten.contains(candidate.key())) {
            return false;
        }
        return isInTurn ? holdAsBlocking(candidate, key, own) : holdAsWaiting(candidate, key, own, first.get());
    }

    /** A row with the record's offset but another ID is from another topic of the same name. */
    private static Optional<HeldRow> ownRow(Candidate candidate, KeyRows key) {
        return key.at(candidate.partition(), candidate.record().offset()).stream()
                .filter(row -> row.eventId().isEmpty() || row.eventId().equals(candidate.id()))
                .findFirst();
    }

    private void write(Candidate candidate, KeyRows key, Optional<HeldRow> own) throws SQLException {
        toWrite.add(candidate.record());
        beingWritten.add(candidate.key());
        candidate.id().ifPresent(key::assumeClaimed);
        if (own.isPresent() && !own.get().eventId().equals(candidate.id())) {
            // The record has got an ID through a change of the connector, and its claim must release the row.
            table.setEventId(own.get(), candidate.id().orElseThrow());
        }
    }

    private boolean holdAsBlocking(Candidate candidate, KeyRows key, Optional<HeldRow> own) throws SQLException {
        RecordException error = candidate.error().orElseThrow();
        if (own.isPresent()) {
            table.setState(own.get(), State.REJECTED);
        } else if (isFull()) {
            return stopAtRecordLimit(candidate);
        } else if (heldBefore.keys() + addedKeys >= config.maxKeys()) {
            return stopAtLimit(candidate, config.maxKeys() + " keys are blocked already, which by default is ");
        } else {
            add(candidate, key, State.REJECTED);
        }
        reject(candidate, error);
        return true;
    }

    private boolean holdAsWaiting(Candidate candidate, KeyRows key, Optional<HeldRow> own, HeldRow first) {
        RecordException error = candidate
                .record()
                .event()
                .named(new RecordException(RecordException.FOLLOWS + first.coordinates() + " ("
                                + HoldOptions.PRESERVE_KEY_ORDER + "=true); redrive or dismiss that record")
                        .withReason(REASON));
        if (!context.config().holdsKeys()) {
            reject(candidate, error);
        } else if (own.filter(HeldRow::reported).isPresent()) {
            results.add(new WriteResult.RejectedBefore<>(candidate.record()));
        } else if (context.tolerance().stopsAt(error)) {
            return stopAt(candidate, error);
        } else if (own.isEmpty() && isFull()) {
            return stopAtRecordLimit(candidate);
        } else {
            waitingLetters.add(
                    new WaitingLetter(candidate.record(), own.orElseGet(() -> add(candidate, key, State.WAITING))));
            reject(candidate, error);
        }
        return true;
    }

    private boolean isFull() {
        return heldBefore.records() + added.size() >= config.maxRecords();
    }

    private HeldRow add(Candidate candidate, KeyRows key, State state) {
        HeldRow row = key.add(
                candidate.partition(),
                candidate.record().offset(),
                candidate.id(),
                state,
                context.scheduler().millis());
        added.add(row);
        addedKeys += freeKeys.remove(candidate.key()) ? 1 : 0;
        return row;
    }

    private void reject(Candidate candidate, RecordException error) {
        results.add(new WriteResult.Rejected<>(candidate.record(), error));
    }

    private boolean stopAtRecordLimit(Candidate candidate) {
        return stopAtLimit(candidate, config.maxRecords() + " records are held already, which is ");
    }

    private boolean stopAtLimit(Candidate candidate, String found) {
        hasReachedLimit = true;
        return stopAt(
                candidate,
                new RecordException(
                        RecordException.Reaction.FAIL,
                        "the record would be held, but " + found
                                + MessageParts.HOLD_LIMIT
                                + "; redrive or dismiss their dead letters, or raise that option, and restart the"
                                + " task"));
    }

    /** The task fails at a record only when all earlier records are written, and no later record is decided. */
    private boolean stopAt(Candidate candidate, RecordException error) {
        if (toWrite.isEmpty()) {
            reject(candidate, error);
        }
        return false;
    }
}
