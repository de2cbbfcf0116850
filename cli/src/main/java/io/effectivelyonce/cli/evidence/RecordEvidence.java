package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadProgress;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All the evidence about one record in one sink.
 *
 * @param target what the target shows of the record, with its corrected value if it has one
 * @param asRead the same for the record as its topic has it
 * @param consumer the name under which the sink's table would record it; empty without a table or an id
 * @param decisions the oldest first
 * @param decisionsReadError why there may be further decisions
 * @param failure why a task has stopped at it
 * @param later a later record that it would undo
 */
public record RecordEvidence(
        Evidence target,
        Evidence asRead,
        Optional<String> id,
        Optional<String> consumer,
        List<Decision> decisions,
        Optional<String> decisionsReadError,
        Optional<Rejection> rejection,
        ReadProgress progress,
        Optional<String> failure,
        Optional<Later> later,
        Context context) {

    /** What other records with its id, or the connector's earlier configurations, say about the record. */
    enum Context {
        NONE,
        REPEATS_OTHER,
        DIFFERS_FROM_OTHER,
        REPAIRED_BY_OTHER,
        FILTERED_EARLIER,
        /** It is older than the rows of the delivery table, but not than the table's use. */
        HAD_DELIVERY_TABLE
    }

    /** How far the database's clock may be from the operator's before a claim is certainly no dismissal's. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final Duration SAME_MOMENT = Duration.ofSeconds(2);

    /**
     * A record that comes later and writes the same row, document or resource.
     *
     * @param position empty if it is unknown, because records have expired
     * @param unread whether the sink has yet to read it
     */
    public record Later(Optional<RecordPosition> position, boolean unread) {
        @Override
        public String toString() {
            return position.map(known -> "the later record " + known + " writes the same key")
                    .orElse("records that followed it have expired, and may have written the same key");
        }
    }

    RecordEvidence with(Optional<Later> found, Context seen) {
        return new RecordEvidence(
                target, asRead, id, consumer, decisions, decisionsReadError, rejection, progress, failure, found, seen);
    }

    public Judgement judgement() {
        return Judgement.of(this);
    }

    public RecordState state() {
        return judgement().state();
    }

    /** When the target recorded it, or else when it was dismissed or written. */
    public Optional<Instant> at() {
        return target.at()
                .filter(time -> !shows(Finding.UNCOVERED))
                .or(() -> choice().map(Decision::at)
                        .filter(time -> state() == RecordState.DISMISSED || state() == RecordState.APPLIED));
    }

    boolean shows(Finding finding) {
        return target.finding() == finding;
    }

    /** Whether the target would not show the effect if there had been one. */
    boolean targetIsSilent() {
        return switch (target.finding()) {
            case APPLIED, OTHER_CONTENT, SUPERSEDED, IN_DOUBT, NOT_APPLIED, ABSENT, ABSENT_OR_DELETED, DELETED -> false;
            case INVALID, FILTERED -> consumer.isEmpty();
            case UNCOVERED, REPEATABLE, OVERWRITES, UNPROTECTED, TOO_OLD, STOPS_TASK -> true;
        };
    }

    /** Whether the target would show an effect that followed this decision. It doesn't if the ids or the consumer have changed since. */
    boolean targetCovers(Decision decision) {
        return !targetIsSilent() && (decision.lacksDetails() || hasIdAndConsumerOf(decision));
    }

    private boolean hasIdAndConsumerOf(Decision decision) {
        return decision.eventId().equals(id)
                && decision.claim().map(Decision.Claim::consumer).equals(consumer);
    }

    public boolean isPassed() {
        return progress == ReadProgress.PASSED || progress == ReadProgress.EXPIRED;
    }

    /** Whether the sink has yet to read it for the first time, apart from what a task had in flight. */
    boolean isUnread() {
        // rows that are younger than the record show that the sink has run before, and lost its offsets
        return progress == ReadProgress.UNCOMMITTED
                || (progress == ReadProgress.STARTING
                        && !(shows(Finding.UNCOVERED) && target.at().isPresent()));
    }

    Optional<Decision> last(Predicate<Decision> kind) {
        return decisions.stream().filter(kind).reduce((earlier, later) -> later);
    }

    /** The last finished decision to write the record or to dismiss it. */
    Optional<Decision> choice() {
        return last(RecordEvidence::isChoice);
    }

    private static boolean isChoice(Decision decision) {
        return decision.finished() && (decision.kind().writes() || decision.kind() == Kind.DISMISSED);
    }

    /** The dismissal that no later decision has revoked. */
    public Optional<Decision> dismissal() {
        return choice().filter(decision -> decision.kind() == Kind.DISMISSED);
    }

    /** The interrupted write whose result the target can't tell, because it records nothing or the command has removed the claim. */
    Optional<Decision> unresolvedWrite() {
        return last(decision -> decision.kind().writes() || (decision.finished() && decision.kind() == Kind.DISMISSED))
                .filter(write -> !write.finished())
                .filter(write -> !targetCovers(write)
                        || (write.kind() == Kind.REAPPLIED
                                && (write.claim().flatMap(Decision.Claim::at).isPresent() || write.lacksDetails())));
    }

    /** The dismissal that was interrupted, if nothing was decided or replayed since. A skip leaves its claim as it is. */
    public Optional<Decision> interruptedDismissal() {
        return last(decision -> decision.kind() != Kind.SKIPPED)
                .filter(decision -> decision.kind() == Kind.DISMISSED && !decision.finished());
    }

    /** Whether it was rejected after all that was decided or replayed. */
    boolean isRejected() {
        return rejection.isPresent()
                && decisions.stream()
                        .filter(decision ->
                                decision.kind() == Kind.REPLAYED ? !targetCovers(decision) : isChoice(decision))
                        .allMatch(decision -> decision.precedes(rejection.get()));
    }

    /** Whether it had another id when it was rejected or written, under which it may have had its effect. */
    boolean hadAnotherId() {
        return consumer.isPresent()
                && (rejection
                                .flatMap(Rejection::eventId)
                                .filter(then -> !(id.orElseThrow() + ": ").startsWith(then + ": "))
                                .isPresent()
                        || last(decision -> decision.kind().writes()
                                        && !decision.lacksDetails()
                                        && !decision.eventId().equals(id))
                                .isPresent());
    }

    /** Whether it is known to have had no effect. Without a record in the target, only an unreadable one is. */
    boolean certainlyHadNoEffect() {
        return state().hadNoEffect()
                && (shows(Finding.INVALID) || !(targetIsSilent() || hadAnotherId()))
                && last(decision -> decision.kind().writes()).isEmpty();
    }

    /** Whether a dead letter says that the request may have been carried out, and the target doesn't deny it. */
    boolean mayBeDelivered() {
        return rejection.filter(Rejection::inDoubt).isPresent() && !shows(Finding.ABSENT);
    }

    /** The skip that certainly left it without an effect: the table that would record one was in use, or the sink can't read the record. */
    Optional<Decision> skipWithoutEffect() {
        return last(decision -> decision.kind() == Kind.SKIPPED)
                .filter(skip -> shows(Finding.INVALID)
                        || shows(Finding.ABSENT)
                        || ((shows(Finding.NOT_APPLIED) || shows(Finding.UNCOVERED)) && hasIdAndConsumerOf(skip)))
                .filter(skip -> choice().isEmpty());
    }

    /** The dismissal that wrote the claim which the target shows. */
    public Optional<Decision> dismissalOfClaim() {
        return dismissalWithin(SAME_MOMENT)
                .filter(decision -> progress != ReadProgress.EXPIRED || !decision.lacksDetails());
    }

    /** A dismissal that may have written it. */
    Optional<Decision> dismissalNearClaim() {
        return dismissalWithin(CLOCK_SKEW);
    }

    /** A finished dismissal has the time of its claim. Of the others, only their own time is known. */
    private Optional<Decision> dismissalWithin(Duration tolerance) {
        if (!shows(Finding.APPLIED) || consumer.isEmpty()) {
            return Optional.empty();
        }
        return Stream.concat(interruptedDismissal().stream(), dismissal().stream())
                .filter(dismissal -> {
                    if (!dismissal.lacksDetails()
                            && !dismissal.claim().map(Decision.Claim::consumer).equals(consumer)) {
                        return false;
                    }
                    if (dismissal.finished() && !dismissal.lacksDetails()) {
                        return dismissal.claim().flatMap(Decision.Claim::at).equals(target.at());
                    }
                    Instant latest =
                            dismissal.at().plus(dismissal.finished() ? tolerance : CLOCK_SKEW.multipliedBy(10));
                    return target.at().filter(latest::isBefore).isEmpty();
                })
                .findFirst();
    }
}
