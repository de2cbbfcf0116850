package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.sink.event.EventId;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Converts records to changes. That takes two steps, because only a record that changes something needs an event ID,
 * and statements may bind that ID.
 */
public interface ChangeConverter {
    static ChangeConverter of(JdbcSinkConfig config) {
        return config.table().isPresent()
                ? new TableChangeConverter(config.table().get(), config.onUnmatched())
                : new StatementChangeConverter(config);
    }

    /**
     * Finds what the record is to change. Returns empty if the record is filtered.
     *
     * @throws io.effectivelyonce.sink.RecordException if the record is invalid, or matches nothing and may not be
     *     ignored
     */
    Optional<Match> match(SinkRecord record);

    /** A record that changes something. */
    interface Match {
        Change toChange(Optional<EventId> id);

        /** Returns false for a tombstone that is only checked, and so needs neither an ID nor a timestamp. */
        default boolean isEvent() {
            return true;
        }

        /** Returns whether the change writes the event's ID. */
        default boolean bindsId() {
            return false;
        }
    }
}
