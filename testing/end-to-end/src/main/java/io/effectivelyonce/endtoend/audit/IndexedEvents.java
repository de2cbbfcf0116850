package io.effectivelyonce.endtoend.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.environment.EventHeaders;
import io.effectivelyonce.endtoend.environment.SearchApi;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The events that were applied to an index. An event counts as applied if the document has its version or a newer one.
 * For a deleted document, all events up to the deletion count, if the deletion is the newest event.
 */
public final class IndexedEvents implements Predicate<ConsumerRecord<String, String>> {
    private static final String DELETION = "ProductWithdrawn";

    private static final Comparator<ConsumerRecord<String, String>> ORDER = Comparator.comparingLong(
                    (ConsumerRecord<String, String> each) -> version(each).getAsLong())
            .thenComparing(IndexedEvents::isDeletion);

    private final Map<String, Long> versions = new HashMap<>();
    private final Set<String> existing = new HashSet<>();

    private IndexedEvents() {}

    /** Reads the versions of the documents from an index or alias. The deletions are taken from {@code records}. */
    public static IndexedEvents of(SearchApi search, String index, Collection<ConsumerRecord<String, String>> records)
            throws IOException {
        IndexedEvents indexed = new IndexedEvents();
        Map<String, ConsumerRecord<String, String>> newest = new HashMap<>();
        for (ConsumerRecord<String, String> record : records) {
            if (version(record).isPresent()) {
                newest.merge(record.key(), record, (one, other) -> ORDER.compare(one, other) >= 0 ? one : other);
            }
        }
        newest.forEach((key, record) -> {
            if (isDeletion(record)) {
                indexed.versions.put(key, version(record).getAsLong());
            }
        });
        search.request("POST", "/" + index + "/_refresh");
        // there are far fewer documents than one search returns
        for (JsonNode hit : search.request("GET", "/" + index + "/_search?size=10000&version=true&_source=false")
                .path("hits")
                .path("hits")) {
            indexed.versions.put(hit.path("_id").asText(), hit.path("_version").asLong());
            indexed.existing.add(hit.path("_id").asText());
        }
        return indexed;
    }

    @Override
    public boolean test(ConsumerRecord<String, String> record) {
        Long there = versions.get(record.key());
        OptionalLong version = version(record);
        if (there == null || version.isEmpty()) {
            return false;
        }
        // A document that has a deletion's version is from the last change, so that deletion is still missing.
        boolean needsNewer = isDeletion(record) && existing.contains(record.key());
        return needsNewer ? version.getAsLong() < there : version.getAsLong() <= there;
    }

    private static OptionalLong version(ConsumerRecord<?, ?> record) {
        return EventHeaders.find(record, "version").filter(text -> text.matches("\\d{1,18}")).stream()
                .mapToLong(Long::parseLong)
                .findFirst();
    }

    private static boolean isDeletion(ConsumerRecord<String, String> record) {
        return EventHeaders.find(record, "eventType").filter(DELETION::equals).isPresent();
    }
}
