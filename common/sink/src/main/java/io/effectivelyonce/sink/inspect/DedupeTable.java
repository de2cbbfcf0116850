package io.effectivelyonce.sink.inspect;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/** The table in which a sink records events by ID: the JDBC sink's claims, or the HTTP sink's delivery table. */
public interface DedupeTable {
    /** Returns the consumer name under which the sink records events. */
    String consumer();

    /**
     * Returns the evidence for each of the IDs that has a row. The result is empty if the sink has not created the
     * table yet.
     */
    Map<String, Evidence> find(Collection<String> ids);

    /** Returns the strings of the sink's {@code StoredOptions} by topic. */
    Map<String, String> storedOptions();

    /** Records an event as done without applying it, so that the sink drops it as a duplicate. */
    void dismiss(String id, SinkRecord record);

    /** Returns whether removing an event's row makes the sink apply the event again. */
    default boolean canRemoveClaims() {
        return false;
    }

    /** Removes the row of an event, if it was written before this time. */
    default void removeClaim(String id, Instant appliedBefore) {
        throw new UnsupportedOperationException();
    }
}
