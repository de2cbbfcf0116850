package io.effectivelyonce.debezium;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits how often a worker searches a slot for one offset without streaming afterwards. Debezium's connections are
 * idle during a search. If a proxy closes them as idle, Debezium restarts, and would repeat the search forever. Each
 * start has its own instance.
 */
final class SearchLimit {
    /** A rebalance can also end a task between its search and its stream, and that shouldn't repeat events. */
    static final int MAX_SEARCHES = 3;

    /** The counts are static, because Debezium creates the snapshot mode anew for each start. */
    private static final Map<List<Object>, Integer> SEARCHES = new ConcurrentHashMap<>();

    private final List<Object> key;
    private boolean searched;

    SearchLimit(String slot, Map<String, ?> offset) {
        key = List.of(slot, offset);
    }

    boolean isReached() {
        return SEARCHES.getOrDefault(key, 0) >= MAX_SEARCHES;
    }

    void countSearch() {
        searched = true;
        SEARCHES.merge(key, 1, Integer::sum);
    }

    /**
     * A start without a search keeps the count. Its stream can fail because the server is still busy with the last
     * search and holds the slot, and the next start must not begin another one.
     */
    void streamingBegins() {
        if (searched) {
            SEARCHES.remove(key);
        }
    }
}
