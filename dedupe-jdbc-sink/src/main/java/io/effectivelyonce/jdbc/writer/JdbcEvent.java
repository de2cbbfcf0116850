package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.MessageParts;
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
 * Holds the event of one record, with everything that the event writes to the database.
 *
 * @param id the event id; always present if events are claimed
 * @param time the time that the event contains; always present if claims contain the day of their event
 * @param runs the statements to execute, in order
 * @param row the row to change, in table mode
 */
public record JdbcEvent(
        Optional<EventId> id, Optional<Instant> time, List<StatementRun> runs, Optional<RowChange> row) {

    private static final int EVENT_BYTES = 240;
    private static final int RUN_BYTES = 160;
    private static final long ARGUMENT_BYTES = 48;
    private static final long COLUMN_BYTES = 96;

    /** Returns the memory of the event's own objects. The values in those objects belong to the record. */
    long memory() {
        long bytes = EVENT_BYTES;
        for (StatementRun run : runs) {
            bytes += RUN_BYTES
                    + ARGUMENT_BYTES
                            * (run.arguments().size() + run.sortKey().parts().size());
        }
        return row.isEmpty()
                ? bytes
                : bytes
                        + RUN_BYTES
                        + COLUMN_BYTES
                                * (row.get().key().size() + row.get().others().size());
    }

    /** Returns the UTC day on which the event happened. */
    public Optional<LocalDate> day() {
        return time.map(at -> LocalDate.ofInstant(at, ZoneOffset.UTC));
    }

    /** Returns the error with the event's id before its message, if the event has one. */
    RecordException named(RecordException error) {
        return id.map(known -> error.withContext(MessageParts.EVENT + known.text()))
                .orElse(error);
    }
}
