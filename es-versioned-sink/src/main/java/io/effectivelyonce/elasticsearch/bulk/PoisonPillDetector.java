package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.bulk.BulkReply.Cause;
import io.effectivelyonce.elasticsearch.bulk.BulkReply.Failed;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.RecordException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a record makes the server fail. The record is rejected only after several attempts with pauses in
 * between, and only if the node where it failed accepts a {@link NoOpBulkRequest}.
 */
final class PoisonPillDetector {
    private static final String REPAIR = "repair or shrink it in the producer";
    private static final String CHECK_PIPELINE =
            "if the index has an ingest pipeline, check that first, because it may fail for every document; otherwise "
                    + REPAIR;

    /** How often the request with this record alone has to fail. */
    private static final int REQUEST_FAILURES = 3;

    /**
     * How often a record has to cause a server error in a request that was otherwise processed. The cause is more often
     * an outage than the record, and only time shows which: with the default pauses this takes about ten seconds.
     */
    private static final int ITEM_FAILURES = 8;

    private final BulkClient client;
    private final BulkResultHandler resultHandler;

    PoisonPillDetector(BulkClient client, BulkResultHandler resultHandler) {
        this.client = client;
        this.resultHandler = resultHandler;
    }

    /**
     * Checks operations that failed with a server error while the rest of their request was processed.
     *
     * @param errors the server's error for each
     * @return the operations to retry; the others are rejected
     */
    List<QueuedOperation> checkItems(Map<QueuedOperation, String> errors, URI node) throws InterruptedException {
        List<QueuedOperation> toRetry = new ArrayList<>();
        Map<QueuedOperation, String> suspects = new LinkedHashMap<>();
        errors.forEach((queued, error) -> {
            if (queued.countItemFailure() >= ITEM_FAILURES) {
                suspects.put(queued, error);
            } else {
                toRetry.add(queued);
            }
        });
        if (suspects.isEmpty()) {
            return toRetry;
        }
        String index = suspects.keySet().iterator().next().operation().key().index();
        if (client.probe(node, index) instanceof BulkReply.Accepted) {
            suspects.forEach((queued, error) -> reject(
                    queued,
                    "server-failure",
                    "makes the server fail repeatedly while it accepts other requests (" + error + ")",
                    CHECK_PIPELINE));
        } else {
            toRetry.addAll(suspects.keySet());
        }
        return toRetry;
    }

    /**
     * Checks an operation that was alone in a failed request, when the node accepts the probe. Returns true if it is
     * rejected.
     */
    boolean checkSingle(QueuedOperation queued, Failed failed) {
        if (failed.cause() == Cause.TOO_LARGE) {
            reject(
                    queued,
                    "too-large",
                    "is too large for the server, even as the only document of a request (" + failed.reason() + ")",
                    REPAIR);
            return true;
        }
        if (queued.countRequestFailure() < REQUEST_FAILURES) {
            return false;
        }
        reject(
                queued,
                "request-refused",
                "fails repeatedly as the only document of its request, while the server accepts other requests ("
                        + failed.reason()
                        + (failed.cause() == Cause.CONNECTION_LOST ? "), so it may be too large" : ")"),
                REPAIR);
        return true;
    }

    private void reject(QueuedOperation queued, String reason, String problem, String fix) {
        DocumentKey key = queued.operation().key();
        resultHandler.rejected(
                queued,
                new RecordException("the document (index " + key.index() + ", "
                                + queued.operation().bytes() + " bytes) " + problem
                                + "; " + fix)
                        .withReason(reason));
    }
}
