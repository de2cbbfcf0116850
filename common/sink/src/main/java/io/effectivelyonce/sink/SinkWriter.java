package io.effectivelyonce.sink;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Writes records to the server on its own threads, and batches, orders and retries them as that server requires.
 *
 * <p>All methods are called by the task thread. No method waits for the server longer than its Javadoc specifies.
 *
 * @param <E> what a record is converted to
 */
public interface SinkWriter<E> {

    /**
     * Takes over records, in offset order per partition. This method never blocks, never throws, and never needs the
     * server.
     */
    void write(List<PendingRecord<E>> entries);

    /**
     * Returns an event that stands for a record whose conversion has failed, if the writer is to reject that record in
     * its turn. Otherwise the task rejects it at once.
     */
    default Optional<E> eventForInvalid(SinkRecord record, RecordException error) {
        return Optional.empty();
    }

    /** Returns the results since the last call, in any order. */
    List<WriteResult<E>> takeResults();

    /** Waits for results or a {@link #failure()}. Returns false if there is neither within {@code atMost}. */
    boolean awaitResults(Duration atMost) throws InterruptedException;

    /** Returns the scheduler that this writer uses for its waits. The task uses the same scheduler. */
    default Scheduler scheduler() {
        return Scheduler.system();
    }

    /**
     * Returns why no further work is possible: a configuration error, or the retry timeout. This method doesn't wait.
     */
    Optional<ConnectException> failure();

    /**
     * Returns the pending records that can't be written while other records can, for instance because their index
     * accepts no writes. The task pauses their partitions before these records fill its memory, and continues with the
     * other partitions.
     */
    default List<PendingRecord<E>> heldUp() {
        return List.of();
    }

    /**
     * Returns whether held-up records will soon be rejected unless a later record of their own partition arrives. The
     * task then reads as far as it would if it were alone on the worker, so that other tasks never cause a rejection.
     */
    default boolean needsLaterRecords() {
        return false;
    }

    /** Returns the offset store of the server, if it has one; every call returns the same store. */
    default Optional<OffsetStore<E>> offsetStore() {
        return Optional.empty();
    }

    /**
     * This method must be called when assignments have ended. Drops their records that were not sent, and waits up to
     * {@code atMost} for the records that were sent. The results of these assignments are ignored from now on. If the
     * server itself doesn't reject writes from an ended assignment, nothing unfinished may be committed after this
     * returns.
     */
    void revoke(Set<PartitionAssignment> ended, Duration atMost);

    /** Ends all work within {@code atMost} and releases threads and connections. There are no results after that. */
    void close(Duration atMost);
}
