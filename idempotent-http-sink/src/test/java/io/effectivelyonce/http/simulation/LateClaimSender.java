package io.effectivelyonce.http.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.delivery.AttemptOutcome;
import io.effectivelyonce.delivery.AttemptResult;
import io.effectivelyonce.delivery.Delivery;
import io.effectivelyonce.delivery.Sender;
import io.effectivelyonce.delivery.Statuses;
import io.effectivelyonce.delivery.table.RequestStore;
import io.effectivelyonce.http.delivery.HttpStatuses;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.httpcommon.HttpResult;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Takes the steps of the SMTP sink's sender on the virtual clock: an upload without an effect, the commit of the
 * attempt, and a last step that has the effect.
 */
final class LateClaimSender implements Sender<DeliveryRequest> {
    /** The method of the request that stands for a mail without its final dot. */
    static final String UPLOAD = "UPLOAD";

    private static final long CLAIM_TIME = 5 * SECOND;
    private static final AttemptResult NOT_CLAIMED =
            AttemptResult.of(AttemptOutcome.DELAYED, "none", "not claimed").atOnceIf(true);

    private final String task;
    private final Scheduler clock;
    private final BiConsumer<SimulatedSender.Request, Consumer<HttpResult>> receiver;
    private final Executor thread;
    private final RequestStore store;
    private boolean closed;

    LateClaimSender(
            String task,
            Scheduler clock,
            BiConsumer<SimulatedSender.Request, Consumer<HttpResult>> receiver,
            Executor thread,
            RequestStore store) {
        this.task = task;
        this.clock = clock;
        this.receiver = receiver;
        this.thread = thread;
        this.store = store;
    }

    @Override
    public void prepare(Delivery<DeliveryRequest> delivery, Runnable ready, Consumer<AttemptResult> failed) {
        ready.run();
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void send(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        exchange(UPLOAD, delivery, uploaded -> {
            if (!uploaded.outcome().isSuccess()) {
                then.accept(uploaded);
            } else if (delivery.isActive()) {
                complete(delivery, then);
            } else {
                then.accept(NOT_CLAIMED);
            }
        });
    }

    private void complete(Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        long asked = clock.nanoTime();
        store.confirm(
                delivery.attempt(),
                granted -> thread.execute(() -> {
                    if (granted && !closed && clock.nanoTime() - asked < CLAIM_TIME) {
                        exchange(delivery.request().method(), delivery, then);
                    } else {
                        then.accept(NOT_CLAIMED);
                    }
                }));
    }

    private void exchange(String method, Delivery<DeliveryRequest> delivery, Consumer<AttemptResult> then) {
        receiver.accept(
                new SimulatedSender.Request(task, method, delivery.request().eventId(), Optional.empty(), ""),
                result -> thread.execute(() -> then.accept(classify(method, result))));
    }

    private static AttemptResult classify(String method, HttpResult result) {
        int status = result instanceof HttpResult.Response response ? response.status() : 0;
        String cause = status == 0 ? "none" : Integer.toString(status);
        return switch (status) {
            case 200 -> AttemptResult.delivered(cause);
            case 422 -> AttemptResult.of(AttemptOutcome.INVALID, cause, "no such recipient");
            case 452 -> AttemptResult.of(AttemptOutcome.DEFERRED, cause, "no room");
            case 429 -> AttemptResult.of(AttemptOutcome.THROTTLED, cause, "too many mails");
            default ->
                method.equals(UPLOAD)
                        ? AttemptResult.of(
                                status == 500 ? AttemptOutcome.FAILED : AttemptOutcome.BLOCKED, cause, "not taken")
                        : AttemptResult.inDoubt(AttemptOutcome.UNAVAILABLE, cause, "no reply");
        };
    }

    @Override
    public Statuses statuses() {
        return new HttpStatuses();
    }

    @Override
    public void close() {
        closed = true;
    }
}
