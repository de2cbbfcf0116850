package io.effectivelyonce.sink.inspect;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/** The table in which a sink records events by their ids. */
public interface DedupeTable {
    /** The name under which they are recorded. */
    String consumer();

    /** What is recorded, for those of the ids that have a row. A table that the sink has not created yet has none. */
    Map<String, Evidence> find(Collection<String> ids);

    /** Records an event as done, without its effect. */
    void dismiss(String id, SinkRecord record);

    /** Whether an event whose row is removed has its effect again. */
    default boolean canRemoveClaims() {
        return false;
    }

    /** Removes the row of an event, if it was written before this time. */
    default void removeClaim(String id, Instant appliedBefore) {
        throw new UnsupportedOperationException();
    }
}
