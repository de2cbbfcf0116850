package io.effectivelyonce.delivery.table;

import io.effectivelyonce.sink.event.Fingerprint;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** The parts of a record's request or email that the delivery queue and the delivery table need. */
public interface Request {
    /** Returns the ID under which the delivery table records the request; empty if the sink needs no IDs. */
    String eventId();

    /** Returns the bytes that the delivery table keeps while the request has no result. They are not a copy. */
    byte[] body();

    /** Returns a hash of what the endpoint gets, by which two events with one ID are told apart. */
    default long fingerprint() {
        return Fingerprint.of(body());
    }

    /** Returns the record's key, or empty if it has none. Requests with the same key are sent one after the other. */
    Optional<Object> recordKey();

    /** Returns whether the protocol says that repeating the request causes no duplicate side effect. */
    boolean isIdempotent();

    /** Returns whether the request has no place for its idempotency key. */
    default boolean omitsKey() {
        return false;
    }

    /** Returns whether the body of an earlier attempt shows that this attempt had no idempotency key. */
    default boolean lacksKey(byte[] earlierBody) {
        return false;
    }

    /**
     * Returns a record's key in a form that can be compared, also after its schema has changed. If two keys have the
     * same fingerprint, they only wait for each other.
     */
    static Optional<Object> keyOf(SinkRecord record) {
        return Optional.ofNullable(record.key()).map(Fingerprint::of);
    }
}
