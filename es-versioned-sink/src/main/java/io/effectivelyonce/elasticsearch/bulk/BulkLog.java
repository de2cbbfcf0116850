package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.BatchSummary;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each bulk request at DEBUG, and what happens to its operations. It never logs a document ID. */
final class BulkLog {
    private static final Logger LOG = LoggerFactory.getLogger(BulkLog.class);

    private BulkLog() {}

    static void ended(List<QueuedOperation> sent, long bytes, NodeResponse response, BulkReply reply, Duration took) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "Bulk request with {} and {} bytes ended in {} ms: {}",
                    describe(sent),
                    bytes,
                    took.toMillis(),
                    reply instanceof BulkReply.Accepted accepted
                            ? "items by status "
                                    + BatchSummary.counts(
                                            accepted.items().stream().map(item -> Integer.toString(item.status())))
                            : response);
        }
    }

    /** Logs the outcomes of a request, including those of the records that newer records have superseded. */
    static void completed(List<? extends WriteResult<?>> results) {
        if (LOG.isDebugEnabled() && !results.isEmpty()) {
            LOG.debug(
                    "Completed {}: {}",
                    BatchSummary.of(results.stream().map(WriteResult::entry).toList()),
                    BatchSummary.outcomes(results));
        }
    }

    static void repeating(List<QueuedOperation> operations, String reason) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("Repeating {}: {}", describe(operations), PrintableText.of(reason));
        }
    }

    static void overwriting(List<QueuedOperation> operations, String reason) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("Overwriting the equal versions of {}: {}", describe(operations), PrintableText.of(reason));
        }
    }

    static void splitting(List<QueuedOperation> operations, String reason) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("Splitting {}: {}", describe(operations), PrintableText.of(reason));
        }
    }

    private static String describe(List<QueuedOperation> operations) {
        return BatchSummary.of(operations.stream().map(QueuedOperation::record).toList());
    }
}
