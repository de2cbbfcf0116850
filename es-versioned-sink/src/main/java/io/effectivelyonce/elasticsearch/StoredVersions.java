package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.index.IndexRequirements;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;

/** Compares the versions of operations with those of the documents. */
final class StoredVersions {
    private final SearchCluster cluster;
    private final IndexRequirements rules;

    StoredVersions(SearchCluster cluster, IndexRequirements rules) {
        this.cluster = cluster;
        this.rules = rules;
    }

    List<Evidence> compare(List<BulkOperation> operations) {
        String request = JsonObjects.text(Map.of(
                "docs",
                operations.stream().map(operation -> address(operation.key())).toList()));
        Object answer = cluster.ask("POST", "/_mget?_source=false", request)
                .orElse(Map.of())
                .get("docs");
        if (!(answer instanceof List<?> documents) || documents.size() != operations.size()) {
            throw new ConnectException(
                    "the server doesn't answer like Elasticsearch or OpenSearch; check connection.url");
        }
        return IntStream.range(0, operations.size())
                .mapToObj(i -> evidence(operations.get(i), (Map<?, ?>) documents.get(i)))
                .toList();
    }

    private static Map<String, String> address(DocumentKey key) {
        Map<String, String> address = new HashMap<>(Map.of("_index", key.index(), "_id", key.id()));
        key.routing().ifPresent(routing -> address.put("routing", routing));
        return address;
    }

    private Evidence evidence(BulkOperation operation, Map<?, ?> document) {
        String index = operation.key().index();
        if (document.get("_version") instanceof Number stored) {
            int order = Long.compare(stored.longValue(), operation.version());
            Finding other = order > 0 ? Finding.SUPERSEDED : Finding.ABSENT;
            return new Evidence(
                    order == 0 ? Finding.APPLIED : other,
                    "version " + operation.version() + "; " + index + " has version " + stored);
        }
        if (document.get("error") instanceof Map<?, ?> error) {
            if (rules.target().writesOnce()) {
                return new Evidence(
                        Finding.UNPROTECTED,
                        index + " can't be asked for an id, and knows none from before a rollover");
            }
            if (!"index_not_found_exception".equals(error.get("type"))) {
                throw new ConnectException("index " + index + " can't be read (" + error.get("type")
                        + "); check that it is open, and that the connector's user may read it");
            }
        }
        if (operation.removes()) {
            return new Evidence(Finding.DELETED, "it deletes a document that " + index + " doesn't have");
        }
        return rules.deletes()
                ? new Evidence(Finding.ABSENT_OR_DELETED, index + " lacks the document")
                : new Evidence(Finding.ABSENT, index + " lacks the document");
    }
}
