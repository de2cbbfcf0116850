package io.effectivelyonce.sink.inspect;

import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Instant;
import java.util.Optional;

/**
 * The evidence that a sink's target has about one record, with a reason that contains no record data.
 *
 * @param at when the sink recorded the event, if it stores that; for {@link Finding#UNCOVERED}, the time of the table's
 *     first row
 * @param protectedUntil when the idempotency key that prevents a duplicate side effect may expire at the service
 * @param claimsBegan when the sink's claims began in the record's partition, if they begin at a later offset
 * @param rejected whether the delivery table shows only that the last attempt was rejected, and has no information
 *     about earlier attempts
 */
public record Evidence(
        Finding finding,
        String reason,
        Optional<Instant> at,
        Optional<Instant> protectedUntil,
        Optional<Instant> claimsBegan,
        boolean rejected) {

    public Evidence(Finding finding, String reason, Optional<Instant> at, Optional<Instant> protectedUntil) {
        this(finding, reason, at, protectedUntil, Optional.empty(), false);
    }

    public Evidence(Finding finding, String reason, Optional<Instant> at) {
        this(finding, reason, at, Optional.empty());
    }

    public Evidence(Finding finding, String reason) {
        this(finding, reason, Optional.empty());
    }

    public static Evidence tooOld(TooOldBehavior behavior, String reason) {
        Finding finding = switch (behavior) {
            case APPLY -> Finding.UNPROTECTED;
            case FAIL -> Finding.STOPS_TASK;
            case SKIP, REJECT -> Finding.TOO_OLD;
        };
        return new Evidence(finding, reason);
    }

    public Evidence withClaimsBegan(Instant time) {
        return new Evidence(finding, reason, at, protectedUntil, Optional.of(time), rejected);
    }

    public Evidence asRejected() {
        return new Evidence(finding, reason, at, protectedUntil, claimsBegan, true);
    }
}
