package io.effectivelyonce.delivery;

/**
 * The state of a record in {@link Deliveries}. {@link #mayBecome} defines all transitions, and {@link Delivery#moveTo}
 * throws on any other. Each state's comment lists the methods of {@code Deliveries} that enter the state, and those
 * that act when its wait is over.
 */
enum DeliveryState {
    /**
     * The record waits until the previous record with its key has an outcome, or until its retry is due. From
     * {@code add} or {@code endTurnAndRequeue}, until {@code beginNext} takes it.
     */
    QUEUED,
    /**
     * The sender gets ready, as by fetching a token. From {@code begin}, until {@code onPrepareFailed} or the claim.
     */
    PREPARING,
    /** The store records that an attempt is about to send the request. From {@code claim}, until {@code onClaimed}. */
    CLAIMING,
    /** The attempt waits until fewer requests are in flight. From {@code onGiven}, until {@code sendClaimed}. */
    CLAIMED,
    /**
     * The sender sends the request, or asks what became of an earlier one. From {@code beginRequest}, until
     * {@code onSuccess} or {@code onFailure}.
     */
    IN_FLIGHT,
    /** The store records the attempt's result. From {@code storeResult}, until one of the {@code endTurn} methods. */
    STORING,
    /** The record has its outcome, or its partition was revoked. From {@code forget}. */
    FINISHED;

    boolean mayBecome(DeliveryState next) {
        boolean endsTurn = next == QUEUED || next == FINISHED;
        return switch (this) {
            // A duplicate that is found during a pause needs no turn.
            case QUEUED -> next == PREPARING || next == FINISHED;
            case PREPARING -> next == CLAIMING || endsTurn;
            // Only a claim that wasn't granted, or that rejects its record as outside the deduplication window, ends
            // without a stored result.
            case CLAIMING -> next == CLAIMED || next == STORING || endsTurn;
            case CLAIMED -> next == IN_FLIGHT || next == STORING;
            // So one claim never leads to two requests.
            case IN_FLIGHT -> next == STORING;
            case STORING -> endsTurn;
            case FINISHED -> false;
        };
    }
}
