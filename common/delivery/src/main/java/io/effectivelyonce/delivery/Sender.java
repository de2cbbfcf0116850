package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.table.Request;
import java.util.function.Consumer;

/** Performs the attempts for {@link Deliveries}. Used only by the delivery thread, on which the callbacks also run. */
public interface Sender<R extends Request> {

    /** Gets ready for an attempt, and calls one of the callbacks; immediately if there is nothing to do. */
    void prepare(Delivery<R> delivery, Runnable ready, Consumer<AttemptResult> failed);

    /** Whether an attempt is possible without another {@link #prepare}. */
    boolean isReady();

    /** Sends the request once. */
    void send(Delivery<R> delivery, Consumer<AttemptResult> then);

    /** Asks whether an earlier attempt was processed. If it wasn't, the delivery is no longer in doubt. */
    default void reconcile(Delivery<R> delivery, Consumer<AttemptResult> then) {
        throw new UnsupportedOperationException("this sink rejects behavior.on.unknown=reconcile");
    }

    /** To be called for each request that the endpoint has processed, at whatever time. */
    default void delivered(Delivery<R> delivery) {}

    /** Says what the causes in this sender's results mean. */
    Statuses statuses();

    /** Cancels the attempts in flight. Any thread may call this method. */
    void close();

    /** Cancels the attempts that the endpoint can't have processed yet, because the task is stopping. */
    default void cancelHarmlessAttempts() {}
}
