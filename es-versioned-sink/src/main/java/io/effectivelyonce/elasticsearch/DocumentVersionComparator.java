package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.index.IndexRequirements;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Finds out for the CLI whether records were applied. It compares the version of each record with that of the document
 * in the index, and also their contents if the versions are equal.
 */
final class DocumentVersionComparator {
    /** How many documents one request fetches with their contents, at most. */
    private static final int WHOLE_DOCUMENTS = 200;

    private final SearchCluster cluster;
    private final IndexRequirements rules;
    private final MetadataFields metadata;

    DocumentVersionComparator(SearchCluster cluster, IndexRequirements rules, MetadataFields metadata) {
        this.metadata = metadata;
        this.cluster = cluster;
        this.rules = rules;
    }

    /**
     * @param written the document that the sink makes of the operation at an index of the list; empty if the server may
     *     change it
     */
    List<Evidence> compare(List<BulkOperation> operations, IntFunction<Optional<String>> written) {
        List<Map<?, ?>> versions = documents(operations, false);
        List<Evidence> found = new ArrayList<>();
        IntStream.range(0, operations.size()).forEach(i -> found.add(evidence(operations.get(i), versions.get(i))));
        List<Integer> current = IntStream.range(0, operations.size())
                .filter(i -> found.get(i).finding() == Finding.APPLIED
                        && !operations.get(i).removes())
                .boxed()
                .toList();
        Consumer<List<Integer>> compareContents = page -> {
            Iterator<Map<?, ?>> stored =
                    documents(page.stream().map(operations::get).toList(), true).iterator();
            for (int i : page) {
                Map<?, ?> document = stored.next();
                // a task may have written a newer version between the two requests
                if (Objects.equals(document.get("_version"), versions.get(i).get("_version"))
                        && written.apply(i)
                                .filter(own -> differs(metadata.removedFrom(parsed(own)), document.get("_source")))
                                .isPresent()) {
                    found.set(
                            i,
                            new Evidence(
                                    Finding.OTHER_CONTENT,
                                    found.get(i).reason()
                                            + " with other contents: the document was edited, or two events have this"
                                            + " version, or a transform has changed"));
                }
            }
        };
        for (int from = 0; from < current.size(); from += WHOLE_DOCUMENTS) {
            List<Integer> page = current.subList(from, Math.min(current.size(), from + WHOLE_DOCUMENTS));
            SearchCluster.lookUpInParts(page, i -> operations.get(i).key().index(), compareContents);
        }
        return found;
    }

    private List<Map<?, ?>> documents(List<BulkOperation> operations, boolean withSource) {
        String request = JsonObjects.text(Map.of(
                "docs",
                operations.stream().map(operation -> address(operation.key())).toList()));
        Object answer = cluster.ask("POST", "/_mget?_source=" + withSource, request)
                .orElse(Map.of())
                .get("docs");
        if (!(answer instanceof List<?> documents) || documents.size() != operations.size()) {
            throw new ConnectException(
                    "the server doesn't respond like Elasticsearch or OpenSearch; check connection.url");
        }
        return documents.stream()
                .<Map<?, ?>>map(document -> (Map<?, ?>) document)
                .toList();
    }

    private static Object parsed(String document) {
        try {
            return JsonObjects.lenientObject(document.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A field that only one side has is no difference, because a mapping can keep fields out of {@code _source}. */
    private static boolean differs(Object written, Object stored) {
        // Streams in place of these loops would overflow the stack in a deeply nested document.
        if (written instanceof Map<?, ?> fields) {
            Map<?, ?> others = stored instanceof Map<?, ?> map ? map : Map.of();
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                if (others.containsKey(field.getKey()) && differs(field.getValue(), others.get(field.getKey()))) {
                    return true;
                }
            }
            return false;
        }
        if (written instanceof List<?> elements && stored instanceof List<?> others) {
            boolean differs = elements.size() != others.size();
            for (int i = 0; i < elements.size() && !differs; i++) {
                differs = differs(elements.get(i), others.get(i));
            }
            return differs;
        }
        if (written instanceof Number one && stored instanceof Number other) {
            return decimal(one).compareTo(decimal(other)) != 0;
        }
        return !Objects.equals(written, stored);
    }

    private static BigDecimal decimal(Number number) {
        return number instanceof BigDecimal decimal ? decimal : new BigDecimal(number.toString());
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
                        index + " can't look up a document by its id, and doesn't detect duplicates across a rollover");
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
