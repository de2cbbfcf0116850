package io.effectivelyonce.http.delivery;

import java.util.function.Consumer;

/** Makes the attempts of {@link Deliveries}. Used only by the delivery thread, on which the callbacks also run. */
interface Sender {

    /** Gets ready for an attempt, and calls one of the callbacks; immediately if there is nothing to do. */
    void prepare(Delivery delivery, Runnable ready, Consumer<AttemptResult> failed);

    /** Whether an attempt is possible without another {@link #prepare}. */
    boolean isReady();

    /** Sends the request once. */
    void send(Delivery delivery, Consumer<AttemptResult> then);

    /** Asks whether an earlier attempt was processed. If it wasn't, the delivery is no longer in doubt. */
    void reconcile(Delivery delivery, Consumer<AttemptResult> then);

    /** To be called for each request that the receiver has processed, at whatever time. */
    void delivered(Delivery delivery);
}
