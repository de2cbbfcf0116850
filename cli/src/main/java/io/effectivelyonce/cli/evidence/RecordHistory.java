package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;

/**
 * Interprets a record's dead letter and the operators' decisions in the light of the target's current state.
 *
 * <p>A decision was interrupted unless it is finished. One that {@code lacksDetails} was stored by version 0.2.0,
 * without an event ID, a consumer name or the time of a claim. The finding {@code ABSENT} means that the target itself
 * shows that the effect is absent, and {@code INVALID} that the sink can't read the record.
 */
record RecordHistory(RecordEvidence record) {
    /**
     * Returns whether the target would show an effect that followed the decision. It would not after a change of the
     * IDs or consumer.
     */
    boolean targetCovers(Decision decision) {
        return !record.targetIsSilent() && (decision.lacksDetails() || hasIdAndConsumerOf(decision));
    }

    private boolean hasIdAndConsumerOf(Decision decision) {
        return decision.eventId().equals(record.id()) && decision.consumerName().equals(record.consumerName());
    }

    /**
     * Returns whether the record had another event ID when it was rejected or written. It may have been applied under
     * that ID.
     */
    boolean hadAnotherId() {
        if (record.consumerName().isEmpty()) {
            return false;
        }
        // A dead letter's message yields an ID only up to its first ": ", so the prefixes are compared.
        String today = record.id().orElseThrow() + ": ";
        boolean wasRejectedUnderAnotherId = record.rejection()
                .flatMap(Rejection::eventId)
                .filter(then -> !today.startsWith(then + ": "))
                .isPresent();
        return wasRejectedUnderAnotherId || record.hasDecision(this::wroteUnderAnotherId);
    }

    private boolean wroteUnderAnotherId(Decision decision) {
        return decision.kind().writes()
                && !decision.lacksDetails()
                && !decision.eventId().equals(record.id());
    }

    /**
     * Returns an interrupted write whose result is unknown, because the target records nothing or the CLI had removed
     * the claim.
     */
    Optional<Decision> unresolvedWrite() {
        return record.last(decision -> decision.kind().writes() || decision.isFinishedWriteOrDismissal())
                .filter(write -> !write.finished())
                .filter(write -> !targetCovers(write) || mayHaveRemovedClaim(write));
    }

    /** If {@code reapply} has removed the claim, a missing claim doesn't show that the event has not been applied. */
    private static boolean mayHaveRemovedClaim(Decision write) {
        return write.kind() == Kind.REAPPLIED && (write.claimedAt().isPresent() || write.lacksDetails());
    }

    /**
     * Returns whether the record's dead letter is newer than every write, every dismissal, and every replay whose
     * result is unknown.
     */
    boolean isRejected() {
        return record.rejection().isPresent()
                && record.decisions().stream()
                        .filter(this::mayOutdateDeadLetter)
                        .allMatch(each -> each.precedes(record.rejection().get()));
    }

    private boolean mayOutdateDeadLetter(Decision decision) {
        return decision.kind() == Kind.REPLAYED ? !targetCovers(decision) : decision.isFinishedWriteOrDismissal();
    }

    /**
     * Returns whether a dead letter says that the service may have carried out the request, and the delivery table
     * doesn't deny it.
     */
    boolean mayBeDelivered() {
        boolean tableDeniesEffect = record.shows(Finding.ABSENT);
        return switch (record.rejection().map(Rejection::doubt).orElse(Rejection.Doubt.NONE)) {
            case NONE -> false;
            case UNCLEAR_RESPONSE -> !tableDeniesEffect;
            // The service knows the idempotency key, so a rejected attempt may follow a request that has left no row.
            case KNOWN_KEY -> !tableDeniesEffect || record.target().rejected();
        };
    }

    /**
     * Returns the skip that certainly left the record without an effect, because the target would show one or the
     * record is invalid.
     */
    Optional<Decision> skipWithoutEffect() {
        if (record.lastWriteOrDismissal().isPresent()) {
            return Optional.empty();
        }
        return record.last(decision -> decision.kind() == Kind.SKIPPED).filter(this::showsNoEffectAfter);
    }

    /**
     * The skip itself says that the sink didn't write the record, so a missing claim is enough here, even if the record
     * is older than all claims. But the event ID and the consumer name must still be those of the skip.
     */
    private boolean showsNoEffectAfter(Decision skip) {
        boolean lacksClaim = Findings.lacksClaim(record.target().finding());
        return record.shows(Finding.INVALID)
                || record.shows(Finding.ABSENT)
                || (lacksClaim && hasIdAndConsumerOf(skip));
    }
}
