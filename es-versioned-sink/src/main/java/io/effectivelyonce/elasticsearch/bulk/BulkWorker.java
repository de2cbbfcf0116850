package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes batches from the queue and sends each until all of its operations have a result. Several workers run in parallel, each on its own
 * thread; the queue never gives two of them operations on the same document.
 */
final class BulkWorker {
    private static final Logger LOG = LoggerFactory.getLogger(BulkWorker.class);

    /** Fewer server errors in a row count as an outage. From then on, a single record may be the cause, and the worker searches for it. */
    private static final int SERVER_ERRORS_BEFORE_SEARCH = 3;

    private final BulkClient client;
    private final ShardSync sync;
    private final BulkResultHandler resultHandler;
    private final OperationQueue queue;
    private final BulkMetrics metrics;
    private final ProgressTracker progress;
    private final Backoff backoff;
    private final RepeatedWarning warning;
    private final RetryTimeout retryTimeout;
    private final UnavailableIndices unavailableIndices;
    private final AdaptiveBatchSize batchSize = new AdaptiveBatchSize();

    /** Whether the last attempt completed nothing and left operations to retry. */
    private boolean stuck;

    /** Whether the metrics show this worker as waiting. */
    private boolean waiting;

    BulkWorker(
            BulkClient client,
            ShardSync sync,
            BulkResultHandler resultHandler,
            OperationQueue queue,
            BulkMetrics metrics,
            ProgressTracker progress,
            Backoff backoff,
            RepeatedWarning warning,
            RetryTimeout retryTimeout,
            UnavailableIndices unavailableIndices) {
        this.client = client;
        this.sync = sync;
        this.resultHandler = resultHandler;
        this.queue = queue;
        this.metrics = metrics;
        this.progress = progress;
        this.backoff = backoff;
        this.warning = warning;
        this.retryTimeout = retryTimeout;
        this.unavailableIndices = unavailableIndices;
    }

    /**
     * Works until the queue is closed.
     *
     * @throws ConnectException if the configuration is wrong or the retry timeout is over
     */
    void run() throws InterruptedException {
        while (!queue.isClosed()) {
            List<QueuedOperation> batch = queue.take();
            if (!batch.isEmpty()) {
                sendUntilComplete(batch);
                stopWaiting();
                queue.batchFinished(batch);
            }
        }
    }

    /**
     * Sends the batch until no operation is left to retry: each is completed, rejected, superseded by a newer one, returned to the queue
     * because its index takes no writes, or obsolete because its partition was revoked. Also ends when the queue is closed.
     */
    private void sendUntilComplete(List<QueuedOperation> batch) throws InterruptedException {
        if (!stuck) { // if it is stuck, this batch may only have newer versions of the same documents: the retry
            // timeout continues
            progress.batchStarted();
        }
        List<QueuedOperation> toSend = batch;
        int serverErrors = 0;
        while (!toSend.isEmpty()) {
            BulkAttempt attempt = new BulkAttempt(
                    client,
                    resultHandler,
                    queue,
                    progress,
                    batchSize,
                    sync,
                    serverErrors >= SERVER_ERRORS_BEFORE_SEARCH);
            attempt.run(toSend);
            if (attempt.failure().isPresent()) {
                throw attempt.failure().get();
            }
            serverErrors = attempt.hasServerError() ? serverErrors + 1 : 0;
            attempt.refusals().all().forEach(refusal -> unavailableIndices.refused(refusal, attempt.hasProgressed()));
            stuck = !attempt.hasProgressed() && !attempt.toRetry().isEmpty();
            if (attempt.hasProgressed()) {
                backoff.reset();
                stopWaiting();
            }
            if (!attempt.toRetry().isEmpty() && !pause(attempt.toRetry().size(), attempt.retryReason())) {
                return;
            }
            toSend = queue.stillNeeded(attempt.toRetry());
        }
    }

    /** Pauses before the next attempt. Returns false if the queue was closed in the meantime. */
    private boolean pause(int operations, String reason) throws InterruptedException {
        if (queue.isClosed()) {
            return false; // the task stops: a request that it has given up is no outage
        }
        retryTimeout.check(progress.sinceLast(), reason);
        if (stuck && !waiting) {
            waiting = true;
            metrics.startedWaiting();
        }
        Duration pause = backoff.next();
        if (warning.isDue(reason)) {
            LOG.warn("{} operations are waiting to be retried in {} ms: {}", operations, pause.toMillis(), reason);
        }
        return queue.pause(pause);
    }

    private void stopWaiting() {
        if (waiting) {
            waiting = false;
            metrics.stoppedWaiting();
        }
    }
}
