package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The evidence about one record in one sink: what the target shows, the record's dead letter, the operators' decisions
 * about it, and whether its offset is committed. This class only exposes individual facts. An {@link Assessment} holds
 * the conclusion drawn from them.
 *
 * <p>A {@link Decision} that is unfinished was interrupted. A dismissal writes a claim too, but doesn't apply the
 * event.
 *
 * @param inKafka is empty if only the ID of the event is left, because Kafka has removed its record. The methods that
 *     need it then throw
 * @param correction the value that an operator has supplied to replace the value in the topic
 * @param target what the target shows of the record, with its corrected value if it has one
 * @param decisions the decisions about the record or its event, oldest first
 * @param rejection the summary of the record's dead letters, if it has any
 * @param readState where the record stands in relation to the sink's committed offset. {@code STARTING} means that the
 *     sink reads from the beginning and has committed nothing, and {@code EXPIRED} that Kafka has removed the record
 * @param knownFingerprint is present if the sink has any dead letter or decision, and outlives the record's value
 * @param hold the row with which the record blocks its key
 * @param byConfigHistory is present if an earlier configuration explains why the target lacks the effect
 */
public record RecordEvidence(
        SinkEvidence sink,
        Optional<InspectedRecord> inKafka,
        Optional<String> id,
        Optional<byte[]> correction,
        Evidence target,
        List<Decision> decisions,
        Optional<Rejection> rejection,
        ReadState readState,
        Optional<String> knownFingerprint,
        Optional<HeldRecord> hold,
        Optional<Judgement> byConfigHistory) {

    /** Collects the evidence for a record, with the value that an operator has given it in place of the topic's. */
    static RecordEvidence of(SinkEvidence sink, InspectedRecord original, Optional<byte[]> correction) {
        InspectedRecord corrected = correction
                .map(value -> RecordPosition.withValue(original.raw(), value))
                .map(raw -> sink.source().lookUp(List.of(raw)).get(0))
                .orElse(original);
        // The fingerprint costs a checksum, and serves only to find decisions and dead letters, which most sinks lack.
        boolean needsFingerprint =
                !sink.decisions().all().isEmpty() || !sink.queue().isEmpty();
        Optional<String> fingerprint =
                needsFingerprint ? Optional.of(DeadLetter.fingerprint(original.raw())) : Optional.empty();
        Optional<String> id = original.id().or(corrected::id);
        Optional<Rejection> rejection =
                fingerprint.flatMap(known -> sink.decisions().latestRejection(known, sink.queue()));
        if (sink.offsets().of(original.position()) == ReadState.COMMITTED_PAST
                && fingerprint.flatMap(sink.queue()::rejection).isEmpty()) {
            sink.source().configHistory().warnIfUnreadable(original.evidence().finding());
        }
        return new RecordEvidence(
                sink,
                Optional.of(withCorrectedContent(original, corrected, id)),
                id,
                correction,
                /* target= */ corrected.evidence(),
                sink.decisions().about(fingerprint, id),
                rejection,
                sink.offsets().of(original.position()),
                fingerprint,
                sink.holds().at(original.position()).filter(row -> isRowOf(row, original, rejection, sink)),
                sink.source().configHistory().judge(original, sink.offsets()));
    }

    /**
     * A recreated topic has other records at the same positions. A dead letter may have another ID than its row has,
     * because the connector has been changed since.
     */
    private static boolean isRowOf(
            HeldRecord row, InspectedRecord record, Optional<Rejection> rejection, SinkEvidence sink) {
        if (row.eventId().isPresent() && row.eventId().equals(record.id())) {
            return true;
        }
        return (row.eventId().isEmpty() || rejection.isPresent())
                && sink.source().heldKey(record.raw()).equals(Optional.of(row.key()));
    }

    /**
     * A replay reads the topic's record, so its bytes, its evidence and the reason why it is unreadable stay the
     * original's. Comparisons with other records concern what is written, so the hash of the content, and whether the
     * sink filters the record, are the corrected record's.
     */
    private static InspectedRecord withCorrectedContent(
            InspectedRecord original, InspectedRecord corrected, Optional<String> id) {
        return new InspectedRecord(
                original.raw(),
                id,
                original.evidence(),
                original.unreadable(),
                corrected.content(),
                corrected.filtered());
    }

    /** Returns the record with the bytes that it has in its topic; see {@link #withCorrectedContent}. */
    public InspectedRecord inspected() {
        return inKafka.orElseThrow();
    }

    public ConsumerRecord<byte[], byte[]> raw() {
        return inspected().raw();
    }

    public RecordPosition position() {
        return inspected().position();
    }

    /** The evidence of a record with a dead letter or a decision knows this even without the record's value. */
    public String fingerprint() {
        return knownFingerprint.orElseGet(() -> DeadLetter.fingerprint(raw()));
    }

    /** Returns the first cells of an output row about the record. */
    public ReportRow row() {
        return new ReportRow().cell("record", position()).cell("id", id);
    }

    /** Returns the record as the CLI would write it, that is, with its corrected value if it has one. */
    public ConsumerRecord<byte[], byte[]> recordToWrite() {
        return correction.map(value -> RecordPosition.withValue(raw(), value)).orElse(raw());
    }

    /** Returns what the target shows of the record as a task would read it, without a correction. */
    Evidence asRead() {
        return inspected()
                .unreadable()
                .map(why -> new Evidence(Finding.INVALID, why))
                .orElse(inspected().evidence());
    }

    /**
     * Returns the consumer name under which the sink would record the event, or empty if the sink has no table or the
     * event no ID.
     */
    public Optional<String> consumerName() {
        return id.flatMap(known -> sink.source().consumerName());
    }

    // What the offsets show.

    /** Returns whether the sink has committed past the record, or Kafka has removed the record. */
    public boolean isCommittedPast() {
        return readState == ReadState.COMMITTED_PAST || readState == ReadState.EXPIRED;
    }

    /**
     * Returns whether the sink has yet to read the record for the first time, unless a task has read it without
     * committing.
     */
    boolean isUnread() {
        // If the sink's table has rows, but only younger ones than the record, the sink has run and lost its offsets.
        boolean hasRunBefore = isOlderThanAllClaims() && target.at().isPresent();
        return readState == ReadState.UNCOMMITTED || (readState == ReadState.STARTING && !hasRunBefore);
    }

    // What the target shows.

    /** Tests what the target alone shows. The record's {@link Assessment} also weighs the rest of the evidence. */
    boolean shows(Finding finding) {
        return target.finding() == finding;
    }

    /** Returns whether the sink's table lacks the event ID, and has no row that is as old as the record. */
    boolean isOlderThanAllClaims() {
        return shows(Finding.UNCOVERED);
    }

    /** Returns whether the sink's table has a claim or a completed delivery for the event. */
    public boolean isClaimed() {
        return shows(Finding.APPLIED) && consumerName().isPresent();
    }

    /** Returns whether the delivery table has a request or email for the event, but no result of it. */
    public boolean hasAttemptWithoutResult() {
        return shows(Finding.IN_DOUBT);
    }

    /** Returns whether a task would reject the record without a request, because its last request was rejected. */
    boolean staysRejected() {
        return target.rejected() && !sink.source().resendsRejected();
    }

    /** Returns whether the record's event ID has had its claim or its delivery since before this time. */
    public boolean isClaimedBefore(Instant time) {
        return isClaimed() && target.at().filter(time::isAfter).isPresent();
    }

    /** Returns whether the sink would drop the record as a duplicate or as stale if the CLI wrote it now. */
    public boolean wouldBeDropped() {
        return target.finding().isDone() || shows(Finding.DELETED);
    }

    /** Returns the error with which the sink would reject {@link #recordToWrite} as invalid. */
    public Optional<String> invalid() {
        return shows(Finding.INVALID) ? Optional.of(target.reason()) : Optional.empty();
    }

    /** Returns whether the target would take the record although a later one has written or deleted its document. */
    boolean mayPassVersionCheck() {
        return shows(Finding.ABSENT_OR_DELETED) || shows(Finding.REPLACEABLE) || isGoneFromIndex();
    }

    /**
     * Returns whether an index lacks the document of a record that the sink has written. That no delete is stored for
     * it proves nothing, because the stored deletes can be lost too.
     */
    private boolean isGoneFromIndex() {
        return shows(Finding.ABSENT)
                && rejection.isEmpty()
                && decisions().isEmpty()
                && consumerName().isEmpty()
                && isCommittedPast();
    }

    /** Returns whether the target would show nothing even if the record had been applied. */
    boolean targetIsSilent() {
        return Findings.hidesEffect(target.finding(), this::consumerName);
    }

    // What the holds show.

    /** Returns whether the sink has never tried the record, because its key was held. */
    public boolean isWaiting() {
        return hold().map(HeldRecord::isWaiting)
                .orElseGet(() -> rejection.filter(Rejection::isOfWaitingRecord).isPresent());
    }

    /** Returns the first record that blocks the key, if this one would overtake it. This needs the record's value. */
    public Optional<HeldRecord> heldBehind() {
        Holds holds = sink.holds();
        if (hold().isPresent()) {
            return holds.blocking(hold().get());
        }
        return holds.isEmpty()
                ? Optional.empty()
                : sink.source().heldKey(raw()).flatMap(key -> holds.before(key, this));
    }

    // What the decisions and the dead letter show.

    RecordHistory history() {
        return new RecordHistory(this);
    }

    Optional<Decision> last(Predicate<Decision> condition) {
        return decisions.stream().filter(condition).reduce((first, second) -> second);
    }

    Optional<Decision> lastDecision() {
        return last(decision -> true);
    }

    boolean hasDecision(Predicate<Decision> condition) {
        return decisions.stream().anyMatch(condition);
    }

    /** Returns the last finished decision to write the record or to dismiss it. */
    Optional<Decision> lastWriteOrDismissal() {
        return last(Decision::isFinishedWriteOrDismissal);
    }

    /** Returns the record's dismissal, unless a later write has revoked it. */
    public Optional<Decision> dismissal() {
        return lastWriteOrDismissal().filter(decision -> decision.kind() == Kind.DISMISSED);
    }

    /**
     * Returns an interrupted dismissal that no other decision has followed. A skip doesn't count, because it changes no
     * claim.
     */
    public Optional<Decision> interruptedDismissal() {
        return last(decision -> decision.kind() != Kind.SKIPPED)
                .filter(decision -> decision.kind() == Kind.DISMISSED && !decision.finished());
    }

    /** Returns whether the claim that a dismissal has written is gone, as after a restore of the database. */
    public boolean hasLostClaimOfDismissal() {
        return Findings.lacksClaim(target.finding())
                && dismissal().flatMap(Decision::consumerName).isPresent();
    }

    /**
     * Returns the dismissal that wrote the event's claim, if the claim stands for a dismissal and not for an effect.
     */
    public Optional<Decision> dismissalOfClaim() {
        return ClaimDismissal.certain(this);
    }

    /** Returns the evidence without the record's value and headers, to save memory. */
    RecordEvidence withoutValue() {
        Optional<InspectedRecord> small = inKafka.map(InspectedRecord::withoutValue);
        return new RecordEvidence(
                sink,
                small,
                id,
                correction,
                target,
                decisions,
                rejection,
                readState,
                knownFingerprint,
                hold,
                byConfigHistory);
    }
}
