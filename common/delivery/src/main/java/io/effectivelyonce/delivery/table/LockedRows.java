package io.effectivelyonce.delivery.table;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Rows of one consumer that a transaction has read, and locked if it will write them. It applies claims and results to
 * them by the rules of {@link DeliveryRow}.
 */
abstract class LockedRows {
    /**
     * The new state of a row. A stored body stays only while an attempt is in doubt, so that a corrected template takes
     * effect.
     *
     * @param request the body of a claim's request
     */
    record Change(String eventId, DeliveryRow row, Optional<byte[]> request, Optional<String> response) {}

    /** The server's time after the rows were locked. */
    abstract Instant now();

    /** The row with the changes so far. */
    abstract Optional<DeliveryRow> get(String eventId);

    abstract void put(Change change);

    abstract Optional<byte[]> storedRequest(String eventId) throws SQLException;

    /** The id of an event that the receiver has processed. */
    abstract Optional<String> sentEvent() throws SQLException;

    /** Applies the results and then the claims, as {@link DeliveryTable#write} describes. */
    final DeliveryTable.Written apply(
            TableWork work, Duration lease, Map<String, ClaimResponse.TooOld> tooOld, boolean resendsRejected)
            throws SQLException {
        Map<String, Optional<UUID>> results = settle(work.results());
        Map<String, ClaimResponse> answers = new HashMap<>();
        for (TableWork.Request request : work.requests()) {
            String event = request.claim().eventId();
            answers.put(event, claim(request.claim(), lease, Optional.ofNullable(tooOld.get(event)), resendsRejected));
        }
        return new DeliveryTable.Written(results, answers);
    }

    private Map<String, Optional<UUID>> settle(List<TableWork.Result> results) {
        Map<String, Optional<UUID>> recorded = new HashMap<>();
        for (TableWork.Result result : results) {
            Claim claim = result.claim();
            DeliveryRow row = get(claim.eventId()).orElseGet(() -> DeliveryRow.lost(claim.id(), now()));
            if (row.accepts(claim, result.status())) {
                put(new Change(
                        claim.eventId(),
                        (claim.counts() ? row : row.withoutAttempt(claim.id())).settled(result.status(), now()),
                        Optional.empty(),
                        result.response()));
                recorded.put(claim.eventId(), row.attempt() > 0 ? Optional.of(row.claim()) : Optional.empty());
            }
        }
        return recorded;
    }

    /** A record that is too old gets no new row, by which it would pass as known the next time. */
    private ClaimResponse claim(
            Claim claim, Duration lease, Optional<ClaimResponse.TooOld> tooOld, boolean resendsRejected)
            throws SQLException {
        Optional<DeliveryRow> known = get(claim.eventId());
        if (known.isEmpty()
                && tooOld.filter(ClaimResponse.TooOld::preventsSending).isPresent()) {
            return tooOld.get();
        }
        DeliveryRow before = known.orElseGet(() -> DeliveryRow.absent(now()));
        Optional<ClaimResponse> refusal = before.refusal(claim.id(), resendsRejected, now());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        DeliveryRow row = before.claimed(claim.id(), lease, now());
        put(new Change(claim.eventId(), row, Optional.ofNullable(claim.request().body()), Optional.empty()));
        return new ClaimResponse.Given(
                row.attempt(),
                doubt(claim, row),
                tooOld.filter(found -> row.attempt() == 1 && !found.preventsSending()),
                before.status() == RequestStatus.REJECTED);
    }

    private Optional<ClaimResponse.Doubt> doubt(Claim claim, DeliveryRow row) throws SQLException {
        return row.inDoubtSince().isEmpty()
                ? Optional.empty()
                : Optional.of(new ClaimResponse.Doubt(
                        Duration.between(row.inDoubtSince().get(), now()),
                        storedRequest(claim.eventId()),
                        sentEvent()));
    }
}
