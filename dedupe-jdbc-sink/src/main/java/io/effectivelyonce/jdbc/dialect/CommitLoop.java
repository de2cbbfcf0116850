package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.claims.TransactionStart;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.table.PlannedRow;
import io.effectivelyonce.sink.event.EventId;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Lets the server commit events one by one, and wait for its disk and its standbys only once for all of them. Each use begins with a
 * transaction that looks at the database, and ends with {@link #commitEach}. Both reach the same server, also behind a pooler.
 */
public interface CommitLoop {
    /**
     * What one transaction of the loop writes.
     *
     * @param id the id to claim, if events are claimed
     * @param day the day of the event, if claims have one
     * @param progress takes the place of the claim if events are not claimed
     */
    record Event(
            Optional<EventId> id,
            Optional<LocalDate> day,
            Optional<Progress> progress,
            List<StatementRun> runs,
            Optional<PlannedRow> row) {}

    /** Changes a row of the offsets table. The event is not committed unless the row has the value {@code before}. */
    record Progress(TopicPartition row, long before, long after) {}

    /** Begins the transaction that looks. It reads offsets and claims, and returns the ids without a claim as new, but writes neither. */
    TransactionStart start();

    /** Gives rows of the offsets table this even value. A loop that is still running on them ends before its next event. */
    void startProgress(Set<TopicPartition> rows, long value) throws DatabaseException;

    /** Makes the values of these rows odd, which ends a loop that is still running on them, and returns the values. */
    Map<TopicPartition, Long> stopProgress(Set<TopicPartition> rows) throws DatabaseException;

    /**
     * Commits the current transaction, then the events in their order, and then the offsets. When it returns, all that is durable, and so
     * is everything that the current transaction has seen. If it fails, some of the first events may be committed without being durable.
     *
     * <p>The loop ends early when it has run for a tenth of a second, and before an event that it can't write as planned.
     *
     * @return how many of the events were committed
     */
    int commitEach(List<Event> events, List<OffsetUpdates.Bound> offsets) throws DatabaseException;
}
