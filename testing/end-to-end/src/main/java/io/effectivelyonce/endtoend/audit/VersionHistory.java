package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The versions of documents in successive searches. No document may return to an older version.
 *
 * <p>Only versions that were found by two searches in a row count. One that was found only once may have been written
 * just before the server was killed, when it was already visible but neither on disk nor acknowledged.
 */
final class VersionHistory {
    private final String where;
    private final Map<String, Long> seen = new HashMap<>();
    private final Map<String, Long> stood = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    /** {@code where} is the name of the index in violations. */
    VersionHistory(String where) {
        this.where = where;
    }

    /** Records the current version of a document. */
    void see(String document, long version) {
        Long before = stood.get(document);
        if (before != null && version < before) {
            violations.add(new Violation(
                    ViolationKind.STALE_APPLIED,
                    where,
                    document + ": was at version " + before + ", is at " + version));
            stood.put(document, version);
        }
        Long last = seen.put(document, version);
        if (last != null) {
            stood.merge(document, Math.min(last, version), Math::max);
        }
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }
}
