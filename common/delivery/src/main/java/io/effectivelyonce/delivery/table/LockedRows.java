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
 * Rows of one consumer that a transaction has read, and locked if it will write them. It applies attempts and results
 * to them by the rules of {@link DeliveryRow}.
 */
abstract class LockedRows {
    /**
     * The new state of a row. A stored body stays only while an attempt is in doubt, so that a corrected template takes
     * effect.
     *
     * @param request the body of an attempt's request
     */
    record Change(String eventId, DeliveryRow row, Optional<byte[]> request, Optional<String> response) {}

    /** The server's time after the rows were locked. */
    abstract Instant now();

    /** The row with the changes so far. */
    abstract Optional<DeliveryRow> get(String eventId);

    abstract void put(Change change);

    abstract Optional<byte[]> storedRequest(String eventId) throws SQLException;

    /** The ID of an event that the endpoint has processed. */
    abstract Optional<String> sentEvent() throws SQLException;

    /** Applies the results and then the attempts, as {@link DeliveryTable#write} describes. */
    final DeliveryTable.Written apply(
            TableWork work, Duration lease, Map<String, ClaimResponse.TooOld> tooOld, boolean resendsRejected)
            throws SQLException {
        Map<String, Optional<UUID>> results = storeResult(work.results());
        Map<String, ClaimResponse> answers = new HashMap<>();
        for (TableWork.ClaimRequest request : work.claimRequests()) {
            String event = request.attempt().eventId();
            answers.put(
                    event, claim(request.attempt(), lease, Optional.ofNullable(tooOld.get(event)), resendsRejected));
        }
        return new DeliveryTable.Written(results, answers);
    }

    private Map<String, Optional<UUID>> storeResult(List<TableWork.Result> results) {
        Map<String, Optional<UUID>> recorded = new HashMap<>();
        for (TableWork.Result result : results) {
            DeliveryAttempt attempt = result.attempt();
            DeliveryRow row = get(attempt.eventId()).orElseGet(() -> DeliveryRow.lost(attempt.id(), now()));
            if (row.accepts(attempt, result.status())) {
                put(new Change(
                        attempt.eventId(),
                        (attempt.counts() ? row : row.withoutAttempt(attempt.id())).withResult(result.status(), now()),
                        Optional.empty(),
                        result.response()));
                recorded.put(
                        attempt.eventId(), row.attemptNumber() > 0 ? Optional.of(row.attemptId()) : Optional.empty());
            }
        }
        return recorded;
    }

    /**
     * A record outside the deduplication window gets no new row, because that row would make it count as known the next
     * time.
     */
    private ClaimResponse claim(
            DeliveryAttempt attempt, Duration lease, Optional<ClaimResponse.TooOld> tooOld, boolean resendsRejected)
            throws SQLException {
        Optional<DeliveryRow> known = get(attempt.eventId());
        if (known.isEmpty()
                && tooOld.filter(ClaimResponse.TooOld::preventsSending).isPresent()) {
            return tooOld.get();
        }
        DeliveryRow before = known.orElseGet(() -> DeliveryRow.absent(now()));
        Optional<ClaimResponse> notGranted = before.whyNotGranted(attempt.id(), resendsRejected, now());
        if (notGranted.isPresent()) {
            return notGranted.get();
        }
        DeliveryRow row = before.claimed(attempt.id(), lease, now());
        put(new Change(
                attempt.eventId(), row, Optional.ofNullable(attempt.request().body()), Optional.empty()));
        return new ClaimResponse.Given(
                row.attemptNumber(),
                doubt(attempt, row),
                tooOld.filter(found -> row.attemptNumber() == 1 && !found.preventsSending()),
                before.status() == RequestStatus.REJECTED);
    }

    private Optional<ClaimResponse.Doubt> doubt(DeliveryAttempt attempt, DeliveryRow row) throws SQLException {
        return row.inDoubtSince().isEmpty()
                ? Optional.empty()
                : Optional.of(new ClaimResponse.Doubt(
                        Duration.between(row.inDoubtSince().get(), now()),
                        storedRequest(attempt.eventId()),
                        sentEvent()));
    }
}
