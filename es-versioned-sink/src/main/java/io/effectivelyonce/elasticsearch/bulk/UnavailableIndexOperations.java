package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Operations that must wait because their index currently doesn't accept writes. */
final class UnavailableIndexOperations {
    private final Map<String, OfIndex> byIndex = new LinkedHashMap<>();

    /**
     * The operations for one unavailable index.
     *
     * @param reason the first reason
     */
    record OfIndex(String index, List<QueuedOperation> operations, String reason) {}

    void add(QueuedOperation queued, String reason) {
        String index = queued.operation().key().index();
        byIndex.computeIfAbsent(index, absent -> new OfIndex(index, new ArrayList<>(), reason))
                .operations()
                .add(queued);
    }

    void addAll(UnavailableIndexOperations others) {
        others.all().forEach(ofIndex -> ofIndex.operations().forEach(queued -> add(queued, ofIndex.reason())));
    }

    List<OfIndex> all() {
        return List.copyOf(byIndex.values());
    }
}
