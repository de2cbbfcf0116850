package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.delivery.table.RequestStatus;
import io.effectivelyonce.delivery.table.RequestStore;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the request for each record, and drives the record through its states. {@link DeliveryState} defines the states
 * and all transitions. The methods that the delivery thread calls come first in this class, and the others follow in
 * the order of the states.
 *
 * <p>A record's <em>turn</em> begins when it is taken from the queue, and always ends in one of the three
 * {@code endTurn} methods, which take it out of {@link #unfinished}. No step calls an earlier one: a requeued record
 * waits until {@link #proceed} takes it again. A delivery is <em>active</em> until its partition is revoked.
 *
 * <p>A request is <em>in doubt</em> if the endpoint may have processed it. The {@link Delivery} adopts that status from
 * the store in {@link #onGiven}, and can also acquire it in {@link #onFailure}. The request stays in doubt until
 * {@link #decideUnknown} resolves it, or a later claim shows that it has been resolved.
 *
 * <p>If the process dies, the partition's next task reads the record again. After {@code CLAIMING}, the store shows
 * that the request may have been sent; after {@code STORING}, it shows the result. With a {@link LateClaimStore},
 * {@code CLAIMING} only reads, and the sender has the attempt recorded while it is {@code IN_FLIGHT}.
 *
 * <p>Used only by the delivery thread, on which all callbacks run too. A callback may run later, or before the call
 * returns, so each caller changes its state before the call. All times are on the clock {@link #nanos}.
 */
final class Deliveries<R extends Request> {
    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);

    /** The pause before a request that another task has claimed is looked up again. */
    private static final long CLAIM_RETRY = Duration.ofMillis(500).toNanos();

    /** How long results wait to be written together with the next attempts, while the endpoint has enough to do. */
    private static final long RESULT_WAIT = Duration.ofMillis(50).toNanos();

    private static final String REVOKED = "its partition was revoked";

    private final DeliveryQueue<R> queue = new DeliveryQueue<>();

    /** Decides from the results of all records whether all requests pause, and whether there is an outage. */
    private final EndpointHealth health;

    private final RequestLimits limits;

    /** Decides from a record's own {@code delivery.failures()} whether that record is rejected. */
    private final RetryPolicy policy;

    /** The failed records that will be retried. It logs them, and throws when the task's time for retries is over. */
    private final FailingRecords<R> failing;

    private final UnknownRequests unknownRequests;
    private final EventAttempts attempts;
    private final DuplicateFinder<R> duplicates;
    private final RequestStore store;
    private final Sender<R> sender;
    private final DeliveryResults<R> results;
    private final LongSupplier nanos;

    /** Whether the store is a {@link LateClaimStore}. */
    private final boolean claimsLate;

    /** The attempts of the records in the states from {@code CLAIMING} to {@code STORING}. */
    private final Map<Delivery<R>, DeliveryAttempt> unfinished = new HashMap<>();

    /** The records in the state {@code CLAIMED}, in the order in which they are sent. */
    private final Deque<Claimed<R>> claimed = new ArrayDeque<>();

    /** The time from which {@link #flushIfDue} writes even while claimed requests are waiting to be sent. */
    private long flushDue;

    /** Whether a record is in the state {@code PREPARING}. No other record begins meanwhile. */
    private boolean preparing;

    /** Whether {@link #stop} was called. The requests in flight still get their results stored. */
    private boolean stopping;

    /** Whether the endpoint has confirmed a request of this task, so that an HTML page isn't its usual response. */
    private boolean hasConfirmedRequest;

    /** @param sendBefore the time from which too little of the lease is left to send the request */
    private record Claimed<R extends Request>(Delivery<R> delivery, long sendBefore) {}

    /** @param nanos the clock, normally {@link System#nanoTime()} */
    Deliveries(
            DeliveryConfig config,
            RequestStore store,
            Sender<R> sender,
            DeliveryResults<R> results,
            DeliveryMetrics metrics,
            LongSupplier nanos,
            RandomGenerator random) {
        long now = nanos.getAsLong();
        this.policy = new RetryPolicy(config, sender.statuses(), random);
        this.health = new EndpointHealth(
                policy.newBackoff(),
                config.maxRequestedPause(),
                !policy.limitsAttempts(),
                sender.statuses(),
                random,
                now);
        this.limits = new RequestLimits(
                config, health, new InFlightLimit(config.maxInFlight(), metrics.ofTask(), nanos), now);
        this.failing = new FailingRecords<>(config.retry(), health, sender.statuses(), metrics);
        this.unknownRequests = new UnknownRequests(config, sender.statuses(), metrics);
        this.attempts = new EventAttempts(config, metrics);
        this.duplicates = new DuplicateFinder<>(queue, attempts, store, this::onDuplicate);
        this.store = store;
        this.sender = sender;
        this.results = results;
        this.nanos = nanos;
        this.claimsLate = config.claimsLate();
        this.flushDue = now;
    }

    void add(List<PendingRecord<R>> records) {
        records.forEach(record -> queue.add(new Delivery<>(record, policy.newBackoff())));
    }

    /**
     * Starts all requests that may be sent now. Returns after how many nanoseconds there is more to do if nothing else
     * happens.
     */
    long proceed() {
        long now = nanos.getAsLong();
        sendClaimed();
        // Claims come in batches: they begin when few are left (needsClaims), and go on up to the limit (canClaim).
        if (limits.needsClaims(claimed.size())) {
            beginNext(now);
        }
        flushIfDue(now);
        long pause = limits.pauseLeft(now); // for the endpoint's health or for the limit on requests per second
        if (pause > 0 && hasFailing() && !isStopped()) {
            // A duplicate needs no request and no claim, so it goes from the queue to onDuplicate during the pause.
            duplicates.proceed();
        }
        long next = pause > 0 ? pause : queue.untilDue(now);
        return claimed.isEmpty() ? next : Math.min(next, flushDue - now);
    }

    /** Drops unsent records of revoked partitions. */
    void dropRevoked() {
        queue.dropRevoked();
        failing.dropRevoked();
        List<Claimed<R>> revoked =
                claimed.stream().filter(each -> !each.delivery().isActive()).toList();
        claimed.removeAll(revoked);
        revoked.forEach(each -> storeThenRequeue(each.delivery(), nanos.getAsLong(), REVOKED));
    }

    /** Stops sending requests. */
    void stop() {
        stopping = true;
        sender.cancelHarmlessAttempts();
    }

    boolean hasUnfinished(Set<PartitionAssignment> assignments) {
        return unfinished.keySet().stream()
                .anyMatch(delivery -> assignments.contains(delivery.pending().assignment()));
    }

    boolean hasUnfinished() {
        return !unfinished.isEmpty();
    }

    /** Whether a granted attempt has no recorded result yet. */
    boolean awaitsResults() {
        return unfinished.size() > limits.beingClaimed();
    }

    boolean hasFailing() {
        return !failing.isEmpty();
    }

    /** The records that will be sent again, and those that wait for them. */
    List<PendingRecord<R>> heldUp() {
        return queue.heldUp(failing.all());
    }

    /**
     * Has the store write the claims and results that it has collected: at once if no claimed request waits or a new
     * claim needs it, and otherwise {@link #RESULT_WAIT} after the last write.
     */
    private void flushIfDue(long now) {
        if (claimed.isEmpty() || now - flushDue >= 0) {
            store.flush();
            flushDue = now + RESULT_WAIT;
        }
    }

    private boolean isStopped() {
        return stopping || results.stopped();
    }

    // QUEUED and PREPARING

    private void beginNext(long now) {
        while (!isStopped() && !preparing && limits.canClaim(claimed.size(), now)) {
            // A probe is a single request that tests whether the endpoint works again, after several records failed.
            boolean needsProbe = health.isProbing() && health.allFail();
            Optional<Delivery<R>> next = needsProbe ? queue.nextProbe(now) : queue.next(now);
            if (next.isEmpty()) {
                return;
            }
            if (!claimsLate) {
                // A request can't be sent until its claim is written. A late claim only reads, and needs no write.
                flushDue = now;
            }
            begin(next.get(), now);
        }
    }

    /**
     * Prepares the sender before the request is recorded. Otherwise its outcome would be unknown if the process died
     * meanwhile.
     */
    private void begin(Delivery<R> delivery, long now) {
        delivery.moveTo(DeliveryState.PREPARING);
        preparing = true;
        sender.prepare(
                delivery,
                () -> {
                    preparing = false;
                    claim(delivery);
                },
                failure -> onPrepareFailed(delivery, failure, now));
    }

    private void onPrepareFailed(Delivery<R> delivery, AttemptResult failure, long began) {
        preparing = false;
        health.failed(delivery, failure, began, nanos.getAsLong());
        // This counts towards record.max.attempts. Without a request, there is no response for failures().add to judge.
        delivery.failures().countAttempt(failure);
        // noAttemptLeft is empty while decideUnknown must decide about a doubt. It uses the time only to see whether
        // the endpoint still knows the idempotency key of the request in doubt.
        if (policy.noAttemptLeft(delivery, began).isPresent()) {
            // Only the store can say whether the record is a duplicate. If it isn't one, onGiven asks again and
            // stores the rejection, unless the claim has found a doubt for decideUnknown.
            claim(delivery);
        } else {
            endTurnAndRequeue(
                    delivery, reportFailureAndGetDueTime(delivery, failure, nanos.getAsLong()), failure.message());
        }
    }

    // CLAIMING

    private void claim(Delivery<R> delivery) {
        long now = nanos.getAsLong();
        if (isStopped() || !delivery.isActive()) {
            endTurnAndRequeue(delivery, now, "the task is stopping");
            return;
        }
        delivery.moveTo(DeliveryState.CLAIMING);
        DeliveryAttempt attempt = attempts.of(delivery);
        limits.claimBegan(attempt.request().body().length);
        unfinished.put(delivery, attempt);
        store.claim(attempt, answer -> {
            limits.claimEnded(attempt.request().body().length);
            onClaimed(delivery, answer, now);
        });
    }

    /**
     * Acts on the store's answer, for which {@link EventAttempts#errorFor} lists the rejections. Without one, a record
     * that is {@code TooOld} is skipped, and one whose event is {@code Taken} is requeued.
     *
     * @param asked when the store was asked; the lease has begun no earlier
     */
    private void onClaimed(Delivery<R> delivery, ClaimResponse answer, long asked) {
        if (!(answer instanceof ClaimResponse.Given)) {
            // The queue alternates between new records and retries. This record needs no request, so a new one comes
            // next; otherwise each record in a run of duplicates would wait for a failing retry.
            queue.preferNewRecordNext();
        }
        if (answer instanceof ClaimResponse.Sent sent) {
            onDuplicate(delivery, unfinished.get(delivery), sent);
            return;
        }
        Optional<RecordException> rejection = attempts.errorFor(delivery, unfinished.get(delivery), answer);
        if (rejection.isPresent()) {
            endTurnWithRejection(delivery, rejection.get());
        } else if (answer instanceof ClaimResponse.Given given) {
            onGiven(delivery, given, asked);
        } else if (answer instanceof ClaimResponse.TooOld) {
            endTurnWithOutcome(delivery, Outcome.FILTERED);
        } else {
            endTurnAndRequeue(delivery, nanos.getAsLong() + CLAIM_RETRY, "another attempt has claimed its event");
        }
    }

    private void onGiven(Delivery<R> delivery, ClaimResponse.Given given, long asked) {
        // This takes over the store's doubt and attempt number, and resets hasSentRequest() for this turn.
        delivery.beginAttempt(unfinished.get(delivery), given, asked, nanos.getAsLong());
        Optional<RecordException> exhausted = policy.noAttemptLeft(delivery, asked);
        if (exhausted.isPresent()) {
            storeThenReject(delivery, exhausted.get());
        } else if (delivery.isActive()) {
            delivery.moveTo(DeliveryState.CLAIMED);
            claimed.add(new Claimed<>(delivery, asked + DeliveryConfig.SEND_WITHIN.toNanos()));
            sendClaimed();
        } else {
            // The event is released at once, because the partition's new task waits for it.
            storeThenRequeue(delivery, asked, REVOKED);
        }
    }

    private void onDuplicate(Delivery<R> delivery, DeliveryAttempt attempt, ClaimResponse.Sent sent) {
        Optional<RecordException> rejection = attempts.errorFor(delivery, attempt, sent);
        if (rejection.isPresent()) {
            endTurnWithRejection(delivery, rejection.get());
        } else {
            sender.delivered(delivery);
            endTurnWithOutcome(delivery, Outcome.DUPLICATE);
        }
    }

    // CLAIMED

    /**
     * Sends or gives up the waiting requests until the limit is reached. Only {@link #proceed} and a granted claim lead
     * here. Each request leaves {@link #claimed} before it is handled, so no callback can handle it twice.
     */
    private void sendClaimed() {
        while (!claimed.isEmpty()) {
            long now = nanos.getAsLong();
            if (!maySend(claimed.element(), now)) {
                storeThenRequeue(
                        claimed.remove().delivery(), now, "its lease ends too soon, or no request may be sent now");
            } else if (limits.canSend()) {
                send(claimed.remove().delivery(), now);
            } else {
                return;
            }
        }
    }

    private boolean maySend(Claimed<R> request, long now) {
        return !isStopped()
                && request.delivery().isActive()
                && sender.isReady()
                && health.pauseLeft(now) <= 0 // the requests per second were limited before the claim
                && request.sendBefore() - now > 0;
    }

    private void send(Delivery<R> delivery, long now) {
        if (policy.isHarmlessToSend(delivery, now)) {
            sendRequest(delivery, now);
        } else if (delivery.page().isPresent()) {
            storeUnknownThenFailAtPage(delivery);
        } else {
            decideUnknown(delivery, now);
        }
    }

    /**
     * Decides what to do if an earlier attempt may have been processed, and the endpoint wouldn't recognise another
     * one.
     */
    private void decideUnknown(Delivery<R> delivery, long now) {
        switch (unknownRequests.report(delivery)) {
            case RESEND -> {
                delivery.clearDoubt();
                sendRequest(delivery, now);
            }
            // The sender asks the endpoint whether it has processed the request, and clears the doubt if it hasn't.
            case RECONCILE -> sender.reconcile(delivery, beginRequest(delivery, now));
            case SKIP ->
                storeFailure(delivery, RequestStatus.UNKNOWN, () -> endTurnWithOutcome(delivery, Outcome.FILTERED));
            case FAIL ->
                storeFailure(
                        delivery,
                        RequestStatus.UNKNOWN,
                        () -> endTurnWithRejection(delivery, unknownRequests.failure(delivery)));
        }
    }

    /** Only an attempt that gets here has sent a request; a question to {@code sender.reconcile} is none. */
    private void sendRequest(Delivery<R> delivery, long now) {
        delivery.rememberRequestSent();
        sender.send(delivery, beginRequest(delivery, now));
    }

    // IN_FLIGHT

    /** Counts a request in flight, and returns what handles its result. */
    private Consumer<AttemptResult> beginRequest(Delivery<R> delivery, long sent) {
        delivery.moveTo(DeliveryState.IN_FLIGHT);
        InFlightLimit.Work work = limits.requestBegan(sent);
        return result -> {
            long now = nanos.getAsLong();
            limits.requestEnded(work, result, now - sent);
            if (result.outcome().isSuccess()) {
                onSuccess(delivery, result, sent, now);
            } else {
                onFailure(delivery, result, sent, now);
            }
        };
    }

    private void onSuccess(Delivery<R> delivery, AttemptResult result, long sent, long now) {
        boolean applied = result.outcome() == AttemptOutcome.DELIVERED;
        hasConfirmedRequest |= applied && delivery.hasSentRequest();
        health.succeeded(result.pause(), sent, now);
        sender.delivered(delivery);
        storeResult(
                delivery,
                RequestStatus.SENT,
                applied ? result.excerpt() : Optional.empty(),
                () -> endTurnWithOutcome(delivery, applied ? Outcome.APPLIED : Outcome.DUPLICATE));
    }

    private void onFailure(Delivery<R> delivery, AttemptResult result, long sent, long now) {
        if (result.mayBeDone()) {
            delivery.addDoubt(sent, now, result);
        }
        if (result.outcome() == AttemptOutcome.CONTRADICTED) {
            RecordException failure = unknownRequests.failureAtContradiction(result);
            storeFailure(delivery, RequestStatus.UNKNOWN, () -> endTurnWithRejection(delivery, failure));
            return;
        }
        if (delivery.page().isPresent() && !(hasConfirmedRequest && policy.isHarmlessToSend(delivery, now))) {
            storeUnknownThenFailAtPage(delivery);
            return;
        }
        if (result.atOnce()) {
            // Such a result needs no pause before the next attempt, and doesn't count as a failure.
            storeThenRequeue(delivery, now, result.message());
            return;
        }
        health.failed(delivery, result, sent, now);
        countFailureOfRecord(delivery, result, sent, now);
        Optional<RecordException> rejection = rejectionAfterFailure(delivery, result, now);
        if (rejection.isPresent()) {
            storeThenReject(delivery, rejection.get());
        } else if (!isStopped() && unknownRequests.endsAttempts() && !policy.isHarmlessToSend(delivery, now)) {
            // behavior.on.unknown says to skip or to fail, which needs no pause and no further claim.
            decideUnknown(delivery, now);
        } else {
            storeThenRequeue(delivery, reportFailureAndGetDueTime(delivery, result, now), result.message());
        }
    }

    /**
     * {@code add} counts towards the limit on refusals and {@code record.retry.timeout.ms}, unless an outage explains
     * the failure. {@code countAttempt} counts towards {@code record.max.attempts}, which a question to
     * {@code sender.reconcile} doesn't use up.
     */
    private void countFailureOfRecord(Delivery<R> delivery, AttemptResult result, long sent, long now) {
        delivery.failures().add(result, health, sent, now);
        if (delivery.hasSentRequest()) {
            delivery.failures().countAttempt(result);
        }
    }

    private Optional<RecordException> rejectionAfterFailure(Delivery<R> delivery, AttemptResult result, long now) {
        // Present once the task's time for retries is over. The policy may then reject a record whose address wasn't
        // found, instead of waiting for that address until the task fails.
        Optional<Failures> aboutToFailTask = failing.oldestAtTimeout(now);
        return policy.rejectionAfter(delivery, result, aboutToFailTask).or(() -> policy.noAttemptLeft(delivery, now));
    }

    private long reportFailureAndGetDueTime(Delivery<R> delivery, AttemptResult result, long now) {
        try {
            failing.add(delivery, result, policy.advice(result), now);
        } catch (ConnectException timeout) {
            results.fail(timeout); // the thread continues, to record the requests in flight
        }
        Duration backoff = delivery.lengthenPause(/* withJitter= */ !policy.limitsAttempts());
        return now + Math.max(backoff.toNanos(), policy.requestedPause(result));
    }

    // STORING

    /**
     * {@code behavior.on.unknown} doesn't decide about a page. If the endpoint confirms with it, every request would be
     * repeated without end, and during maintenance every request would be skipped.
     */
    private void storeUnknownThenFailAtPage(Delivery<R> delivery) {
        RecordException failure = unknownRequests.failureAtPage(delivery.page().orElseThrow());
        storeFailure(delivery, RequestStatus.UNKNOWN, () -> endTurnWithRejection(delivery, failure));
    }

    private void storeThenReject(Delivery<R> delivery, RecordException rejection) {
        storeFailure(delivery, RequestStatus.REJECTED, () -> endTurnWithRejection(delivery, rejection));
    }

    /** Ends the attempt and its lease, and puts the record back into the queue until {@code due}. */
    private void storeThenRequeue(Delivery<R> delivery, long due, String reason) {
        storeFailure(delivery, RequestStatus.NOT_DONE, () -> endTurnAndRequeue(delivery, due, reason));
    }

    /**
     * Stores a result other than {@code sent}. A request in doubt is stored as unknown, whatever {@code status} says.
     */
    private void storeFailure(Delivery<R> delivery, RequestStatus status, Runnable endTurn) {
        // Each claim increments the event's attempt number, which other tasks interpret as a new request in doubt. A
        // claim that has only found an earlier request in doubt, and has sent nothing, therefore reverts its increment.
        // Otherwise two tasks that call sender.reconcile for the same event would keep restarting each other's wait
        // before a "no" is trusted.
        if (delivery.takeBackNumberIfOnlyFoundDoubt()) {
            // The delivery has lowered its copy of the number. notSent() makes the store lower its own with the result.
            unfinished.put(delivery, unfinished.get(delivery).notSent());
        }
        storeResult(delivery, delivery.doubt().isPresent() ? RequestStatus.UNKNOWN : status, Optional.empty(), endTurn);
    }

    /**
     * Records the result and runs {@code endTurn}. If another task has claimed the event in the meantime, the record is
     * requeued instead.
     */
    private void storeResult(Delivery<R> delivery, RequestStatus status, Optional<String> response, Runnable endTurn) {
        delivery.moveTo(DeliveryState.STORING);
        store.storeResult(unfinished.get(delivery), status, response, recorded -> {
            if (recorded) {
                endTurn.run();
            } else {
                endTurnAndRequeue(
                        delivery, nanos.getAsLong() + CLAIM_RETRY, "another attempt has claimed its event meanwhile");
            }
        });
    }

    // The end of a turn: QUEUED again, or FINISHED

    private void endTurnWithOutcome(Delivery<R> delivery, Outcome outcome) {
        results.done(delivery.pending(), outcome);
        forget(delivery);
    }

    private void endTurnWithRejection(Delivery<R> delivery, RecordException rejection) {
        results.rejected(delivery.pending(), rejection);
        forget(delivery);
    }

    /** A record of a revoked partition is dropped instead. */
    private void endTurnAndRequeue(Delivery<R> delivery, long due, String reason) {
        if (delivery.isActive()) {
            delivery.moveTo(DeliveryState.QUEUED);
            unfinished.remove(delivery);
            if (LOG.isDebugEnabled()) {
                long millis =
                        Duration.ofNanos(Math.max(0, due - nanos.getAsLong())).toMillis();
                LOG.debug("Repeating {} in {} ms: {}", delivery.pending(), millis, reason);
            }
            delivery.retryAt(due);
            queue.again(delivery);
        } else {
            forget(delivery);
        }
    }

    private void forget(Delivery<R> delivery) {
        delivery.moveTo(DeliveryState.FINISHED);
        unfinished.remove(delivery);
        failing.remove(delivery);
        queue.finished(delivery);
    }
}
