package io.effectivelyonce.jdbc.row;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.event.Fingerprint;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a tombstone that is ignored although no delete event has preceded it, because its row may then stay. The
 * tombstone isn't rejected, because the previous owner of the partition may have read that event.
 */
final class IgnoredTombstones {

    private static final Logger LOG = LoggerFactory.getLogger(IgnoredTombstones.class);

    /** A tombstone follows its event closely, so only this many of the latest events are remembered. */
    private static final int MOST_KEYS = 10_000;

    private final Set<Long> deletedKeys = new LinkedHashSet<>();
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    void rememberDeleteEvent(SinkRecord event) {
        deletedKeys.add(keyOf(event));
        if (deletedKeys.size() > MOST_KEYS) {
            deletedKeys.remove(deletedKeys.iterator().next());
        }
    }

    void warnUnlessExpected(SinkRecord tombstone) {
        if (!deletedKeys.contains(keyOf(tombstone)) && warning.isDue(tombstone.topic())) {
            LOG.warn(
                    "Ignored the tombstone at {}, because the key or the version of a deletion comes from its value. This"
                            + " task has read no event of {} for that key, so the row may still exist. If it does, send"
                            + " such an event. Not every such tombstone is logged.",
                    Coordinates.of(tombstone),
                    TableModeOptions.DELETE_WHEN_IN);
        }
    }

    private static long keyOf(SinkRecord record) {
        return Fingerprint.ofField(record.topic(), record.key());
    }
}
