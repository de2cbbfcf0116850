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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The evidence about one record in one sink: what the target shows, the record's dead letter, the operators' decisions
 * about it, and whether its offset is committed. {@link Judgement}, {@link ReplayEffect} and {@link RepairAdvice} draw
 * the conclusions.
 *
 * <p>A claim is the row in which a sink stores the id of an applied event, under the sink's consumer name. A dismissal
 * writes a claim too, but has no effect. The CLI stores each decision before it acts, and again as finished afterwards,
 * so an unfinished decision was interrupted. A decision that {@code lacksDetails} was stored by version 0.2.0, without
 * an event id, a consumer name or the time of a claim.
 *
 * <p>The kinds of decision that <em>write</em> the record to the target are {@code REDRIVEN}, {@code CORRECTED} and
 * {@code REAPPLIED}, which may first remove the claim. {@code SKIPPED} moves the sink past the record, and
 * {@code REPLAYED} makes the sink read it again.
 *
 * <p>The target's {@link Finding} is one of these:
 *
 * <ul>
 *   <li>The record would be dropped: the target has the event ({@code APPLIED}), its version with other contents
 *       ({@code OTHER_CONTENT}) or a newer version ({@code SUPERSEDED}), or lacks the document that the record deletes
 *       ({@code DELETED}).
 *   <li>The effect is lacking: the target itself shows that ({@code ABSENT}), the event has no claim
 *       ({@code NOT_APPLIED}), the document is missing but may have been deleted ({@code ABSENT_OR_DELETED}), or it has
 *       the same version with other contents, which the record would replace ({@code REPLACEABLE}).
 *   <li>A request was sent, and its result is unknown ({@code IN_DOUBT}).
 *   <li>The target can't tell: the record is older than all claims ({@code UNCOVERED}) or too old for the sink
 *       ({@code TOO_OLD}, {@code STOPS_TASK}), or the sink records nothing ({@code REPEATABLE}, {@code OVERWRITES},
 *       {@code UNPROTECTED}).
 *   <li>The sink can't read the record ({@code INVALID}), or filters it out ({@code FILTERED}).
 * </ul>
 *
 * @param inKafka is empty if only the id of the event is left, because Kafka has removed its record. The methods that
 *     need it then throw
 * @param correction the value that an operator has given the record in place of the topic's
 * @param target what the target shows of the record, with its corrected value if it has one
 * @param decisions the decisions about the record or its event, the oldest first
 * @param rejection the summary of the record's dead letters, if it has any
 * @param readState where the record stands in relation to the sink's committed offset. {@code STARTING} means that the
 *     sink reads from the beginning and has committed nothing, and {@code EXPIRED} that Kafka has removed the record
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
        Context context) {

    /**
     * What other records and earlier configurations add to a record's evidence. A command sets only the fields that it
     * needs, so the record's state can change until the command has run its comparisons and searches. The search for a
     * later record reads {@link #unversionedRow}, and so must run after that is set.
     */
    static final class Context {
        /** This is set at creation if an earlier configuration explains why the target lacks the effect. */
        Optional<Judgement> byConfigHistory = Optional.empty();

        /** {@link SharedIdComparison} sets this if an earlier record has the same event id. */
        Optional<Judgement> bySharedId = Optional.empty();

        /** {@link SharedIdComparison} sets this if that earlier record can have made the claim. */
        boolean comparedWithFirst;

        /** {@link SharedVersionComparison} sets this if an earlier change of the row has the same version. */
        Optional<Judgement> bySharedVersion = Optional.empty();

        /**
         * {@link UnversionedRow} sets this before a repair, if the sink compares versions but none protects the
         * record's row: the row has no version ({@code OVERWRITTEN}), or is absent with no remembered delete
         * ({@code INSERTED}).
         */
        Optional<UnversionedRow> unversionedRow = Optional.empty();

        /** {@link LaterRecordSearch} sets this for a record whose order among the records of its key matters. */
        boolean overwrites;

        /** {@link LaterRecordSearch} sets this to the later record that this record would undo. */
        Optional<LaterRecord> later = Optional.empty();
    }

    /** The database's clock may differ this much from the clock of the operator who dismissed a record. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** A claim that follows a dismissal within this time is taken to be that dismissal's. */
    private static final Duration SAME_MOMENT = Duration.ofSeconds(2);

    /** An interrupted dismissal may have written its claim up to this long after the decision was stored. */
    private static final Duration LONGEST_DISMISSAL = CLOCK_SKEW.multipliedBy(10);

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
        Context context = new Context();
        context.byConfigHistory = sink.source().configHistory().judge(original, sink.offsets());
        if (sink.offsets().of(original.position()) == ReadState.COMMITTED_PAST
                && fingerprint.flatMap(sink.queue()::rejection).isEmpty()) {
            sink.source().configHistory().warnIfUnreadable(original.evidence().finding());
        }
        // The original's evidence is kept for asRead(), which a replay needs. The other rules use the corrected one's.
        InspectedRecord inKafka = new InspectedRecord(
                original.raw(),
                id,
                original.evidence(),
                original.unreadable(),
                corrected.content(),
                corrected.filtered());
        return new RecordEvidence(
                sink,
                Optional.of(inKafka),
                id,
                correction,
                /* target= */ corrected.evidence(),
                sink.decisions().about(fingerprint, id),
                fingerprint.flatMap(known -> sink.decisions().latestRejection(known, sink.queue())),
                sink.offsets().of(original.position()),
                context);
    }

    /** Returns the record with the value that it has in its topic. */
    public InspectedRecord inspected() {
        return inKafka.orElseThrow();
    }

    public ConsumerRecord<byte[], byte[]> raw() {
        return inspected().raw();
    }

    public RecordPosition position() {
        return inspected().position();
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
     * event no id.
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
        boolean hasRunBefore = shows(Finding.UNCOVERED) && target.at().isPresent();
        return readState == ReadState.UNCOMMITTED || (readState == ReadState.STARTING && !hasRunBefore);
    }

    // What the target shows.

    boolean shows(Finding finding) {
        return target.finding() == finding;
    }

    /** Returns whether the sink's table has a claim or a completed delivery for the event. */
    public boolean isClaimed() {
        return shows(Finding.APPLIED) && consumerName().isPresent();
    }

    /** Returns whether the delivery table has a request or mail for the event, but no result of it. */
    public boolean hasAttemptWithoutResult() {
        return shows(Finding.IN_DOUBT);
    }

    /** Returns whether the record's event id has had its claim or its delivery since before this time. */
    public boolean isClaimedBefore(Instant time) {
        return isClaimed() && target.at().filter(time::isAfter).isPresent();
    }

    /** Returns whether the record was compared with an earlier record of its event id that can have made the claim. */
    public boolean isComparedWithFirst() {
        return context.comparedWithFirst;
    }

    /** Returns whether the sink would drop the record as a duplicate or as stale if the CLI wrote it now. */
    public boolean wouldBeDropped() {
        return hasEventOrItsVersion(target.finding()) || shows(Finding.DELETED);
    }

    /** A newer version counts too, so the findings are APPLIED, OTHER_CONTENT and SUPERSEDED. */
    private static boolean hasEventOrItsVersion(Finding finding) {
        return finding.isDone();
    }

    /** Returns the error with which the sink would reject {@link #recordToWrite} as invalid. */
    public Optional<String> invalid() {
        return shows(Finding.INVALID) ? Optional.of(target.reason()) : Optional.empty();
    }

    /** Returns whether the target would take the record although a later one has written or deleted its document. */
    boolean mayPassVersionCheck() {
        return shows(Finding.ABSENT_OR_DELETED) || shows(Finding.REPLACEABLE);
    }

    /** Returns whether the record's row has no version, or was deleted by a later record that has left none. */
    boolean lacksVersionInTarget() {
        return rowHasNoVersion() || (rowIsAbsent() && context.later.isPresent());
    }

    private boolean rowHasNoVersion() {
        return context.unversionedRow.equals(Optional.of(UnversionedRow.OVERWRITTEN));
    }

    private boolean rowIsAbsent() {
        return context.unversionedRow.equals(Optional.of(UnversionedRow.INSERTED));
    }

    /**
     * Returns whether the record may undo a later one that Kafka has removed. Our sink remembers the deletes that it
     * has made, so an absent row counts only if another sink has rejected the record. A converter's error doesn't show
     * which sink was running, and is taken for ours.
     */
    boolean mayUndoRemovedRecord() {
        boolean wasRejectedByAnotherSink =
                rejection.filter(Rejection::isByAnotherSink).isPresent();
        return context.overwrites || !rowIsAbsent() || wasRejectedByAnotherSink;
    }

    /** Returns whether the target would show nothing even if the record had had its effect. */
    boolean targetIsSilent() {
        return switch (target.finding()) {
            // The target has the event, a version of its row or document, or an attempt to send it.
            case APPLIED, OTHER_CONTENT, REPLACEABLE, SUPERSEDED, IN_DOUBT -> false;
            // The target was searched for the claim or the document, and lacks it.
            case NOT_APPLIED, ABSENT, ABSENT_OR_DELETED, DELETED -> false;
            // The sink doesn't write the record, so only a claim could show an earlier effect.
            case INVALID, FILTERED -> consumerName().isEmpty();
            // The record is older than all claims, or too old for the sink.
            case UNCOVERED, TOO_OLD, STOPS_TASK -> true;
            // The sink records nothing.
            case REPEATABLE, OVERWRITES, UNPROTECTED -> true;
        };
    }

    // What the decisions and the dead letter show.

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
     * Returns whether the target would show an effect that followed the decision. It would not after a change of the
     * ids or consumer.
     */
    boolean targetCovers(Decision decision) {
        return !targetIsSilent() && (decision.lacksDetails() || hasIdAndConsumerOf(decision));
    }

    private boolean hasIdAndConsumerOf(Decision decision) {
        return decision.eventId().equals(id) && decision.consumerName().equals(consumerName());
    }

    /**
     * Returns whether the record had another event id when it was rejected or written. It may have had its effect under
     * that id.
     */
    boolean hadAnotherId() {
        if (consumerName().isEmpty()) {
            return false;
        }
        // A dead letter's message gives an id only up to its first ": ", so the beginnings are compared.
        String today = id.orElseThrow() + ": ";
        boolean wasRejectedUnderAnotherId = rejection
                .flatMap(Rejection::eventId)
                .filter(then -> !today.startsWith(then + ": "))
                .isPresent();
        return wasRejectedUnderAnotherId || hasDecision(this::wroteUnderAnotherId);
    }

    private boolean wroteUnderAnotherId(Decision decision) {
        return decision.kind().writes()
                && !decision.lacksDetails()
                && !decision.eventId().equals(id);
    }

    /**
     * Returns an interrupted write whose result is unknown, because the target records nothing or the CLI had removed
     * the claim.
     */
    Optional<Decision> unresolvedWrite() {
        return last(decision -> decision.kind().writes() || decision.isFinishedWriteOrDismissal())
                .filter(write -> !write.finished())
                .filter(write -> !targetCovers(write) || mayHaveRemovedClaim(write));
    }

    /** If {@code reapply} has removed the claim, a missing claim doesn't show that the event has had no effect. */
    private static boolean mayHaveRemovedClaim(Decision write) {
        return write.kind() == Kind.REAPPLIED && (write.claimedAt().isPresent() || write.lacksDetails());
    }

    /**
     * Returns an interrupted dismissal that no other decision has followed. A skip doesn't count, because it changes no
     * claim.
     */
    public Optional<Decision> interruptedDismissal() {
        return last(decision -> decision.kind() != Kind.SKIPPED)
                .filter(decision -> decision.kind() == Kind.DISMISSED && !decision.finished());
    }

    /**
     * Returns whether the record's dead letter is newer than every write, every dismissal, and every replay whose
     * result is unknown.
     */
    boolean isRejected() {
        return rejection.isPresent()
                && decisions.stream()
                        .filter(this::mayOutdateDeadLetter)
                        .allMatch(each -> each.precedes(rejection.get()));
    }

    private boolean mayOutdateDeadLetter(Decision decision) {
        return decision.kind() == Kind.REPLAYED ? !targetCovers(decision) : decision.isFinishedWriteOrDismissal();
    }

    /**
     * Returns whether a dead letter says that the service may have carried out the request, and the delivery table
     * doesn't deny it.
     */
    boolean mayBeDelivered() {
        boolean tableDeniesEffect = shows(Finding.ABSENT);
        return switch (rejection.map(Rejection::doubt).orElse(Rejection.Doubt.NONE)) {
            case NONE -> false;
            case UNCLEAR_RESPONSE -> !tableDeniesEffect;
            // The service knows the idempotency key, so a rejected attempt may follow a request that has left no row.
            case KNOWN_KEY -> !tableDeniesEffect || target.rejected();
        };
    }

    /**
     * Returns the skip that certainly left the record without an effect, because the target would show one or the
     * record is invalid.
     */
    Optional<Decision> skipWithoutEffect() {
        if (lastWriteOrDismissal().isPresent()) {
            return Optional.empty();
        }
        return last(decision -> decision.kind() == Kind.SKIPPED).filter(this::showsNoEffectAfter);
    }

    /**
     * The skip itself says that the sink didn't write the record, so a missing claim is enough here, even if the record
     * is older than all claims ({@code UNCOVERED}). But the event id and the consumer name must still be those of the
     * skip.
     */
    private boolean showsNoEffectAfter(Decision skip) {
        boolean lacksClaim = shows(Finding.NOT_APPLIED) || shows(Finding.UNCOVERED);
        return shows(Finding.INVALID) || shows(Finding.ABSENT) || (lacksClaim && hasIdAndConsumerOf(skip));
    }

    /**
     * Returns the dismissal that wrote the event's claim, if the claim stands for a dismissal and not for an effect.
     */
    public Optional<Decision> dismissalOfClaim() {
        // Once the record has expired, a dismissal without an event id may be about another event.
        return dismissalWithin(SAME_MOMENT)
                .filter(decision -> readState != ReadState.EXPIRED || !decision.lacksDetails());
    }

    /**
     * Returns the dismissal that may have written the event's claim. A finished dismissal stores the exact time of its
     * claim. Of an interrupted dismissal, or one by version 0.2.0, only the decision's time is known, which the claim
     * may follow by the tolerance.
     */
    Optional<Decision> dismissalWithin(Duration tolerance) {
        return Stream.concat(interruptedDismissal().stream(), dismissal().stream())
                .filter(dismissal -> isClaimed() && mayHaveWrittenClaim(dismissal, tolerance))
                .findFirst();
    }

    private boolean mayHaveWrittenClaim(Decision dismissal, Duration tolerance) {
        if (!dismissal.lacksDetails() && !dismissal.consumerName().equals(consumerName())) {
            return false;
        }
        if (dismissal.finished() && !dismissal.lacksDetails()) {
            return dismissal.claimedAt().equals(target.at());
        }
        Instant latest = dismissal.at().plus(dismissal.finished() ? tolerance : LONGEST_DISMISSAL);
        return target.at().filter(latest::isBefore).isEmpty();
    }

    // The conclusions. Each method below runs Judgement, which may therefore call only the methods above.

    /** Returns the conclusion from this evidence: the record's state, such as applied or dismissed, and the reason. */
    public Judgement judgement() {
        return Judgement.of(this);
    }

    /**
     * Returns what became of the record. The state {@code isDone} if the record is applied, a duplicate, conflicting or
     * superseded. It {@code hadNoEffect} if the record is failed, filtered, rejected, dismissed or not applied.
     */
    public RecordState state() {
        return judgement().state();
    }

    public String why() {
        return judgement().why();
    }

    /**
     * Returns whether the sink has committed past the record, and the target lacks the claim, delivery or document that
     * it should have.
     */
    public boolean isMissing() {
        return judgement().gap() == Judgement.Gap.MISSING;
    }

    /** Returns whether the record has a dead letter, and has since neither had its effect nor been dismissed. */
    public boolean isOpen() {
        return rejection.isPresent() && !state().isDone() && state() != RecordState.DISMISSED;
    }

    /** Returns when the target recorded the event, or else when an operator dismissed or wrote the record. */
    public Optional<Instant> at() {
        // With UNCOVERED, the target's time is that of the table's first row, and not that of this event.
        if (target.at().isPresent() && !shows(Finding.UNCOVERED)) {
            return target.at();
        }
        Optional<Decision> decision = lastWriteOrDismissal();
        if (decision.isPresent() && (state() == RecordState.DISMISSED || state() == RecordState.APPLIED)) {
            return Optional.of(decision.get().at());
        }
        return Optional.empty();
    }

    /** Returns whether the record is superseded only because the target's document has a higher version. */
    public boolean hasNewerDocument() {
        return shows(Finding.SUPERSEDED) && state() == RecordState.SUPERSEDED;
    }

    /** Returns whether the record's state depends on whether a later record has deleted or replaced its document. */
    boolean dependsOnLaterRecord() {
        return mayPassVersionCheck()
                && (state() == RecordState.NOT_APPLIED
                        || (shows(Finding.REPLACEABLE) && state() == RecordState.NOT_READ_YET));
    }

    /**
     * Returns whether the record is known to have had no effect. If the target records nothing, only an unreadable
     * record is.
     */
    boolean certainlyHadNoEffect() {
        return state().hadNoEffect()
                && (shows(Finding.INVALID) || (!targetIsSilent() && !hadAnotherId()))
                && !hasDecision(decision -> decision.kind().writes());
    }

    /**
     * Returns whether a replay may give the record its effect, after which its dead letter or its last decision would
     * mislead.
     */
    public boolean isOutdatedByReplay() {
        Finding finding = asRead().finding();
        boolean hasDeadLetterOrDecision = rejection.isPresent() || !decisions.isEmpty();
        boolean replayWouldIgnoreIt =
                hasEventOrItsVersion(finding) || finding == Finding.INVALID || finding == Finding.FILTERED;
        return hasDeadLetterOrDecision && !replayWouldIgnoreIt && !state().isDone();
    }

    /**
     * Returns the evidence without the record's value, to save memory, unless the decision that a replay stores will
     * need the value's checksum.
     */
    RecordEvidence withoutValue() {
        Optional<InspectedRecord> small = inKafka.map(InspectedRecord::withoutValue);
        return isOutdatedByReplay()
                ? this
                : new RecordEvidence(
                        sink, small, id, Optional.empty(), target, decisions, rejection, readState, context);
    }
}
