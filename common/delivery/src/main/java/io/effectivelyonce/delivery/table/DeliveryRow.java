package io.effectivelyonce.delivery.table;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of a request, and the rules by which claims and results change it. {@link ClaimStatement} and
 * {@link ResultStatement} have the same rules in PostgreSQL's SQL.
 *
 * @param attempt 0 in a row that no claim has written
 * @param inDoubtSince since when an earlier attempt may have been processed
 */
record DeliveryRow(
        RequestStatus status,
        int attempt,
        UUID claim,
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

    /** Why a claim is not granted; empty if it is. */
    Optional<ClaimResponse> refusal(UUID id, boolean resendsRejected, Instant now) {
        if (status == RequestStatus.SENT) {
            return Optional.of(new ClaimResponse.Sent(updatedAt, Claim.recordTime(claim)));
        }
        if (status == RequestStatus.REJECTED && !resendsRejected) {
            return Optional.of(new ClaimResponse.Rejected());
        }
        return isLeased(now) && !claim.equals(id) ? Optional.of(new ClaimResponse.Taken()) : Optional.empty();
    }

    DeliveryRow claimed(UUID id, Duration lease, Instant now) {
        boolean repeated = claim.equals(id);
        boolean inDoubt = status == RequestStatus.SENDING || status == RequestStatus.UNKNOWN;
        return new DeliveryRow(
                RequestStatus.SENDING,
                repeated ? attempt : attempt + 1,
                id,
                now.plus(lease),
                repeated ? inDoubtSince : doubt(inDoubt),
                now);
    }

    /**
     * What was or may have been processed is recorded even if its claim is no longer in the row. So is the rejection of
     * a request that waits, if no claim was needed for that.
     */
    boolean accepts(Claim own, RequestStatus result) {
        UUID id = own.id();
        return (result == RequestStatus.REJECTED && status == RequestStatus.NOT_DONE && !own.counts())
                || (claim.equals(id) && (status == RequestStatus.SENDING || status == result))
                || (result == RequestStatus.SENT && status != RequestStatus.SENT)
                || (result == RequestStatus.UNKNOWN
                        && (status == RequestStatus.NOT_DONE || status == RequestStatus.REJECTED));
    }

    /** The state of a request whose claim the database has lost. */
    static DeliveryRow lost(UUID claim, Instant now) {
        return new DeliveryRow(RequestStatus.SENDING, 0, claim, now, Optional.empty(), now);
    }

    /** The state before a result, if its claim doesn't count as an attempt. */
    DeliveryRow withoutAttempt(UUID id) {
        return status == RequestStatus.SENDING && claim.equals(id) && attempt > 1
                ? new DeliveryRow(status, attempt - 1, claim, leaseUntil, inDoubtSince, updatedAt)
                : this;
    }

    DeliveryRow settled(RequestStatus result, Instant now) {
        return new DeliveryRow(result, attempt, claim, leaseUntil, doubt(result == RequestStatus.UNKNOWN), now);
    }

    private Optional<Instant> doubt(boolean inDoubt) {
        return inDoubt ? Optional.of(inDoubtSince.orElse(updatedAt)) : Optional.empty();
    }
}
