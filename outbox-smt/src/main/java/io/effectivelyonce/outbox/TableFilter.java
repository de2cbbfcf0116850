package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.cache.BoundedCache;
import io.effectivelyonce.outbox.row.ChangeEvent;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Distinguishes outbox tables from other tables of the same connector, so that no predicate is needed. Without patterns
 * every table is an outbox.
 */
final class TableFilter {
    private final List<Pattern> patterns;
    private final BoundedCache<String, Boolean> matches = BoundedCache.withStringKeys();

    TableFilter(List<Pattern> patterns) {
        this.patterns = patterns;
    }

    boolean includesEveryTable() {
        return patterns.isEmpty();
    }

    /** Whether the changed table is an outbox. */
    boolean includes(ChangeEvent change) {
        return patterns.isEmpty() || includes(change.table());
    }

    /** Whether the table, {@code schema.table}, is an outbox. */
    boolean includes(String table) {
        return patterns.isEmpty()
                || matches.get(
                        table,
                        name -> patterns.stream()
                                .anyMatch(pattern -> pattern.matcher(name).matches()));
    }
}
