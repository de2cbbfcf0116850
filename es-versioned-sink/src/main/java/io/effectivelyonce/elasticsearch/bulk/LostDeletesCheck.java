package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient.Entry;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient.UnavailableException;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Fails the task if the {@link DeleteEntries} were lost, even if their index has been recreated. When the first entry
 * for a data index is stored, an additional <em>sentinel</em> entry is stored too, and its ID is then recorded in the
 * data index's {@code _meta}. Each lookup includes the sentinel. Thread-safe.
 */
final class LostDeletesCheck {
    private final IndexRegistry indices;
    private final DeleteEntryClient entries;

    LostDeletesCheck(IndexRegistry indices, DeleteEntryClient entries) {
        this.indices = indices;
        this.entries = entries;
    }

    /** Reads entries that belong to these indices, and returns the versions of those that exist. */
    Map<String, Long> read(Set<String> ofIndices, List<String> ids) throws UnavailableException, InterruptedException {
        Map<String, String> sentinels = new HashMap<>();
        ofIndices.forEach(index -> indices.sentinel(index).ifPresent(id -> sentinels.put(id, index)));
        List<String> all = new ArrayList<>(ids);
        all.addAll(sentinels.keySet());
        Map<String, Long> found = entries.read(all);
        sentinels.forEach((id, index) -> {
            if (!found.containsKey(id)) {
                throw lost(index, id);
            }
        });
        return found;
    }

    /** Adds a sentinel for an index that has entries, unless it already has one. */
    void protect(String index) throws UnavailableException, InterruptedException {
        List<String> lives = indices.livesWithDeleteEntries(index);
        if (indices.sentinel(index).isEmpty() && !lives.isEmpty()) {
            // No document has an empty ID.
            List<String> id = DeleteEntries.ids(lives.subList(0, 1), "", Optional.empty());
            entries.store(List.of(new Entry("sentinel", id, 1)));
            indices.recordSentinel(index, id.get(0));
        }
    }

    private static ConnectException lost(String index, String sentinel) {
        return new ConnectException("index " + DeleteEntries.INDEX + " has lost the deletes of index '"
                + PrintableText.of(index) + "', so older events could restore deleted documents. Delete the present "
                + DeleteEntries.INDEX + ", and restore it from a snapshot. If you have none, send this request instead."
                + " Then replay the topic from its beginning, which stores the deletes again.\nPUT /"
                + DeleteEntries.INDEX + "/_doc/" + sentinel + " {}\n");
    }
}
