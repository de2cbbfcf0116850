package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.queue.CompletedOperation;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.WriteResult;
import java.util.List;

/**
 * Applies the results of bulk requests: completes operations in the queue, updates metrics and reports results to the
 * task.
 */
final class BulkResultHandler {
    private final ResultQueue<BulkOperation> results;
    private final OperationQueue queue;
    private final ErrorTolerance tolerance;
    private final BulkMetrics metrics;
    private final RecreatedTopics recreatedTopics;
    private final StaleWriteMonitor staleWrites = new StaleWriteMonitor();

    BulkResultHandler(
            ResultQueue<BulkOperation> results,
            OperationQueue queue,
            ErrorTolerance tolerance,
            BulkMetrics metrics,
            RecreatedTopics recreatedTopics) {
        this.results = results;
        this.queue = queue;
        this.tolerance = tolerance;
        this.metrics = metrics;
        this.recreatedTopics = recreatedTopics;
    }

    /** Applies the results of one request. This also completes older operations on the same documents. */
    void completed(ItemResults items) {
        // A conflict is no success if its record is from another topic of the same name, so this can take it out of the
        // completed ones.
        items.withdrawConflicts(recreatedTopics);
        List<CompletedOperation> completed = items.completed();
        completed.forEach(each ->
                staleWrites.onResult(each.operation(), each.outcome(), items.existingVersion(each.operation())));
        List<WriteResult<BulkOperation>> all = queue.complete(completed);
        metrics.superseded(all.size() - completed.size());
        metrics.retried(items.retriesByStatus());
        BulkLog.completed(all);
        results.put(all);
        items.invalid().forEach(this::rejected);
        // These records get no outcome yet. The task compares the checkpoint with the topic, and then reads them again.
        items.checkpointsToCheck().forEach((queued, checkpoint) -> {
            queue.removeAndStop(queued);
            queued.record().assignment().requestRewind(Rewind.toCheck(checkpoint));
        });
    }

    /** Rejects an invalid record. If the task fails at this record, later records of its partition aren't sent. */
    void rejected(QueuedOperation queued, RecordException error) {
        if (tolerance.stopsAt(error)) {
            queue.removeAndStop(queued);
        } else {
            queue.reject(queued);
        }
        results.put(List.of(new WriteResult.Rejected<>(queued.record(), error)));
    }
}
