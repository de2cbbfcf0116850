package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decision.Kind;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Carries out an operator's decisions. Each decision is stored as unfinished before its first step. If the CLI is
 * killed between two steps, the evidence therefore still yields a correct verdict, and a second run does no more than
 * the first was meant to do.
 */
public record Repairs(RepairSteps steps, Decision.Author author) {

    public static boolean succeeded(DetachedTask.Result result) {
        return result.outcome() != Outcome.REJECTED && result.outcome() != Outcome.FILTERED;
    }

    /**
     * Dismisses a record, and claims its event so that no replay applies it. Returns the error if the claim can't be
     * written.
     */
    public Optional<String> dismiss(RecordEvidence record) {
        Optional<String> error = dismiss(record, author);
        steps.release(record);
        return error;
    }

    private Optional<String> dismiss(RecordEvidence record, Decision.Author by) {
        Decision dismissal = intended(Kind.DISMISSED, record, by, steps.now());
        store(dismissal);
        try {
            Optional<Instant> claimedAt = record.consumerName().isPresent()
                    ? steps.claim(record.id().orElseThrow(), record.recordToWrite())
                    : Optional.empty();
            store(dismissal.withClaim(record.consumerName(), claimedAt).done());
            return Optional.empty();
        } catch (RecordException e) {
            store(dismissal.withClaim(Optional.empty(), Optional.empty()).done());
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Writes a record with its correction. Without force, a request is not sent once its idempotency key may have
     * expired.
     */
    public DetachedTask.Result write(RecordEvidence record, Decision decision, boolean forced) {
        Optional<Instant> deadline = forced ? Optional.empty() : record.target().protectedUntil();
        if (deadline.filter(steps.now()::isAfter).isPresent()) {
            return new DetachedTask.Result(
                    Outcome.REJECTED,
                    "it is not sent, because its key.window.ms has expired; ask the service, and only if it hasn't"
                            + " processed the request, add --force");
        }
        store(decision);
        DetachedTask.Result result = steps.write(record.recordToWrite(), deadline);
        if (result.outcome() == Outcome.APPLIED) {
            steps.finish(decision.done(), record);
        } else if (succeeded(result)) {
            store(decision.done());
            steps.release(record);
        } else if (result.outcome() == Outcome.FILTERED) {
            steps.withdraw(decision);
            steps.release(record);
        } else if (!RecordException.saysProbablyDelivered(result.reason())) {
            // A write that may have been delivered stays unfinished instead, because its result is unknown.
            store(decision.rejected(DeadLetter.reasonIn(result.reason())));
        }
        return result;
    }

    /**
     * Removes an event's claim and writes the record again. A rejected record gets its claim back, because its first
     * outcome still holds.
     */
    public DetachedTask.Result repeat(RecordEvidence record, Instant appliedBefore) {
        String id = record.id().orElseThrow();
        Instant claimedAt = record.target().at().orElse(appliedBefore);
        Decision decision = intended(Kind.REAPPLIED, record, author, steps.now())
                .withClaim(record.consumerName(), Optional.of(claimedAt));
        store(decision);
        steps.removeClaim(id, appliedBefore);
        DetachedTask.Result result = steps.write(record.recordToWrite(), Optional.empty());
        if (succeeded(result)) {
            store(decision.done());
            return result;
        }
        // A record without a claim has lost it to an interrupted run, so its last dismissal counts.
        Optional<Decision> dismissal = record.isClaimed() ? record.dismissalOfClaim() : record.dismissal();
        if (dismissal.isPresent()) {
            dismiss(record, dismissal.get().author().orElse(author));
        } else {
            steps.claim(id, record.recordToWrite());
        }
        steps.withdraw(decision);
        return result;
    }

    private void store(Decision decision) {
        steps.store(List.of(decision));
    }

    /** Returns a decision that is yet to be carried out. A correction carries the record's corrected value. */
    public static Decision intended(Kind kind, RecordEvidence record, Decision.Author by, Instant now) {
        Decision decision = Decision.intended(
                        kind,
                        Optional.of(record.fingerprint()),
                        record.id(),
                        now,
                        by,
                        record.sink().queue().ends())
                .withClaim(record.consumerName(), Optional.empty());
        return kind == Kind.CORRECTED || kind == Kind.AMENDED
                ? decision.withValue(record.correction().orElseThrow())
                : decision;
    }
}
