package io.effectivelyonce.delivery.table;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Records requests before they are sent, and their results afterwards. All callbacks run on the caller's thread.
 *
 * <p>To <em>claim</em> an event is to ask the store for a {@link DeliveryAttempt} to send its request. A granted
 * attempt has a <em>lease</em>, the time during which no other attempt may claim the event. The terms "in doubt" and
 * "too old" (outside the deduplication window) are defined in docs/getting-started/concepts.md#glossary.
 */
public interface RequestStore {

    /** Claims the event, which records that its request is about to be sent. */
    void claim(DeliveryAttempt attempt, Consumer<ClaimResponse> then);

    /** Finds the answer that an attempt would get, without writing anything. */
    void lookUp(DeliveryAttempt attempt, Consumer<ClaimResponse> then);

    /**
     * Makes sure that a granted attempt is committed and has a whole lease before it. Only a sink that claims late (see
     * {@code DeliveryConfig.claimsLate}) has to call this method.
     *
     * @param then gets false if the request must not be completed, because its row has changed since the attempt was
     *     granted
     */
    default void confirm(DeliveryAttempt attempt, Consumer<Boolean> then) {
        then.accept(true);
    }

    /**
     * Records the result.
     *
     * @param response the fields of the response that are kept, as JSON
     * @param then gets false if the result doesn't count, because another task has claimed the request in the meantime
     */
    void storeResult(DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then);

    /** Writes all attempts and results since the last call together. */
    default void flush() {}

    /**
     * Returns whether results can be written soon: the store has a database that accepts the credentials, doesn't hang,
     * and has been failing for a few seconds at most. Thread-safe.
     */
    default boolean isWritable() {
        return false;
    }

    /** Closes the store within {@code atMost}, and writes the remaining results if possible. */
    default void close(Duration atMost) {}
}
