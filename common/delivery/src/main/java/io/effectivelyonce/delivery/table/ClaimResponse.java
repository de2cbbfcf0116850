package io.effectivelyonce.delivery.table;

import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The delivery table's response when a task claims an event: whether the request may be sent. */
public sealed interface ClaimResponse {

    /**
     * The attempt is granted.
     *
     * @param attemptNumber its number in the table; 0 without a table
     * @param tooOld present if the record is sent although it is outside the deduplication window
     */
    record Given(int attemptNumber, Optional<Doubt> doubt, Optional<TooOld> tooOld, boolean wasRejected)
            implements ClaimResponse {}

    /**
     * An earlier attempt may have been processed.
     *
     * @param age the time since the first such attempt
     * @param body the body that it had
     * @param sentEvent the ID of another event, which the endpoint has processed
     */
    record Doubt(Duration age, Optional<byte[]> body, Optional<String> sentEvent) {}

    /**
     * A request with this event ID has already been processed.
     *
     * @param recordTime the timestamp of the record for which it was sent, if that is stored
     */
    record Sent(Instant at, Optional<Instant> recordTime) implements ClaimResponse {}

    /** The request was rejected, and only a redrive may send it again. */
    record Rejected() implements ClaimResponse {}

    /** Another task has claimed the request. */
    record Taken() implements ClaimResponse {}

    /** Nothing is known about the request, and it may have been forgotten. */
    record TooOld(TooOldBehavior behavior, String finding) implements ClaimResponse {
        boolean preventsSending() {
            return behavior != TooOldBehavior.APPLY;
        }
    }

    /** The topic was read by another connector, or with other IDs, so the task must stop. */
    record Refused(String message) implements ClaimResponse {}

    /** The database can't store the event ID or the body. The message contains no value. */
    record Unwritable(String message) implements ClaimResponse {}
}
