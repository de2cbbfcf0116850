package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.bulk.SyncResult.Synced;
import io.effectivelyonce.elasticsearch.bulk.SyncResult.Unavailable;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * After a version conflict, makes sure that the existing document can't be lost if a node fails. The request that wrote
 * it, perhaps from a task that no longer runs, may still be in progress: then the primary may not have the document on
 * disk yet, and the replicas may not have it at all.
 *
 * <ol>
 *   <li>One operation per shard makes the primary sync its translog to disk, including all earlier operations.
 *   <li>If there are replicas, the {@link GlobalCheckpoints} show when they have these operations as well.
 *   <li>The primary must be the same from before the conflict until the end, because a new one may lack the document.
 * </ol>
 *
 * <p>If this can't be confirmed, the operation is sent again and overwrites the equal version; its success means that
 * all copies have it. The same applies to an operation that this task sent before without getting a response. Each
 * {@link BulkWorker} has its own instance.
 *
 * <p>A document that is written once can't be overwritten. Its conflict waits for replicas that are behind, and counts
 * unconfirmed only if the server refuses these requests.
 *
 * <p>The operation of the first step deletes the id {@code effectively-once-sync}, which no document has.
 */
final class ShardSync {
    private final IndexRegistry indices;
    private final ShardClient shards;
    private final GlobalCheckpoints checkpoints;

    /** The primary terms that were known before the last request was sent. */
    private final Map<Shard, Long> primaryTerms = new HashMap<>();

    ShardSync(IndexRegistry indices, ShardClient shards, OperationQueue queue) {
        this.indices = indices;
        this.shards = shards;
        this.checkpoints = new GlobalCheckpoints(shards, queue);
    }

    /**
     * Resolves the version conflicts in these results.
     *
     * @return operations that have to be sent again immediately to resolve their conflict
     */
    List<QueuedOperation> syncConflicts(ItemResults results) throws InterruptedException {
        List<QueuedOperation> toRepeat = new ArrayList<>();
        Map<Shard, List<QueuedOperation>> byShard = new LinkedHashMap<>();
        results.unsynced().forEach((queued, conflict) -> {
            String index = queued.operation().key().index();
            if ((queued.isUnacknowledged() && !indices.writesOnce())
                    || conflict.shard().number().isEmpty()
                    || indices.spreadsRouting(index)) {
                overwrite(List.of(queued), toRepeat);
            } else {
                byShard.computeIfAbsent(conflict.shard(), absent -> new ArrayList<>())
                        .add(queued);
            }
        });
        Map<Shard, Long> replicated = new LinkedHashMap<>();
        sync(byShard, results, toRepeat).forEach((shard, synced) -> {
            if (synced.copies() == 1 || indices.syncsLogLater(shard.index())) {
                results.synced(byShard.get(shard));
            } else {
                replicated.put(shard, synced.sequenceNumber());
            }
        });
        if (!replicated.isEmpty()) {
            Set<Shard> behind = checkpoints.await(replicated);
            for (Shard shard : behind) {
                if (indices.writesOnce() && shards.hasStatistics(shard.index())) {
                    results.syncFailed(byShard.get(shard), "the replicas of index " + shard.index() + " are behind");
                } else {
                    overwrite(byShard.get(shard), toRepeat);
                }
            }
            replicated.keySet().removeAll(behind);
            byShard.keySet().retainAll(replicated.keySet());
            sync(byShard, results, toRepeat).keySet().forEach(shard -> results.synced(byShard.get(shard)));
        }
        return toRepeat;
    }

    private static void overwrite(List<QueuedOperation> operations, List<QueuedOperation> toRepeat) {
        operations.forEach(QueuedOperation::overwriteEqualVersion);
        toRepeat.addAll(operations);
    }

    /**
     * Syncs shards with conflicts. Returns those whose primary has the documents on disk; operations of the others are
     * retried.
     */
    private Map<Shard, Synced> sync(
            Map<Shard, List<QueuedOperation>> conflicts, ItemResults results, List<QueuedOperation> toRepeat)
            throws InterruptedException {
        Map<Shard, Synced> onPrimary = new LinkedHashMap<>();
        if (conflicts.isEmpty()) {
            return onPrimary;
        }
        Iterator<SyncResult> answers = shards.sync(conflicts.entrySet().stream()
                        .map(shard -> shard.getValue()
                                .get(0)
                                .operation()
                                .key()
                                .in(shard.getKey().index()))
                        .toList())
                .iterator();
        conflicts.forEach((shard, operations) -> {
            SyncResult answer = answers.next();
            if (answer instanceof Unavailable unavailable) {
                results.syncFailed(operations, unavailable.reason());
            } else if (!(answer instanceof Synced synced)) {
                overwrite(operations, toRepeat);
            } else if (Long.valueOf(synced.primaryTerm()).equals(primaryTerms.put(shard, synced.primaryTerm()))) {
                onPrimary.put(shard, synced);
            } else {
                toRepeat.addAll(operations); // this primary may lack the documents
            }
        });
        return onPrimary;
    }
}
