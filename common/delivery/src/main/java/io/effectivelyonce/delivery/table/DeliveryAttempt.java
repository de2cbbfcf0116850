package io.effectivelyonce.delivery.table;

import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * One attempt to send a request, for which a task claims the event's row in the delivery table.
 *
 * @param id a unique ID for each attempt, stored in the column {@code claim}. It is a UUIDv7 that contains the record's
 *     timestamp, so that any delivery table can store the timestamp
 * @param counts false if its request was not sent. If an earlier attempt is in doubt, the result then reverts this
 *     attempt
 * @param restamped whether the record's age is unknown, because it is a {@link RestampedRecord}
 */
public record DeliveryAttempt(
        String consumer, String topic, Request request, UUID id, boolean counts, boolean restamped) {
    private static final int TIME_SHIFT = 16;
    private static final long VERSION_7 = 0x7000;

    public static DeliveryAttempt of(String consumer, Request request, SinkRecord record) {
        boolean restamped = record instanceof RestampedRecord;
        long millis = record.timestamp() == null || restamped ? 0 : record.timestamp();
        long time = Long.numberOfLeadingZeros(millis) < TIME_SHIFT ? 0 : millis << TIME_SHIFT;
        long variantAndRandom = Long.MIN_VALUE | (ThreadLocalRandom.current().nextLong() >>> 2);
        return new DeliveryAttempt(
                consumer,
                record.originalTopic(),
                request,
                new UUID(time | VERSION_7, variantAndRandom),
                true,
                restamped);
    }

    public DeliveryAttempt notSent() {
        return new DeliveryAttempt(consumer, topic, request, id, false, restamped);
    }

    String eventId() {
        return request.eventId();
    }

    /** The record's timestamp; empty if it has none, or only one that a dead letter queue has assigned. */
    public Optional<Instant> recordTime() {
        return recordTime(id);
    }

    /** The same for a stored ID. Ids of the table's first format contain none. */
    static Optional<Instant> recordTime(UUID id) {
        long millis = id.getMostSignificantBits() >>> TIME_SHIFT;
        return id.version() == 7 && millis > 0 ? Optional.of(Instant.ofEpochMilli(millis)) : Optional.empty();
    }
}
