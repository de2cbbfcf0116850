package io.effectivelyonce.delivery.table;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows of a delivery table in memory. The shipped rules of {@link LockedRows} decide what attempts and results do
 * to them.
 */
final class MemoryTable {
    record Stored(DeliveryRow row, Optional<byte[]> request) {}

    /** The rows by event id. */
    final Map<String, Stored> rows = new TreeMap<>();

    /** Applies a transaction at once. */
    DeliveryTable.Written write(TableWork work, Duration lease, boolean resendsRejected, Instant time) {
        try {
            return new Transaction(time).apply(work, lease, new HashMap<>(), resendsRejected);
        } catch (SQLException e) {
            throw new AssertionError("there is no database", e);
        }
    }

    MemoryTable copy() {
        MemoryTable copy = new MemoryTable();
        copy.rows.putAll(rows);
        return copy;
    }

    /** Copies the rows that this work claims. */
    MemoryTable copyFor(TableWork work) {
        MemoryTable copy = new MemoryTable();
        work.claimRequests()
                .forEach(request -> copy.rows.computeIfAbsent(request.attempt().eventId(), rows::get));
        return copy;
    }

    /** Sets the status of a row, as an operator does. */
    void decide(String event, RequestStatus status, Instant time) {
        Stored stored = rows.getOrDefault(event, new Stored(DeliveryRow.absent(time), Optional.empty()));
        rows.put(event, new Stored(stored.row().withResult(status, time), stored.request()));
    }

    private final class Transaction extends LockedRows {
        private final Instant time;

        Transaction(Instant time) {
            this.time = time;
        }

        @Override
        Instant now() {
            return time;
        }

        @Override
        Optional<DeliveryRow> get(String eventId) {
            return Optional.ofNullable(rows.get(eventId)).map(Stored::row);
        }

        @Override
        void put(Change change) {
            Optional<byte[]> stored = storedRequest(change.eventId());
            Optional<byte[]> request = switch (change.row().status()) {
                case SENT, REJECTED -> Optional.empty();
                default ->
                    change.row().inDoubtSince().isPresent()
                            ? stored.or(change::request)
                            : change.request().or(() -> stored);
            };
            rows.put(change.eventId(), new Stored(change.row(), request));
        }

        @Override
        Optional<byte[]> storedRequest(String eventId) {
            return Optional.ofNullable(rows.get(eventId)).flatMap(Stored::request);
        }

        @Override
        Optional<String> sentEvent() {
            return rows.keySet().stream()
                    .filter(event -> rows.get(event).row().status() == RequestStatus.SENT)
                    .max(Comparator.naturalOrder());
        }
    }
}
