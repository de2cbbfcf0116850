package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.elasticsearch.bulk.IndexRefusals.Refusal;
import io.effectivelyonce.elasticsearch.config.BatchOptions;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.sink.RecordException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indices that take no writes at the moment because they are blocked or closed, lack a shard, or can't be created. Operations for such an
 * index wait and are retried separately, so that they don't hold up others. Thread-safe.
 */
final class UnavailableIndices {
    private static final Logger LOG = LoggerFactory.getLogger(UnavailableIndices.class);

    private final OperationQueue queue;
    private final BulkResultHandler resultHandler;
    private final RetryConfig retry;
    private final RepeatedWarning warning;
    private final LastProgress progress;
    private final Optional<Duration> indexTimeout;
    private final Map<String, UnavailableIndex> indices = new HashMap<>();

    /**
     * @param indexTimeout how long records wait for such an index before they are rejected; empty to wait forever
     */
    UnavailableIndices(
            OperationQueue queue,
            BulkResultHandler resultHandler,
            RetryConfig retry,
            RepeatedWarning warning,
            LastProgress progress,
            Optional<Duration> indexTimeout) {
        this.queue = queue;
        this.resultHandler = resultHandler;
        this.retry = retry;
        this.warning = warning;
        this.progress = progress;
        this.indexTimeout = indexTimeout;
    }

    private static final class UnavailableIndex {
        final Backoff backoff;
        long since = System.nanoTime();

        UnavailableIndex(Backoff backoff) {
            this.backoff = backoff;
        }

        Duration duration() {
            return Duration.ofNanos(System.nanoTime() - since);
        }
    }

    /**
     * Handles operations that an index refused: rejects them if the index has been unavailable for too long, and otherwise returns them to
     * the queue.
     *
     * @param othersSucceeded whether others of the same batch succeeded
     */
    synchronized void refused(Refusal refusal, boolean othersSucceeded) {
        String name = refusal.index();
        if (!queue.isPaused(name)) {
            indices.remove(name); // it has taken writes since the last refusal
        }
        UnavailableIndex index = indices.computeIfAbsent(name, absent -> new UnavailableIndex(retry.newBackoff()));
        if (othersSucceeded) {
            index.since = System.nanoTime();
            index.backoff.reset();
        }
        if (indexTimeout.isPresent() && index.duration().compareTo(indexTimeout.get()) > 0) {
            reject(refusal, index.duration());
            queue.pauseIndex(name, List.of(), Duration.ZERO);
            return;
        }
        Duration sinceSuccess = progress.sinceLast();
        retry.checkTimeout(
                "Writing to index " + name,
                sinceSuccess.compareTo(index.duration()) < 0 ? sinceSuccess : index.duration(),
                refusal.reason());
        Duration pause = index.backoff.next();
        if (warning.isDue(refusal.reason())) {
            LOG.warn(
                    "{} operations for index {} are waiting to be retried in {} ms, while others continue: {}",
                    refusal.operations().size(),
                    name,
                    pause.toMillis(),
                    refusal.reason());
        }
        queue.pauseIndex(name, refusal.operations(), pause);
    }

    private void reject(Refusal refusal, Duration duration) {
        String message = "index " + refusal.index() + " has taken no writes for " + duration.toMillis()
                + " ms, which is more than " + BatchOptions.UNAVAILABLE_INDEX_TIMEOUT + "; the last reason: "
                + refusal.reason() + ". Make it writable and send the record again";
        refusal.operations()
                .forEach(queued ->
                        resultHandler.rejected(queued, new RecordException(message).withReason("index-unavailable")));
    }
}
