package io.effectivelyonce.delivery;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A record whose request is being sent, with the results of its attempts so far.
 *
 * <p>All tasks claim events in the optional delivery table (see {@code RequestStore}). An attempt either sends the
 * request, or only queries the endpoint's {@code reconcile.url} for the result of an earlier request.
 *
 * <p>The event's row stores an attempt number, and {@link #attemptNumber} is this task's copy of it. Each claim
 * increments the number. An attempt that finds an earlier request in doubt and sends nothing reverts its increment.
 * Without a table the number is always 0. For example:
 *
 * <pre>
 * what happens                      call                            row  copy  effect
 * this task claims                  beginAttempt                    1    1
 * it sends                          rememberRequestSent             1    1
 * the request times out             addDoubt                        1    1     in doubt
 * it claims again                   beginAttempt                    2    2     keeps its doubt (2 = 1 + 1)
 * sending again is unsafe           reportDoubtIfNew                2    2     true
 * its question gets no answer       takeBackNumberIfOnlyFoundDoubt  1    1
 * another task claims, sends, dies                                  2    1
 * this task claims                  beginAttempt                    3    3     takes the table's doubt (3 > 1 + 1)
 * sending again is still unsafe     reportDoubtIfNew                3    3     false, as it was not cleared
 * the receiver says "not processed" clearDoubt                      3    3     no longer in doubt
 * </pre>
 *
 * <p>Used only by the delivery thread; all times are on the clock of {@link System#nanoTime()}.
 */
public final class Delivery<R extends Request> {
    /** Things that can happen to a record repeatedly, but that the sink counts or reacts to only the first time. */
    public enum Once {
        FAILURE,
        /** The endpoint was busy or has requested a pause, which the first time is taken to concern all records. */
        THROTTLING,
        TOO_OLD,
        /** The doubt was reported. Unlike the other constants, this one is forgotten when the doubt is cleared. */
        DOUBT_REPORTED,
        /** If the request also fails with new credentials, expired ones weren't the cause. */
        NEW_CREDENTIALS,
        /** If the server had closed an idle connection, the next attempt succeeds. */
        LOST_CONNECTION,
        /** The stored body of an attempt in doubt was sent in place of the body that the record produces now. */
        OTHER_BODY
    }

    /**
     * The attempts that are in doubt.
     *
     * @param first when the first of them was sent
     * @param latest when the last of them ended, or when this task learned of it
     * @param reason what happened, for messages
     * @param sentEvent the ID of another event, which the endpoint has processed, to check {@code reconcile.url} with
     */
    public record Doubt(long first, long latest, String reason, Optional<String> sentEvent) {}

    private final PendingRecord<R> pending;
    private final Set<Once> happened = EnumSet.noneOf(Once.class);
    private final Backoff backoff;
    private final Failures failures = new Failures();
    private DeliveryState state = DeliveryState.QUEUED;
    private long due;
    private boolean waitsAlone;

    // The current attempt.
    private DeliveryAttempt attempt;

    /** The row's attempt number as this task has left it; 0 before the first claim. */
    private int attemptNumber;

    private boolean hasSentInThisAttempt;

    // The attempts that are in doubt.
    private Optional<Doubt> doubt = Optional.empty();
    private Optional<byte[]> earlierBody = Optional.empty();
    private Optional<AttemptResult> page = Optional.empty();

    // What has changed since the last call of reportDoubtIfNew. The number is -1 before the first call.
    private int attemptNumberAtLastReport = -1;
    private boolean hasAddedDoubtSinceLastReport;

    Delivery(PendingRecord<R> pending, Backoff backoff) {
        this.pending = pending;
        this.backoff = backoff;
    }

    void moveTo(DeliveryState next) {
        if (!state.mayBecome(next)) {
            throw new IllegalStateException("the delivery of " + this + " can't go from " + state + " to " + next);
        }
        state = next;
    }

    public PendingRecord<R> pending() {
        return pending;
    }

    public R request() {
        return pending.event();
    }

    /** While an attempt is in doubt, this is the body that it had, which the next attempt must have too. */
    public Optional<byte[]> earlierBody() {
        return earlierBody;
    }

    /** Whether the request or the stored body shows that the attempt in doubt had no idempotency key. */
    boolean wasSentWithoutKey() {
        return request().omitsKey() || earlierBody.filter(request()::lacksKey).isPresent();
    }

    public boolean isActive() {
        return pending.assignment().isActive();
    }

    /**
     * Begins an attempt that the table has granted, and takes over what the table knows of earlier ones.
     *
     * @param asked when the table was asked
     */
    void beginAttempt(DeliveryAttempt granted, ClaimResponse.Given given, long asked, long now) {
        attempt = granted;
        if (given.doubt().isPresent()) {
            adoptStoredDoubt(given.doubt().get(), given.attemptNumber(), asked, now);
        } else if (tableKnowsEarlierAttempts(given)) {
            clearDoubtAndEarlierBody();
        }
        if (given.wasRejected()) {
            // The request was rejected before, so its next failure is not its first. A replay of dead letters sends
            // only such requests, and a series of first failures would look like an outage.
            happened.add(Once.FAILURE);
        }
        attemptNumber = given.attemptNumber(); // last, because the checks above compare with the previous number
        hasSentInThisAttempt = false;
    }

    /**
     * Whether the claim has raised the number, as it normally does. If not, there is no table or it has lost commits,
     * so an answer without a doubt proves nothing.
     */
    private boolean tableKnowsEarlierAttempts(ClaimResponse.Given given) {
        return given.attemptNumber() > attemptNumber;
    }

    /** This task's claim accounts for a step of one. A larger step includes another task's claim. */
    private boolean noOtherTaskHasClaimed(int grantedNumber) {
        return grantedNumber <= attemptNumber + 1;
    }

    /** Keeps this task's account of the doubt, unless it has none or another task has claimed the event in between. */
    private void adoptStoredDoubt(ClaimResponse.Doubt stored, int grantedNumber, long asked, long now) {
        Doubt known = doubt.filter(earlier -> noOtherTaskHasClaimed(grantedNumber))
                .orElse(new Doubt(
                        asked - stored.age().toNanos(),
                        now,
                        "an earlier task sent it and recorded no result",
                        Optional.empty()));
        doubt = Optional.of(new Doubt(known.first(), known.latest(), known.reason(), stored.sentEvent()));
        earlierBody = stored.body().or(() -> earlierBody);
    }

    private void clearDoubtAndEarlierBody() {
        clearDoubt();
        earlierBody = Optional.empty();
    }

    /**
     * Returns whether the doubt has yet to be reported, and remembers that it is reported now. After a report, the next
     * one needs both a call of {@link #clearDoubt} and a further attempt that can be in doubt.
     */
    boolean reportDoubtIfNew() {
        boolean isFirstSinceClearDoubt = rememberIfFirst(Once.DOUBT_REPORTED);
        boolean isNew = isFirstSinceClearDoubt && hasFurtherAttemptSinceLastReport();
        attemptNumberAtLastReport = attemptNumber;
        hasAddedDoubtSinceLastReport = false;
        return isNew;
    }

    /**
     * Whether a request of this task has ended in doubt, or the row has another number. If neither is so, the table has
     * only repeated the reported doubt, as it does after an attempt that claims late and ends before it is written.
     */
    private boolean hasFurtherAttemptSinceLastReport() {
        return hasAddedDoubtSinceLastReport || attemptNumber != attemptNumberAtLastReport;
    }

    /**
     * Forgets the doubt, after the endpoint, the operator or the configuration has decided about it.
     * {@link #earlierBody} stays until the table, too, grants an attempt without a doubt.
     */
    public void clearDoubt() {
        doubt = Optional.empty();
        page = Optional.empty();
        happened.remove(Once.DOUBT_REPORTED);
    }

    void rememberRequestSent() {
        hasSentInThisAttempt = true;
    }

    /** Whether the current attempt has sent the request, as opposed to nothing or a question about it. */
    boolean hasSentRequest() {
        return hasSentInThisAttempt;
    }

    void addDoubt(long sent, long now, AttemptResult result) {
        hasAddedDoubtSinceLastReport = true;
        doubt = Optional.of(new Doubt(doubt.map(Doubt::first).orElse(sent), now, result.message(), Optional.empty()));
        if (result.outcome() == AttemptOutcome.PAGE) {
            page = Optional.of(result);
        }
    }

    /** The latest result in doubt that was an HTML page; empty if there was none. */
    Optional<AttemptResult> page() {
        return page;
    }

    /**
     * Undoes the step of this attempt's claim if it has sent nothing and has only found an earlier attempt in doubt.
     * Returns true if so; the caller then has the row's number lowered too, so that both numbers stay equal. To be
     * called before any result but a success is stored.
     */
    boolean takeBackNumberIfOnlyFoundDoubt() {
        // Attempt 1 has no earlier attempt to go back to.
        boolean onlyFoundDoubt = !hasSentInThisAttempt && doubt.isPresent() && attemptNumber > 1;
        attemptNumber -= onlyFoundDoubt ? 1 : 0;
        return onlyFoundDoubt;
    }

    /** The attempt that the table has granted last; null before the first one. */
    public DeliveryAttempt attempt() {
        return attempt;
    }

    /** When the next attempt is due. */
    long due() {
        return due;
    }

    void retryAt(long nanos) {
        due = nanos;
    }

    /** Whether throttling of this record pauses only its key. */
    boolean waitsAlone() {
        return waitsAlone;
    }

    void letWaitAlone() {
        waitsAlone = true;
    }

    /** Lengthens the pause between the record's attempts, and returns it. */
    Duration lengthenPause(boolean withJitter) {
        return withJitter ? backoff.next() : backoff.nextCeiling();
    }

    public Optional<Doubt> doubt() {
        return doubt;
    }

    /** Remembers that this has happened to the record. Returns whether it is the first time. */
    public boolean rememberIfFirst(Once event) {
        return happened.add(event);
    }

    Failures failures() {
        return failures;
    }

    /** The record's coordinates. */
    @Override
    public String toString() {
        return Coordinates.of(pending.record());
    }
}
