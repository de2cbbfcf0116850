package io.effectivelyonce.delivery.table;

import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Uses a record's timestamp to decide whether a record without a row in the delivery table is outside the deduplication
 * window.
 *
 * @param began when the table began to record the requests of this consumer
 * @param cutoff the time before which results were deleted
 */
record AgeCheck(AgeLimits limits, Instant began, Instant cutoff, InstantSource clock) {
    AgeCheck(AgeLimits limits, Instant began, Instant cutoff) {
        this(limits, began, cutoff, InstantSource.system());
    }

    /** The events of these attempts that are outside the deduplication window unless they have a row. */
    Map<String, ClaimResponse.TooOld> tooOld(TableWork work) {
        Map<String, ClaimResponse.TooOld> tooOld = new HashMap<>();
        for (TableWork.ClaimRequest request : work.claimRequests()) {
            check(request.attempt())
                    .ifPresent(found -> tooOld.put(request.attempt().eventId(), found));
        }
        return tooOld;
    }

    Optional<ClaimResponse.TooOld> check(DeliveryAttempt attempt) {
        return attempt.restamped() ? ofUnknownAge() : attempt.recordTime().flatMap(this::check);
    }

    /** The record may be of any age. It isn't skipped or rejected for that, because it may be young as well. */
    private Optional<ClaimResponse.TooOld> ofUnknownAge() {
        return check(Instant.EPOCH)
                .map(ifOld -> new ClaimResponse.TooOld(
                        ifOld.behavior() == TooOldBehavior.APPLY ? TooOldBehavior.APPLY : TooOldBehavior.FAIL,
                        "the record's age is unknown, because a dead letter queue may have replaced its timestamp"
                                + " (effectively-once reapply reads the record from its own topic)"));
    }

    private Optional<ClaimResponse.TooOld> check(Instant time) {
        if (time.isBefore(cutoff) || isOlder(time, limits.retention())) {
            return tooOld(time, "and results from that time are no longer kept (" + DeliveryOptions.RETENTION + ")");
        }
        if (isOlder(time, limits.maxAge())) {
            return tooOld(time, "which is longer ago than " + DeliveryOptions.MAX_AGE);
        }
        if (time.isBefore(began) && isOlder(time, limits.keyWindow())) {
            return tooOld(
                    time,
                    "which is longer ago than " + limits.keyWindowName() + ", and no " + DeliveryOptions.TABLE
                            + " reaches back that far");
        }
        return Optional.empty();
    }

    private boolean isOlder(Instant time, Optional<Duration> limit) {
        return limit.isPresent() && time.plus(limit.get()).isBefore(clock.instant());
    }

    private Optional<ClaimResponse.TooOld> tooOld(Instant time, String why) {
        return Optional.of(
                new ClaimResponse.TooOld(limits.behavior(), "the record has the timestamp " + time + ", " + why));
    }
}
