package io.effectivelyonce.delivery.table;

import io.effectivelyonce.delivery.config.AgeLimits;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The request store for sinks without a delivery table. It knows nothing about requests from other tasks or earlier
 * runs.
 */
public final class NoRequestStore implements RequestStore {
    private final AgeCheck ages;

    public NoRequestStore(AgeLimits limits) {
        this(limits, InstantSource.system());
    }

    public NoRequestStore(AgeLimits limits, InstantSource clock) {
        this.ages = new AgeCheck(limits, Instant.MAX, Instant.MIN, clock);
    }

    @Override
    public void claim(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
        Optional<ClaimResponse.TooOld> tooOld = ages.check(attempt);
        then.accept(
                tooOld.filter(ClaimResponse.TooOld::preventsSending).isPresent()
                        ? tooOld.get()
                        : new ClaimResponse.Given(0, Optional.empty(), tooOld, false));
    }

    @Override
    public void lookUp(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
        claim(attempt, then);
    }

    @Override
    public void storeResult(
            DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {
        then.accept(true);
    }

    public Optional<ClaimResponse.TooOld> tooOld(DeliveryAttempt attempt) {
        return ages.check(attempt);
    }
}
