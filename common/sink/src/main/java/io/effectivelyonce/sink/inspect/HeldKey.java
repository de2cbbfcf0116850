package io.effectivelyonce.sink.inspect;

import io.effectivelyonce.sink.event.Fingerprint;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Identifies a blocked key: a record's original topic, and its key after the converter and the transforms. Only the
 * key's hash is stored, because two keys with the same hash would merely be blocked together.
 */
public record HeldKey(String topic, long hash) {
    /** Returns the key of a record, or empty if the record has none, and so has no order to keep. */
    public static Optional<HeldKey> of(SinkRecord record) {
        return record.key() == null
                ? Optional.empty()
                : Optional.of(new HeldKey(record.originalTopic(), Fingerprint.of(record.key())));
    }
}
