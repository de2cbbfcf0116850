package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Holds the records that wait for one writer, in the order of delivery. The writer takes all waiting records at once,
 * up to the size of a batch, so the longer the database is busy, the larger the next batch is. During a backlog the
 * writer also waits for the batch to fill, because large batches cost the server less, and the last record of the
 * backlog is then written sooner.
 */
final class BatchQueue {
    private final int batchSize;
    private final Duration linger;
    private final Scheduler scheduler;
    private final Deque<PendingRecord<JdbcEvent>> waiting = new ArrayDeque<>();
    private final BacklogDetector polls = new BacklogDetector();
    private boolean closed;
    /** Whether {@link #take} has to ask again when the writer has other work, although no record has arrived. */
    private boolean woken;

    BatchQueue(int batchSize, Duration linger, Scheduler scheduler) {
        this.batchSize = batchSize;
        this.linger = linger;
        this.scheduler = scheduler;
    }

    synchronized void add(Collection<PendingRecord<JdbcEvent>> records) {
        waiting.addAll(records);
        if (!records.isEmpty()) {
            polls.polled(records.size(), scheduler.nanoTime());
        }
        notifyAll();
    }

    /**
     * Waits for the next batch. Returns an empty batch if the writer has other work first, or if the queue has been
     * closed.
     *
     * @param nextWrite returns the time until the writer has work that needs no new records; it is called again after
     *     each {@link #wakeUp()}
     */
    List<PendingRecord<JdbcEvent>> take(Supplier<Duration> nextWrite) throws InterruptedException {
        while (scheduler.await(this, () -> closed || woken || !waiting.isEmpty(), nextWrite.get())) {
            // The writer waits for a full batch as long as it may linger, and then as long as a backlog promises
            // further polls.
            Duration wait = linger;
            while (!scheduler.await(this, this::isReady, wait)
                    && !untilNextPoll().isZero()) {
                wait = untilNextPoll();
            }
            List<PendingRecord<JdbcEvent>> batch = removeBatch();
            if (!batch.isEmpty() || closed()) {
                return batch;
            }
        }
        return List.of();
    }

    private synchronized boolean isReady() {
        return closed || waiting.isEmpty() || waiting.size() >= batchSize;
    }

    private synchronized Duration untilNextPoll() {
        return polls.untilNextPoll(scheduler.nanoTime());
    }

    private synchronized List<PendingRecord<JdbcEvent>> removeBatch() {
        woken = false;
        List<PendingRecord<JdbcEvent>> batch = new ArrayList<>();
        while (!closed && batch.size() < batchSize && !waiting.isEmpty()) {
            batch.add(waiting.removeFirst());
        }
        return batch;
    }

    /** Returns the records that wait at this moment. */
    synchronized List<PendingRecord<JdbcEvent>> waiting() {
        return List.copyOf(waiting);
    }

    /** Wakes the writer, so that it checks again when it has to store offsets. */
    synchronized void wakeUp() {
        woken = true;
        notifyAll();
    }

    /** Drops the records of revoked partitions. */
    synchronized void dropRevoked() {
        waiting.removeIf(record -> !record.assignment().isActive());
        // The transaction of the dropped records would also have stored the offsets of other partitions.
        wakeUp();
    }

    synchronized void close() {
        closed = true;
        waiting.clear();
        notifyAll();
    }

    synchronized boolean closed() {
        return closed;
    }

    /** Blocks the writer until the task has lost the partition or the queue is closed. */
    void pauseWhileActive(PartitionAssignment assignment) throws InterruptedException {
        boolean over = false;
        while (!over) {
            over = scheduler.await(this, () -> closed || !assignment.isActive(), Duration.ofHours(1));
        }
    }

    /** Blocks the writer for this time, or until the queue is closed. */
    void pause(Duration length) throws InterruptedException {
        scheduler.await(this, () -> closed, length);
    }
}
