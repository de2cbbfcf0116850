package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.json.JsonObjects;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a duplicate of an update from overwriting a soft delete that has the same version. The document is read before
 * a write overwrites an equal version, and if it is marked as deleted, the delete is repeated instead. The privilege to
 * read is optional, so a document that the server doesn't return is overwritten. Thread-safe.
 */
final class SoftDeleteGuard {
    private final ClusterClient server;
    private final Optional<Map<String, Object>> marker;

    /** @param field the field that marks a deleted document; empty unless soft deletes win against an equal version */
    SoftDeleteGuard(ClusterClient server, Optional<String> field) {
        this.server = server;
        this.marker = field.map(name -> Map.of(name, true));
    }

    /** Returns why the operations can't be sent at the moment, or empty if they can. */
    Optional<String> beforeSending(List<QueuedOperation> operations) throws InterruptedException {
        if (marker.isEmpty()) {
            return Optional.empty();
        }
        List<QueuedOperation> overwrites = operations.stream()
                .filter(queued ->
                        queued.overwritesEqualVersion() && !queued.toSend().deletes())
                .toList();
        if (overwrites.isEmpty()) {
            return Optional.empty();
        }
        List<Map<String, String>> addresses = overwrites.stream()
                .map(queued -> queued.operation().key().address())
                .toList();
        NodeResponse reply = server.ask("POST", "/_mget", JsonObjects.text(Map.of("docs", addresses)));
        if (reply instanceof NoResponse none) {
            return Optional.of(none.message());
        }
        Response response = (Response) reply;
        if (response.isOutage()) {
            return Optional.of(response.node() + ": " + response);
        }
        if (response.json().get("docs") instanceof List<?> documents && documents.size() == overwrites.size()) {
            for (int i = 0; i < documents.size(); i++) {
                stopIfDeleted(overwrites.get(i), documents.get(i));
            }
        }
        return Optional.empty();
    }

    private void stopIfDeleted(QueuedOperation queued, Object found) {
        BulkOperation write = queued.operation();
        if (found instanceof Map<?, ?> document
                && marker.orElseThrow().equals(document.get("_source"))
                && document.get("_version") instanceof Number version
                && version.longValue() == write.version()) {
            queued.stopByDelete(BulkOperation.repeatedSoftDelete(write.key(), write.version(), marker.orElseThrow())
                    .winningTie());
        }
    }
}
