package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Takes batches from the queue and sends each until all of its operations have a result. Several workers run in
 * parallel, each on its own thread; the queue never assigns operations on the same document to two workers.
 */
final class BulkWorker {

    /**
     * Fewer server errors in a row count as an outage. From then on, a single record may be the cause, and the worker
     * searches for it.
     */
    private static final int SERVER_ERRORS_BEFORE_SEARCH = 3;

    private final BulkClient client;
    private final ShardSync sync;
    private final BulkResultHandler resultHandler;
    private final OperationQueue queue;
    private final LastSuccess lastSuccess;
    private final Outage outage;
    private final UnavailableIndices unavailableIndices;
    private final InFlightLimit limit;

    private volatile boolean hasBatch;

    BulkWorker(
            BulkClient client,
            ShardSync sync,
            BulkResultHandler resultHandler,
            OperationQueue queue,
            BulkMetrics metrics,
            LastSuccess lastSuccess,
            Outage outage,
            UnavailableIndices unavailableIndices,
            InFlightLimit limit) {
        this.limit = limit;
        this.client = client;
        this.sync = sync;
        this.resultHandler = resultHandler;
        this.queue = queue;
        this.lastSuccess = lastSuccess;
        this.outage = outage;
        this.unavailableIndices = unavailableIndices;
        metrics.ofTask().waiting().add(() -> hasBatch ? outage.since() : 0, metrics::waitCause, metrics::waitOrigin);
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
                try {
                    sendUntilComplete(batch);
                } finally {
                    hasBatch = false;
                    queue.batchFinished(batch);
                }
            }
        }
    }

    /**
     * Sends the batch until no operation is left to retry: each is completed, rejected, superseded by a newer one,
     * returned to the queue because its index doesn't accept writes, or obsolete because its partition was revoked.
     * Also ends when the queue is closed.
     */
    private void sendUntilComplete(List<QueuedOperation> batch) throws InterruptedException {
        // An outage outlasts a batch whose operations were superseded, unless another worker has succeeded since.
        if (lastSuccess.sinceLast().compareTo(outage.duration()) < 0) {
            outage.endAndLogRecovery();
        }
        hasBatch = true;
        List<QueuedOperation> toSend = batch;
        int serverErrors = 0;
        while (!toSend.isEmpty()) {
            BulkAttempt attempt = new BulkAttempt(
                    client,
                    resultHandler,
                    queue,
                    lastSuccess,
                    outage,
                    limit,
                    sync,
                    serverErrors >= SERVER_ERRORS_BEFORE_SEARCH);
            BulkAttempt.Result result = attempt.run(toSend);
            serverErrors = result.hasServerError() ? serverErrors + 1 : 0;
            result.forUnavailableIndices()
                    .forEach(waiting -> unavailableIndices.postponeOrReject(waiting, result.hasAnyOutcome()));
            if (result.hasAnyOutcome()) {
                outage.endAndLogRecovery();
            }
            if (!result.toRetry().isEmpty() && !pauseAfter(result)) {
                return;
            }
            toSend = queue.stillNeeded(result.toRetry());
            if (result.toRetry().stream().noneMatch(QueuedOperation::isActive)) {
                // Nothing is left to retry, or its partitions were revoked, so a later failure is a new outage.
                outage.reset();
            }
        }
    }

    /** Pauses before the next attempt. Returns false if the queue was closed in the meantime. */
    private boolean pauseAfter(BulkAttempt.Result result) throws InterruptedException {
        if (queue.isClosed()) {
            return false; // the task is stopping, so an abandoned request doesn't indicate an outage
        }
        BulkLog.repeating(result.toRetry(), result.retryReason());
        Duration pause = outage.failed(
                result.retryReason(),
                result.toRetry().size() + " operations are waiting to be retried: "
                        + PrintableText.of(result.retryReason()));
        if (result.hasAnyOutcome()) {
            outage.reset(); // a server that takes a part of each request is only busy
        }
        return queue.pause(pause);
    }
}
