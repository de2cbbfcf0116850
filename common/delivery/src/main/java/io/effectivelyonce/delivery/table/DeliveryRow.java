package io.effectivelyonce.delivery.table;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of a request, and the rules by which attempts and results change it. {@link ClaimStatement} and
 * {@link ResultStatement} have the same rules in PostgreSQL's SQL.
 *
 * @param attemptNumber the column {@code attempt}; 0 in a row that no task has claimed
 * @param attemptId the column {@code claim}
 * @param inDoubtSince since when an earlier attempt may have been processed
 */
record DeliveryRow(
        RequestStatus status,
        int attemptNumber,
        UUID attemptId,
        Instant leaseUntil,
        Optional<Instant> inDoubtSince,
        Instant updatedAt) {

    /** The state of a request without a row. */
    static DeliveryRow absent(Instant now) {
        return new DeliveryRow(RequestStatus.NOT_DONE, 0, new UUID(0, 0), now, Optional.empty(), now);
    }

    boolean isLeased(Instant now) {
        return status == RequestStatus.SENDING && !leaseUntil.isBefore(now);
    }

    /** Why an attempt is not granted; empty if it is. */
    Optional<ClaimResponse> whyNotGranted(UUID id, boolean resendsRejected, Instant now) {
        if (status == RequestStatus.SENT) {
            return Optional.of(new ClaimResponse.Sent(updatedAt, DeliveryAttempt.recordTime(attemptId)));
        }
        if (status == RequestStatus.REJECTED && !resendsRejected) {
            return Optional.of(new ClaimResponse.Rejected());
        }
        return isLeased(now) && !attemptId.equals(id) ? Optional.of(new ClaimResponse.Taken()) : Optional.empty();
    }

    DeliveryRow claimed(UUID id, Duration lease, Instant now) {
        boolean repeated = attemptId.equals(id);
        boolean inDoubt = status == RequestStatus.SENDING || status == RequestStatus.UNKNOWN;
        return new DeliveryRow(
                RequestStatus.SENDING,
                repeated ? attemptNumber : attemptNumber + 1,
                id,
                now.plus(lease),
                repeated ? inDoubtSince : doubt(inDoubt),
                now);
    }

    /**
     * What was or may have been processed is recorded even if its attempt is no longer in the row. So is the rejection
     * of a request that waits, if it was rejected before its attempt was written.
     */
    boolean accepts(DeliveryAttempt attempt, RequestStatus result) {
        UUID id = attempt.id();
        return (result == RequestStatus.REJECTED && status == RequestStatus.NOT_DONE && !attempt.counts())
                || (attemptId.equals(id) && (status == RequestStatus.SENDING || status == result))
                || (result == RequestStatus.SENT && status != RequestStatus.SENT)
                || (result == RequestStatus.UNKNOWN
                        && (status == RequestStatus.NOT_DONE || status == RequestStatus.REJECTED));
    }

    /** The state of a request whose attempt the database has lost. */
    static DeliveryRow lost(UUID attemptId, Instant now) {
        return new DeliveryRow(RequestStatus.SENDING, 0, attemptId, now, Optional.empty(), now);
    }

    /** Takes back the number of an attempt that has sent nothing, before its result is applied. */
    DeliveryRow withoutAttempt(UUID id) {
        return status == RequestStatus.SENDING && attemptId.equals(id) && attemptNumber > 1
                ? new DeliveryRow(status, attemptNumber - 1, attemptId, leaseUntil, inDoubtSince, updatedAt)
                : this;
    }

    DeliveryRow withResult(RequestStatus result, Instant now) {
        return new DeliveryRow(
                result, attemptNumber, attemptId, leaseUntil, doubt(result == RequestStatus.UNKNOWN), now);
    }

    private Optional<Instant> doubt(boolean inDoubt) {
        return inDoubt ? Optional.of(inDoubtSince.orElse(updatedAt)) : Optional.empty();
    }
}
