package io.effectivelyonce.sink;

import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Can make a record invalid after the writer has found it to be a duplicate or stale. Only the task thread calls it.
 *
 * @param <E> what a record is converted to
 */
public interface OutcomeCheck<E> {
    /** Sees a converted record while it still has its value. */
    void converted(PendingRecord<E> entry, SinkRecord record);

    /**
     * Sees the outcome of that record, and returns an error if it was dropped and must be rejected instead. Of the
     * results that arrive together, the applied ones come first.
     */
    Optional<RecordException> completed(PendingRecord<E> entry, Outcome outcome);
}
