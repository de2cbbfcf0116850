package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.delivery.table.RequestStore;

/**
 * Finds duplicates among the queued records while sending is paused, by looking them up in the request store. A failing
 * record holds back the committed offset, so after a restart the task rereads every later record. Records that were
 * already sent don't need the endpoint, and would otherwise fill the task's buffer and keep it from reading new ones.
 * Used only by the delivery thread.
 */
final class DuplicateFinder<R extends Request> {
    private static final int BATCH_SIZE = 500;

    /** Sets the outcome of a duplicate. The queue no longer offers the record. */
    interface Listener<R extends Request> {
        void found(Delivery<R> duplicate, DeliveryAttempt attempt, ClaimResponse.Sent sent);
    }

    private final DeliveryQueue<R> queue;
    private final EventAttempts attempts;
    private final RequestStore store;
    private final Listener<R> listener;
    private int unanswered;

    DuplicateFinder(DeliveryQueue<R> queue, EventAttempts attempts, RequestStore store, Listener<R> listener) {
        this.queue = queue;
        this.attempts = attempts;
        this.store = store;
        this.listener = listener;
    }

    /** Looks up the next records, unless the last ones have no answer yet. It writes nothing. */
    void proceed() {
        if (unanswered > 0) {
            return;
        }
        for (Delivery<R> delivery : queue.nextToLookUp(BATCH_SIZE)) {
            DeliveryAttempt attempt = attempts.of(delivery);
            unanswered++;
            store.lookUp(attempt, answer -> {
                unanswered--;
                if (answer instanceof ClaimResponse.Sent sent && queue.takeLookedUp(delivery)) {
                    listener.found(delivery, attempt, sent);
                }
            });
        }
    }
}
