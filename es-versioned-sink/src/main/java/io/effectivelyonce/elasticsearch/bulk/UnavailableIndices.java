package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Outage;
import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.elasticsearch.bulk.UnavailableIndexOperations.OfIndex;
import io.effectivelyonce.elasticsearch.config.BatchOptions;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.sink.RecordException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the indices that currently don't accept writes because they are blocked or closed, lack a shard, or can't be
 * created. Operations for such an index wait and are retried separately, so that they don't delay other operations.
 * Thread-safe.
 */
final class UnavailableIndices {

    private final OperationQueue queue;
    private final BulkResultHandler resultHandler;
    private final RetryConfig retry;
    private final RepeatedWarning warning;
    private final LastSuccess lastSuccess;
    private final Optional<Duration> indexTimeout;
    private final Map<String, Outage> indices = new HashMap<>();

    /** @param indexTimeout how long records wait for such an index before they are rejected; empty to wait forever */
    UnavailableIndices(
            OperationQueue queue,
            BulkResultHandler resultHandler,
            RetryConfig retry,
            RepeatedWarning warning,
            LastSuccess lastSuccess,
            Optional<Duration> indexTimeout) {
        this.queue = queue;
        this.resultHandler = resultHandler;
        this.retry = retry;
        this.warning = warning;
        this.lastSuccess = lastSuccess;
        this.indexTimeout = indexTimeout;
    }

    /**
     * Handles operations that an index refused: rejects them if the index has been unavailable for too long, and
     * otherwise returns them to the queue.
     *
     * @param othersSucceeded whether others of the same batch succeeded
     */
    synchronized void postponeOrReject(OfIndex waiting, boolean othersSucceeded) {
        String name = waiting.index();
        if (othersSucceeded || !queue.isPaused(name)) {
            indices.remove(name); // it has taken writes since it was last unavailable
        }
        Outage outage = indices.computeIfAbsent(
                name, absent -> new Outage("Writing to index " + name, retry, warning, InstantSource.system()));
        if (indexTimeout.isPresent() && outage.duration().compareTo(indexTimeout.get()) >= 0) {
            reject(waiting, outage.duration());
            queue.pauseIndex(name, List.of(), Duration.ZERO);
            return;
        }
        outage.restartTimeout(lastSuccess.sinceLast());
        BulkLog.repeating(waiting.operations(), waiting.reason());
        Duration pause = outage.failed(
                waiting.reason(),
                waiting.operations().size() + " operations are waiting to be retried: "
                        + PrintableText.of(waiting.reason()));
        queue.pauseIndex(name, waiting.operations(), pause);
    }

    private void reject(OfIndex waiting, Duration duration) {
        String message = "index " + waiting.index() + " has accepted no writes for " + duration.toMillis()
                + " ms, which is more than " + BatchOptions.UNAVAILABLE_INDEX_TIMEOUT + "; the last reason: "
                + waiting.reason() + ". Make it writable and send the record again";
        waiting.operations()
                .forEach(queued ->
                        resultHandler.rejected(queued, new RecordException(message).withReason("index-unavailable")));
    }
}
