package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.core.TimedWait;
import io.effectivelyonce.elasticsearch.config.BatchConfig;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.queue.PausedIndices.PausedIndex;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Queues the operations that are waiting to be sent. The task thread adds them, and several workers take them in
 * batches. Workers also pause here between attempts, so that closing the queue ends their pauses.
 *
 * <p>An index that doesn't accept writes is paused: its operations are then taken in separate batches, so that the
 * others don't wait for them.
 */
public final class OperationQueue {
    private static final long FOREVER = Long.MAX_VALUE;

    private final BatchConfig batching;
    private final PendingDocuments documents;
    private final PausedIndices paused;
    /** If both kinds of batches are due, they take turns. */
    private boolean lastBatchWasForPausedIndex;
    /** When the linger time of the ready operations began, on the clock of {@link System#nanoTime()}. */
    private long readySince;

    private int busyWorkers;
    private boolean closed;

    /** @param workers how many workers take batches */
    public OperationQueue(BatchConfig batching, VersionPrecedence precedence, int workers) {
        this.batching = batching;
        this.documents = new PendingDocuments(precedence);
        this.paused = new PausedIndices(documents, Math.max(1, workers / 2));
    }

    public synchronized void add(List<PendingRecord<BulkOperation>> records) {
        if (documents.ready() == 0) {
            readySince = System.nanoTime();
        }
        records.forEach(documents::add);
        notifyAll();
    }

    /** Drops the operations of revoked partitions. */
    public synchronized void dropRevoked() {
        documents.dropObsolete();
    }

    /** Ends every wait. */
    public synchronized void close() {
        closed = true;
        clearIfUnused();
        notifyAll();
    }

    /** Connect keeps a failed task, whose queue would otherwise keep the operations that were in flight. */
    private void clearIfUnused() {
        if (closed && busyWorkers == 0) {
            documents.clear();
        }
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    /**
     * Waits for a batch and takes it. A batch has at most one operation per document, and is empty once the queue is
     * closed. Operations for a paused index are in separate batches: only one worker at a time takes them, and at most
     * half of the workers serve paused indices.
     */
    public synchronized List<QueuedOperation> take() throws InterruptedException {
        while (!closed) {
            long wait = documents.ready() == 0 ? FOREVER : millisUntil(batchDue());
            Optional<PausedIndex> index = paused.next();
            long waitForPaused = index.map(next -> millisUntil(next.until())).orElse(FOREVER);
            if (waitForPaused == 0 && (wait > 0 || !lastBatchWasForPausedIndex)) {
                return takeFrom(index.orElseThrow());
            }
            if (wait == 0) {
                return takeReady();
            }
            wait(Math.min(wait, waitForPaused));
        }
        return List.of();
    }

    private List<QueuedOperation> takeFrom(PausedIndex index) {
        busyWorkers++;
        lastBatchWasForPausedIndex = true;
        return paused.take(index, batching);
    }

    private List<QueuedOperation> takeReady() {
        busyWorkers++;
        lastBatchWasForPausedIndex = false;
        readySince = System.nanoTime(); // the linger time starts again for the remaining operations
        return documents.take(batching.operations(), batching.bytes());
    }

    /** A batch is due when it is full, or when its first operation has waited for the linger time. */
    private long batchDue() {
        boolean full = documents.ready() >= batching.operations() || documents.readyBytes() >= batching.bytes();
        return full ? readySince : readySince + batching.linger(busyWorkers > 0).toNanos();
    }

    /**
     * Pauses an index that refused some or all writes. Until it accepts a whole batch, its operations are taken
     * separately from the others.
     *
     * @param refused the operations that it refused, which are sent again
     * @param pause how long to send nothing to it
     */
    public synchronized void pauseIndex(String name, List<QueuedOperation> refused, Duration pause) {
        paused.pause(name, refused, pause);
        notifyAll();
    }

    public synchronized boolean isPaused(String index) {
        return paused.contains(index);
    }

    /** The records that wait for paused indices. */
    public synchronized List<PendingRecord<BulkOperation>> pausedRecords() {
        return documents.pausedRecords();
    }

    /**
     * When the first paused index with waiting operations was paused, in milliseconds since 1970; 0 if there is none.
     */
    public synchronized long pausedSince() {
        return paused.since();
    }

    /** A worker has finished or given up a batch that it took. */
    public synchronized void batchFinished(List<QueuedOperation> batch) {
        busyWorkers--;
        paused.batchFinished(batch);
        clearIfUnused();
        notifyAll();
    }

    /** Completes operations. Returns their results, and those of older operations that no longer need to be sent. */
    public synchronized List<WriteResult<BulkOperation>> complete(List<CompletedOperation> completed) {
        List<WriteResult<BulkOperation>> results = new ArrayList<>(completed.size());
        int readyBefore = documents.ready();
        completed.forEach(each -> documents.complete(each.operation(), each.outcome(), results));
        notifyIfMoreReady(readyBefore);
        return results;
    }

    /** Removes an invalid operation. */
    public synchronized void reject(QueuedOperation invalid) {
        int readyBefore = documents.ready();
        documents.reject(invalid);
        notifyIfMoreReady(readyBefore);
    }

    /**
     * Removes an operation at which its partition stops, because the task fails or reads it again. Later operations of
     * that partition aren't sent.
     */
    public synchronized void removeAndStop(QueuedOperation operation) {
        int readyBefore = documents.ready();
        documents.removeAndStop(operation);
        notifyIfMoreReady(readyBefore);
    }

    /**
     * The operations that the worker has to send again. The others are obsolete, or replaced by newer ones on their
     * documents.
     */
    public synchronized List<QueuedOperation> stillNeeded(List<QueuedOperation> toRetry) {
        int readyBefore = documents.ready();
        List<QueuedOperation> needed =
                toRetry.stream().filter(documents::keepInFlightOrPutBack).toList();
        notifyIfMoreReady(readyBefore);
        return needed;
    }

    /** Pauses the calling worker. Returns false if the queue is closed. */
    public synchronized boolean pause(Duration duration) throws InterruptedException {
        return !TimedWait.until(this, () -> closed, duration);
    }

    private void notifyIfMoreReady(int readyBefore) {
        if (documents.ready() > readyBefore) {
            if (readyBefore == 0) {
                readySince = System.nanoTime();
            }
            notifyAll();
        }
    }

    /** Rounded up to avoid a busy loop in the last fraction of a millisecond; 0 only once the time has been reached. */
    private static long millisUntil(long until) {
        long nanos = until - System.nanoTime();
        return nanos <= 0 ? 0 : nanos / 1_000_000 + 1;
    }
}
