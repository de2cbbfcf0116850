package io.effectivelyonce.sink;

import io.effectivelyonce.core.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Writes records to the server on its own threads, and batches, orders and retries them as that server requires.
 *
 * <p>All methods are called by the task thread. None waits for the server longer than its description says.
 *
 * @param <E> what a record is converted to
 */
public interface SinkWriter<E> {

    /** Takes over records, in offset order per partition. Never blocks, never throws, never needs the server. */
    void write(List<PendingRecord<E>> entries);

    /** The results since the last call, in any order. */
    List<WriteResult<E>> takeResults();

    /** Waits for results or a {@link #failure()}. False if there is neither within {@code atMost}. */
    boolean awaitResults(Duration atMost) throws InterruptedException;

    /** The clock on which this writer waits, and so the task too. */
    default Scheduler scheduler() {
        return Scheduler.system();
    }

    /** Why no further work is possible: a configuration error, or the retry timeout. Doesn't wait. */
    Optional<ConnectException> failure();

    /**
     * Pending records that can't be written while others can, for instance because their index accepts no writes. Their partitions are
     * paused before they fill the task, and the others continue.
     */
    default List<PendingRecord<E>> heldUp() {
        return List.of();
    }

    /** The offset store of the server, if it has one; the same at each call. */
    default Optional<OffsetStore<E>> offsetStore() {
        return Optional.empty();
    }

    /**
     * To be called when assignments have ended. Drops their records that were not sent, and waits up to {@code atMost} for those that were.
     * Their results are ignored from now on. If the server itself doesn't refuse late writes, nothing unfinished may be committed after
     * this returns.
     */
    void revoke(Set<PartitionAssignment> ended, Duration atMost);

    /** Ends all work within {@code atMost} and releases threads and connections. There are no results after that. */
    void close(Duration atMost);
}
