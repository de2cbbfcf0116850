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
 * A record whose request is being sent, with the results of its attempts so far. Used only by the delivery thread; all
 * times are on the clock of {@link System#nanoTime()}.
 */
public final class Delivery<R extends Request> {
    /** Things that can happen to a record repeatedly, but that the sink counts or reacts to only the first time. */
    public enum Once {
        FAILURE,
        /** The receiver was busy or has requested a pause, which the first time is taken to concern all records. */
        THROTTLING,
        TOO_OLD,
        /**
         * The outcome of the request was unknown. This is counted once, although the sink may have to query
         * {@code reconcile.url} several times.
         */
        UNKNOWN,
        /** If the request also fails with new credentials, expired ones weren't the cause. */
        NEW_CREDENTIALS,
        /** If the server had closed an idle connection, the next attempt succeeds. */
        LOST_CONNECTION,
        /** The stored body of an attempt in doubt was sent in place of the record's own. */
        OTHER_BODY
    }

    /**
     * Attempts may have been processed.
     *
     * @param first when the first of them was sent
     * @param latest when the last of them ended, or when this task learned of it
     * @param reason what happened, for messages
     * @param sentEvent the id of another event, which the receiver has processed
     */
    public record Doubt(long first, long latest, String reason, Optional<String> sentEvent) {}

    private final PendingRecord<R> pending;
    private final Set<Once> happened = EnumSet.noneOf(Once.class);
    private final Backoff backoff;
    private final Failures failures = new Failures();
    private Optional<byte[]> earlierBody = Optional.empty();
    private Attempt attempt;
    private int attemptNumber;
    private int reportedAttemptNumber = -1;
    private boolean attempted;
    private boolean waitsAlone;

    /** Whether an attempt of this task has ended in doubt since the last report. */
    private boolean hasNewDoubtOfThisTask;

    private long due;
    private Optional<Doubt> doubt = Optional.empty();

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
     * Takes over what the table knows. If the attempt's number hasn't risen, there is no table or it has lost commits,
     * and a doubt stays.
     */
    void claimed(Attempt granted, ClaimResponse.Given given, long asked, long now) {
        attempt = granted;
        if (given.doubt().isPresent()) {
            ClaimResponse.Doubt stored = given.doubt().get();
            Doubt known = doubt.filter(ofThisTask -> given.attemptNumber() <= attemptNumber + 1)
                    .orElse(new Doubt(
                            asked - stored.age().toNanos(),
                            now,
                            "an earlier task sent it and recorded no result",
                            Optional.empty()));
            doubt = Optional.of(new Doubt(known.first(), known.latest(), known.reason(), stored.sentEvent()));
            earlierBody = stored.body().or(() -> earlierBody);
        } else if (given.attemptNumber() > attemptNumber) {
            clearDoubt();
            earlierBody = Optional.empty();
        }
        if (given.wasRejected()) {
            // A replay sends nothing but such records, and their failures would look like an outage.
            happened.add(Once.FAILURE);
        }
        attemptNumber = given.attemptNumber();
        attempted = false;
    }

    /** The claim under which the current attempt is made. */
    public Attempt attempt() {
        return attempt;
    }

    /**
     * Notes that a doubt is reported, and returns whether it is a new one. A sink that claims late finds the same doubt
     * again after each attempt that has ended before its claim.
     */
    boolean reportDoubtIfNew() {
        boolean isNew = isFirstTime(Once.UNKNOWN) && (hasNewDoubtOfThisTask || attemptNumber != reportedAttemptNumber);
        reportedAttemptNumber = attemptNumber;
        hasNewDoubtOfThisTask = false;
        return isNew;
    }

    void attempted() {
        attempted = true;
    }

    /**
     * Takes back the number of a claim that has only found an earlier attempt in doubt. Returns whether the last claim
     * was such.
     */
    boolean takeBackAttempt() {
        boolean unused = !attempted && doubt.isPresent() && attemptNumber > 1;
        attemptNumber -= unused ? 1 : 0;
        return unused;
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

    /** Whether the request was sent under the last claim, as opposed to a question about it. */
    boolean wasAttempted() {
        return attempted;
    }

    public Optional<Doubt> doubt() {
        return doubt;
    }

    void addDoubt(long sent, long now, String reason) {
        hasNewDoubtOfThisTask = true;
        doubt = Optional.of(new Doubt(doubt.map(Doubt::first).orElse(sent), now, reason, Optional.empty()));
    }

    /**
     * Forgets the attempts with an unknown outcome, after the receiver, the operator or the configuration has decided
     * about them.
     */
    public void clearDoubt() {
        doubt = Optional.empty();
        happened.remove(Once.UNKNOWN);
    }

    /** Notes that this has happened to the record. Returns whether it is the first time. */
    public boolean isFirstTime(Once event) {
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
