package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventId;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * The event of a record, with everything that it writes to the database.
 *
 * @param id the event id; always present if events are claimed
 * @param time the time that the event contains; always present if claims contain the day of their event
 * @param runs the statements to execute, in order
 * @param row the row to change, in table mode
 */
public record JdbcEvent(
        Optional<EventId> id, Optional<Instant> time, List<StatementRun> runs, Optional<RowChange> row) {

    /** The UTC day on which the event happened. */
    public Optional<LocalDate> day() {
        return time.map(at -> LocalDate.ofInstant(at, ZoneOffset.UTC));
    }

    /** Adds the event's name before the message of an error. */
    RecordException named(RecordException error) {
        return error.withContext(name());
    }

    /** Identifies the event in messages, without any of its values. */
    String name() {
        return id.map(known -> "event " + known.text()).orElse("event without id");
    }
}
