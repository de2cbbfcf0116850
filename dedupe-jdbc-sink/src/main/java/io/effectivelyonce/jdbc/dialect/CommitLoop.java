package io.effectivelyonce.jdbc.dialect;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.change.PlannedChange;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.event.EventId;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A server-side loop that commits events one by one, but waits for the disk flush and the standbys only once for all of
 * them. Each use begins with a transaction that only reads, and ends with {@link #commitEach}. Both steps reach the
 * same server, even behind a connection pooler.
 */
public interface CommitLoop {
    /**
     * What one transaction of the loop writes.
     *
     * @param id the ID to claim, if events are claimed
     * @param day the day of the event, if claims have one
     * @param counterStep the change of a loop counter that shows that the event was committed, if events are not
     *     claimed
     */
    record Event(
            Optional<EventId> id,
            Optional<LocalDate> day,
            Optional<LoopCounterStep> counterStep,
            PlannedChange change) {}

    /**
     * Raises a loop counter, which is a row of the offsets table. The event is not committed unless the row has the
     * value {@code before}.
     */
    record LoopCounterStep(TopicPartition row, long before, long after) {}

    /**
     * Sets the loop counters in these rows of the offsets table to this even value. An earlier loop that is still
     * running on these rows then ends before its next event.
     */
    void startLoopCounters(Set<TopicPartition> rows, long value) throws DatabaseException;

    /**
     * Makes the loop counters in these rows odd, which ends a loop that is still running on these rows, and returns
     * their values.
     */
    Map<TopicPartition, Long> stopLoopCounters(Set<TopicPartition> rows) throws DatabaseException;

    /**
     * Commits the current transaction, then the events in their order, and then the offsets. When it returns, all these
     * commits are durable, and so is everything that the current transaction has seen. If it fails, some of the first
     * events may be committed without being durable.
     *
     * <p>The loop ends early when it has run for a tenth of a second, and before an event that it can't write as
     * planned.
     *
     * @param takesTurns whether an event with several executions first waits for its turn, because such events can
     *     deadlock with each other
     * @param flushesEach whether each event is durable before other sessions see it or receive its notifications
     * @return how many of the events were committed
     */
    int commitEach(List<Event> events, List<OffsetUpdates.Bound> offsets, boolean takesTurns, boolean flushesEach)
            throws DatabaseException;
}
