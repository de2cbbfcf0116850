package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.config.BatchConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The indices that currently reject some or all writes. Each is sent separate batches, one at a time, until it has
 * accepted a whole batch. Not thread-safe.
 */
final class PausedIndices {
    private final PendingDocuments documents;
    private final int maxWorkers;
    private final Map<String, PausedIndex> byName = new HashMap<>();

    /** @param maxWorkers how many workers may send to such indices at the same time */
    PausedIndices(PendingDocuments documents, int maxWorkers) {
        this.documents = documents;
        this.maxWorkers = maxWorkers;
    }

    /** An index that takes no writes. */
    static final class PausedIndex {
        private final String name;
        private final long since = System.currentTimeMillis();
        private long until;

        /** Whether it has refused anything since its last batch was taken. */
        private boolean refused;

        /** The batch that a worker is sending to it; null if none is. */
        private List<QueuedOperation> batch;

        private PausedIndex(String name) {
            this.name = name;
        }

        /** When to try it again, on the clock of {@link System#nanoTime()}. */
        long until() {
            return until;
        }
    }

    boolean contains(String index) {
        return byName.containsKey(index);
    }

    /** The index to try next; empty if none has operations, or enough workers are busy with others. */
    Optional<PausedIndex> next() {
        if (byName.isEmpty()
                || byName.values().stream().filter(index -> index.batch != null).count() >= maxWorkers) {
            return Optional.empty();
        }
        return byName.values().stream()
                .filter(index -> index.batch == null && documents.ready(index.name) > 0)
                .min(Comparator.comparingLong(PausedIndex::until));
    }

    /** Takes a batch for the index. */
    List<QueuedOperation> take(PausedIndex index, BatchConfig batching) {
        index.refused = false;
        index.batch = documents.take(index.name, batching.operations(), batching.bytes());
        return index.batch;
    }

    /**
     * The index has refused operations.
     *
     * @param refused what to send again
     * @param pause how long nothing is sent to it
     */
    void pause(String name, List<QueuedOperation> refused, Duration pause) {
        documents.pauseIndex(name);
        PausedIndex index = byName.computeIfAbsent(name, PausedIndex::new);
        index.refused = true;
        index.until = System.nanoTime() + pause.toNanos();
        refused.forEach(documents::putBack);
    }

    /**
     * A worker has finished a batch. If it was for one of these indices, and that has refused nothing of it, the index
     * is no longer paused.
     */
    @SuppressWarnings("ReferenceEquality") // a batch is identified by its list
    void batchFinished(List<QueuedOperation> batch) {
        for (PausedIndex index : List.copyOf(byName.values())) {
            if (index.batch == batch) {
                index.batch = null;
                if (!index.refused) {
                    byName.remove(index.name);
                    documents.resumeIndex(index.name);
                }
            }
        }
    }

    /**
     * Returns the earliest start of a pause among the indices with unfinished operations, in milliseconds since 1970; 0
     * if there is none.
     */
    long since() {
        return byName.values().stream()
                .filter(index -> index.batch != null || documents.ready(index.name) > 0)
                .mapToLong(index -> index.since)
                .min()
                .orElse(0);
    }
}
