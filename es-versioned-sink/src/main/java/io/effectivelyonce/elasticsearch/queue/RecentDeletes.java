package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The versions of the most recently deleted documents. The server forgets these versions after a while, so older writes
 * that arrive late aren't sent. The number is limited: documents deleted earlier are protected only as long as the
 * server remembers their versions.
 */
final class RecentDeletes {
    private final int atMost;
    private final Map<DocumentKey, Long> versions = new LinkedHashMap<>();

    RecentDeletes(int atMost) {
        this.atMost = atMost;
    }

    void onCompleted(BulkOperation operation) {
        if (!versions.isEmpty()) {
            versions.remove(operation.key());
        }
        if (operation.removes()) {
            versions.put(operation.key(), operation.version());
            if (versions.size() > atMost) {
                versions.remove(versions.keySet().iterator().next());
            }
        }
    }

    /** The version with which the document was deleted, unless it has been written since. */
    OptionalLong version(DocumentKey document) {
        Long version = versions.isEmpty() ? null : versions.get(document);
        return version == null ? OptionalLong.empty() : OptionalLong.of(version);
    }
}
