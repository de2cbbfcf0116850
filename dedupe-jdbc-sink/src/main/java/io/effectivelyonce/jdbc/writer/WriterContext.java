package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.JdbcOffsetStore;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Holds the objects that all writers of a task share.
 *
 * @param offsets the offsets that are stored in the database; empty if the sink stores none there
 * @param limit limits the number of records in all running transactions; each writer has an equal share
 * @param hasWritten whether any writer has written an event, which shows that the configuration has worked
 */
record WriterContext(
        JdbcSinkConfig config,
        Scheduler scheduler,
        ErrorTolerance tolerance,
        ResultQueue<JdbcEvent> results,
        Optional<JdbcOffsetStore<JdbcEvent>> offsets,
        InFlightLimit limit,
        WriterMetrics metrics,
        BackOffWarning backOffWarning,
        AtomicBoolean hasWritten) {

    /** Returns whether a record with this error goes to the DLQ and blocks its key. */
    boolean holdsKeyAfter(SinkRecord record, RecordException error) {
        return config.holdsKeys() && record.key() != null && !tolerance.stopsAt(error);
    }

    /**
     * Returns whether this is an invalid record that counts as a duplicate if its ID has a claim. An error that needs
     * another configuration always fails the task, and a tombstone may carry the ID of the event before it.
     */
    boolean mayBeDuplicate(SinkRecord record, JdbcEvent event) {
        return event.error()
                        .filter(error -> error.reaction() == RecordException.Reaction.REJECT)
                        .isPresent()
                && config.claims().isPresent()
                && event.id().isPresent()
                && record.value() != null;
    }
}
