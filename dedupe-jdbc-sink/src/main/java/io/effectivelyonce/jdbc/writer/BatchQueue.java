package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.TimedWait;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Records that wait to be written, in the order of delivery. The writer takes all of them at once, up to the size of a batch: the
 * longer the database is busy, the larger the next batch.
 */
final class BatchQueue {
    private final int batchSize;
    private final Duration linger;
    private final Deque<PendingRecord<JdbcEvent>> waiting = new ArrayDeque<>();
    private boolean closed;

    BatchQueue(int batchSize, Duration linger) {
        this.batchSize = batchSize;
        this.linger = linger;
    }

    synchronized void add(Collection<PendingRecord<JdbcEvent>> records) {
        waiting.addAll(records);
        notifyAll();
    }

    /**
     * Waits for the next batch. Returns an empty one if other work is due earlier, or if the queue has been closed.
     *
     * @param nextWrite the time until the writer has work without new records; called again after each {@link #wakeUp()}
     */
    synchronized List<PendingRecord<JdbcEvent>> take(Supplier<Duration> nextWrite) throws InterruptedException {
        while (waiting.isEmpty() && !closed) {
            long left = nextWrite.get().toNanos();
            if (left <= 0) {
                return List.of();
            }
            wait(left / 1_000_000 + 1);
        }
        TimedWait.until(this, () -> closed || waiting.size() >= batchSize, linger);
        List<PendingRecord<JdbcEvent>> batch = new ArrayList<>();
        while (!closed && batch.size() < batchSize && !waiting.isEmpty()) {
            batch.add(waiting.removeFirst());
        }
        return batch.isEmpty() && !closed ? take(nextWrite) : batch;
    }

    /** A copy of the waiting records. */
    synchronized List<PendingRecord<JdbcEvent>> waiting() {
        return List.copyOf(waiting);
    }

    /** Makes the writer check again when offsets are due. */
    synchronized void wakeUp() {
        notifyAll();
    }

    /** Drops the records of revoked partitions. */
    synchronized void dropRevoked() {
        waiting.removeIf(record -> !record.assignment().isActive());
    }

    synchronized void close() {
        closed = true;
        waiting.clear();
        notifyAll();
    }

    synchronized boolean closed() {
        return closed;
    }

    /** Waits for this time, or until the queue is closed. */
    synchronized void pause(Duration length) throws InterruptedException {
        TimedWait.until(this, () -> closed, length);
    }
}
