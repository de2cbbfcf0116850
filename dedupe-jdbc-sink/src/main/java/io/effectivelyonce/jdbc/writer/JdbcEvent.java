package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventId;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Holds the event of one record, with everything that the event writes to the database.
 *
 * @param id the event ID; always present if events are claimed
 * @param time the time that the event contains; always present if claims contain the day of their event
 */
public record JdbcEvent(Optional<EventId> id, Optional<Instant> time, Change change) {

    private static final int EVENT_BYTES = 240;

    /** Returns the memory of the event's own objects. The values in those objects belong to the record. */
    long memory() {
        return EVENT_BYTES + change.memory();
    }

    /** Returns whether this is a tombstone that deletes nothing, which has neither an ID nor a timestamp. */
    boolean isOnlyChecked() {
        return change.errorIfRowExists().isPresent();
    }

    /** Returns why the record couldn't be converted, if it only waits for its turn to be rejected. */
    Optional<RecordException> error() {
        return change instanceof Change.Invalid invalid ? Optional.of(invalid.error()) : Optional.empty();
    }

    /** Returns the UTC day on which the event happened. */
    public Optional<LocalDate> day() {
        return time.map(at -> LocalDate.ofInstant(at, ZoneOffset.UTC));
    }

    /** Returns the error with the event's ID before its message, if the event has one. */
    RecordException named(RecordException error) {
        return id.map(known -> error.withContext(MessageParts.EVENT + known.text()))
                .orElse(error);
    }
}
