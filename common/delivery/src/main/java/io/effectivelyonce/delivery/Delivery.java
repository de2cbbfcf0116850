package io.effectivelyonce.delivery;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.delivery.table.Attempt;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A record whose request is being sent, with the results of its attempts so far. An attempt is in doubt if it is
 * unknown whether the receiver has processed it.
 *
 * <p>The table is the optional delivery table, which all tasks share. It has a row for each event. A task claims an
 * event by asking the table for an attempt, and stores the result there. A sink that claims late sends that claim to
 * the table only just before the request takes effect. An attempt either sends the request, or only asks the receiver's
 * {@code reconcile.url} what became of an earlier one.
 *
 * <p>An attempt calls these methods, in this order:
 *
 * <ol>
 *   <li>{@link #beginAttempt}, which takes over the table's doubt about earlier attempts.
 *   <li>{@link #reportDoubtIfNew}, if that doubt makes it unsafe to send the request.
 *   <li>{@link #clearDoubt}, if the configuration or {@code reconcile.url} decides about the doubt.
 *   <li>{@link #rememberRequestSent}, if the request is sent.
 *   <li>{@link #addDoubt}, if its result is unknown. The second step may follow again.
 *   <li>{@link #takeBackNumberIfOnlyFoundDoubt}, before any result but a success is stored.
 * </ol>
 *
 * <p>Used only by the delivery thread; all times are on the clock of {@link System#nanoTime()}.
 */
public final class Delivery<R extends Request> {
    /** Things that can happen to a record repeatedly, but that the sink counts or reacts to only the first time. */
    public enum Once {
        FAILURE,
        /** The receiver was busy or has requested a pause, which the first time is taken to concern all records. */
        THROTTLING,
        TOO_OLD,
        /** The doubt was reported. Unlike the other constants, this one is forgotten when the doubt is cleared. */
        DOUBT_REPORTED,
        /** If the request also fails with new credentials, expired ones weren't the cause. */
        NEW_CREDENTIALS,
        /** If the server had closed an idle connection, the next attempt succeeds. */
        LOST_CONNECTION,
        /** The stored body of an attempt in doubt was sent in place of the body that the record gives now. */
        OTHER_BODY
    }

    /**
     * The attempts that are in doubt.
     *
     * @param first when the first of them was sent
     * @param latest when the last of them ended, or when this task learned of it
     * @param reason what happened, for messages
     * @param sentEvent the id of another event, which the receiver has processed, to check {@code reconcile.url} with
     */
    public record Doubt(long first, long latest, String reason, Optional<String> sentEvent) {}

    private final PendingRecord<R> pending;
    private final Set<Once> happened = EnumSet.noneOf(Once.class);
    private final Backoff backoff;
    private final Failures failures = new Failures();
    private long due;
    private boolean waitsAlone;

    // The current attempt.
    private Attempt attempt;

    /**
     * The number of the latest attempt in the event's row; 0 before the first one, and without a table. Every task
     * raises the row's number by one when it claims the event, so a larger step shows that another task has claimed it.
     */
    private int attemptNumber;

    private boolean hasSentInThisAttempt;

    // The attempts that are in doubt.
    private Optional<Doubt> doubt = Optional.empty();
    private Optional<byte[]> earlierBody = Optional.empty();

    // What has changed since the last call of reportDoubtIfNew. The number is -1 before the first call.
    private int attemptNumberAtLastReport = -1;
    private boolean hasAddedDoubtSinceLastReport;

    Delivery(PendingRecord<R> pending, Backoff backoff) {
        this.pending = pending;
        this.backoff = backoff;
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

    /** Whether the stored body shows that the attempt in doubt had no idempotency key. */
    boolean wasSentWithoutKey() {
        return earlierBody.filter(request()::lacksKey).isPresent();
    }

    public boolean isActive() {
        return pending.assignment().isActive();
    }

    /**
     * Begins an attempt that the table has granted, and takes over what the table knows of earlier ones.
     *
     * @param asked when the table was asked
     */
    void beginAttempt(Attempt granted, ClaimResponse.Given given, long asked, long now) {
        attempt = granted;
        if (given.doubt().isPresent()) {
            adoptStoredDoubt(given.doubt().get(), given.attemptNumber(), asked, now);
        } else if (given.attemptNumber() > attemptNumber) {
            // Only a row whose number has risen can refute a doubt. Otherwise there is no table, or it has lost
            // commits.
            clearDoubtAndEarlierBody();
        }
        if (given.wasRejected()) {
            // The request was rejected before, so its next failure is not its first. A replay of dead letters sends
            // only such requests, and a series of first failures would look like an outage.
            happened.add(Once.FAILURE);
        }
        attemptNumber = given.attemptNumber();
        hasSentInThisAttempt = false;
    }

    /**
     * Keeps this task's own account of the doubt, unless it has none or another task has claimed the event in between.
     * Must be called before {@link #attemptNumber} is updated.
     */
    private void adoptStoredDoubt(ClaimResponse.Doubt stored, int grantedNumber, long asked, long now) {
        boolean noOtherTaskHasClaimed = grantedNumber <= attemptNumber + 1;
        Doubt known = doubt.filter(earlier -> noOtherTaskHasClaimed)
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
     * Returns whether the doubt has yet to be reported, and remembers that it is reported now. A doubt is reported once
     * until it is cleared, however often {@code reconcile.url} is asked.
     *
     * <p>A cleared doubt can come back without being new. For example, attempt 2 reports the doubt about attempt 1 and
     * clears it, but claims late and ends before it reaches the table. The table then grants number 2 again, with the
     * same doubt.
     */
    boolean reportDoubtIfNew() {
        boolean isFirstSinceClearDoubt = rememberIfFirst(Once.DOUBT_REPORTED);
        boolean concernsAnotherAttempt = hasAddedDoubtSinceLastReport || attemptNumber != attemptNumberAtLastReport;
        boolean isNew = isFirstSinceClearDoubt && concernsAnotherAttempt;
        attemptNumberAtLastReport = attemptNumber;
        hasAddedDoubtSinceLastReport = false;
        return isNew;
    }

    /**
     * Forgets the doubt, after the receiver, the operator or the configuration has decided about it.
     * {@link #earlierBody} stays until the table, too, grants an attempt without a doubt.
     */
    public void clearDoubt() {
        doubt = Optional.empty();
        happened.remove(Once.DOUBT_REPORTED);
    }

    void rememberRequestSent() {
        hasSentInThisAttempt = true;
    }

    /** Whether the current attempt has sent the request, as opposed to nothing or a question about it. */
    boolean hasSentRequest() {
        return hasSentInThisAttempt;
    }

    void addDoubt(long sent, long now, String reason) {
        hasAddedDoubtSinceLastReport = true;
        doubt = Optional.of(new Doubt(doubt.map(Doubt::first).orElse(sent), now, reason, Optional.empty()));
    }

    /**
     * If the latest attempt has sent nothing, and has only found an earlier one in doubt, lowers the number again and
     * returns true. The row's number must then be lowered too, or other tasks would see a new request in doubt.
     */
    boolean takeBackNumberIfOnlyFoundDoubt() {
        // Attempt 1 has no earlier attempt to go back to.
        boolean onlyFoundDoubt = !hasSentInThisAttempt && doubt.isPresent() && attemptNumber > 1;
        attemptNumber -= onlyFoundDoubt ? 1 : 0;
        return onlyFoundDoubt;
    }

    /** The attempt that the table has granted last; null before the first one. */
    public Attempt attempt() {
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
