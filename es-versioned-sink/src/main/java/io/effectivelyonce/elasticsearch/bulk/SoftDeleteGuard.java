package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Distinguishes a soft delete from an update that has the same version, by reading the document before an operation
 * that would overwrite this version. Thread-safe.
 *
 * <p>If the document is already marked as deleted, an update is replaced by the delete, and a delete is a duplicate.
 * That delete is still sent, because its success shows that the document is durable. The read privilege is optional, so
 * a document that the sink may not read is overwritten. After any other error, the update doesn't overwrite its
 * version.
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
                .filter(queued -> queued.stoppedBy().isEmpty()
                        && (queued.overwritesEqualVersion()
                                || queued.operation().deletes()))
                .toList();
        if (overwrites.isEmpty()) {
            return Optional.empty();
        }
        List<Map<String, Object>> lookups =
                overwrites.stream().map(queued -> lookup(queued.operation())).toList();
        NodeResponse reply = server.ask("POST", "/_mget", JsonObjects.text(Map.of("docs", lookups)));
        if (reply instanceof NoResponse none) {
            return Optional.of(none.message());
        }
        Response response = (Response) reply;
        if (response.isOutage()) {
            return Optional.of(response.node() + ": " + response);
        }
        overwrites.forEach(queued -> queued.setMayBeSoftDeleted(false));
        if (response.json().get("docs") instanceof List<?> documents && documents.size() == overwrites.size()) {
            for (int i = 0; i < documents.size(); i++) {
                QueuedOperation queued = overwrites.get(i);
                queued.setMayBeSoftDeleted(!queued.operation().deletes() && hasFailed(documents.get(i)));
                if (isDeletedAtVersionOf(queued.operation(), documents.get(i))) {
                    repeatDelete(queued);
                }
            }
        }
        return Optional.empty();
    }

    /** A delete is sent whatever the document contains, so only the marker is fetched for it. */
    private Map<String, Object> lookup(BulkOperation operation) {
        Map<String, Object> lookup = new HashMap<>(operation.key().address());
        if (operation.deletes()) {
            lookup.put("_source", List.copyOf(marker.orElseThrow().keySet()));
        }
        return lookup;
    }

    /** A read fails at once if its shard is unavailable, whereas the following write waits for the shard. */
    private static boolean hasFailed(Object found) {
        return found instanceof Map<?, ?> document
                && document.get("error") instanceof Map<?, ?> error
                && !"security_exception".equals(error.get("type"));
    }

    /** The index's pipeline may add fields to the marker. They can also be those of an update that has the marker. */
    private boolean isDeletedAtVersionOf(BulkOperation operation, Object found) {
        return found instanceof Map<?, ?> document
                && document.get("_version") instanceof Number stored
                && stored.longValue() == operation.version()
                && document.get("_source") instanceof Map<?, ?> source
                && hasMarker(source)
                && (source.size() == 1 || !writesMarker(operation));
    }

    private boolean hasMarker(Map<?, ?> source) {
        return source.entrySet().containsAll(marker.orElseThrow().entrySet());
    }

    private boolean writesMarker(BulkOperation operation) {
        try {
            return hasMarker(JsonObjects.lenientObject(operation.document().getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            return false; // The server would reject this update, so it hasn't written the document.
        }
    }

    private void repeatDelete(QueuedOperation queued) {
        BulkOperation operation = queued.operation();
        if (operation.deletes()) {
            queued.setRepeatsDelete();
        } else {
            queued.stopByDelete(
                    BulkOperation.repeatedSoftDelete(operation.key(), operation.version(), marker.orElseThrow())
                            .winningTie());
        }
    }
}
