package io.effectivelyonce.sink.inspect;

import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Instant;
import java.util.Optional;

/**
 * A finding with its reason, which contains no value of the record.
 *
 * @param at when it was recorded, if the sink stores that; for {@link Finding#UNCOVERED}, when the table's first row was
 * @param protectedUntil when the service may forget the key that prevents a second effect
 */
public record Evidence(Finding finding, String reason, Optional<Instant> at, Optional<Instant> protectedUntil) {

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
}
