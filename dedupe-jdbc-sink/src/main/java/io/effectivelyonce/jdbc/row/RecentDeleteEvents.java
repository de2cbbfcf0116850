package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.sink.event.Fingerprint;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Remembers the Kafka keys of the latest delete events, to recognise the tombstones that merely follow those events.
 */
final class RecentDeleteEvents {
    /** A tombstone follows its event closely, so only this many of the latest events are remembered. */
    private static final int MAX_KEYS = 10_000;

    private final Set<Long> keys = new LinkedHashSet<>();

    void add(SinkRecord event) {
        keys.add(keyOf(event));
        if (keys.size() > MAX_KEYS) {
            keys.remove(keys.iterator().next());
        }
    }

    /** Forgets the delete event of this record's key, because the record brings the row back. */
    void remove(SinkRecord record) {
        if (!keys.isEmpty()) {
            keys.remove(keyOf(record));
        }
    }

    boolean precede(SinkRecord tombstone) {
        return keys.contains(keyOf(tombstone));
    }

    private static long keyOf(SinkRecord record) {
        return Fingerprint.ofField(record.topic(), record.key());
    }
}
