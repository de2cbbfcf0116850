package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.bulk.ItemResult.Unsynced;
import io.effectivelyonce.elasticsearch.bulk.SyncResult.Synced;
import io.effectivelyonce.elasticsearch.bulk.SyncResult.Unavailable;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.queue.OperationQueue;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * After a version conflict, makes sure that the existing document can't be lost if a node fails. The request that wrote
 * it, perhaps from a task that no longer runs, may still be in progress: then the primary may not have the document on
 * disk yet, and the replicas may not have it at all.
 *
 * <ol>
 *   <li>One operation per shard makes the primary sync its translog to disk, including all earlier operations. It
 *       deletes the ID {@code effectively-once-sync}, which no document has.
 *   <li>If there are replicas, the {@link GlobalCheckpoints} show when they have these operations as well.
 *   <li>The primary must be the same from before the conflict until the end, because a new one may lack the document.
 * </ol>
 *
 * <p>If this can't be confirmed, the operation is sent again and overwrites the equal version; its success means that
 * all copies have it. The same applies to an operation that this task sent before without getting a response. Each
 * {@link BulkWorker} has its own instance.
 *
 * <p>A document that is written once can't be overwritten, so its operation is retried until the replicas have caught
 * up. If the server rejects the sync or doesn't show the checkpoints, the operation is sent once more, and its second
 * conflict counts as success without a confirmation.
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
     * Says what follows from the conflicts of one request. Each operation is in exactly one of the lists.
     *
     * @param durable the operations whose documents can't be lost, so that their conflicts count as success
     * @param toRepeat the operations to send again at once
     * @param postponed the operations to send again after a pause
     */
    record Result(List<QueuedOperation> durable, List<QueuedOperation> toRepeat, List<Postponed> postponed) {}

    record Postponed(List<QueuedOperation> operations, String reason) {}

    Result syncConflicts(Map<QueuedOperation, Unsynced> conflicts) throws InterruptedException {
        Check check = new Check();
        check.groupByShard(conflicts);
        Map<Shard, Long> sequenceNumbers = check.syncPrimaries();
        if (!sequenceNumbers.isEmpty()) {
            check.awaitReplicas(sequenceNumbers);
            check.confirmPrimaries();
        }
        check.overwritesByReason.forEach((reason, operations) -> {
            if (indices.writesOnce()) {
                BulkLog.repeating(operations, reason);
            } else {
                BulkLog.overwriting(operations, reason);
            }
        });
        return new Result(check.durable, check.toRepeat, check.postponed);
    }

    /**
     * Checks the conflicts of one request. Each step moves the operations that it decides out of {@link #undecided}.
     */
    private final class Check {
        private final Map<Shard, List<QueuedOperation>> undecided = new LinkedHashMap<>();
        private final List<QueuedOperation> durable = new ArrayList<>();
        private final List<QueuedOperation> toRepeat = new ArrayList<>();
        private final List<Postponed> postponed = new ArrayList<>();
        private final Map<String, List<QueuedOperation>> overwritesByReason = new LinkedHashMap<>();

        void groupByShard(Map<QueuedOperation, Unsynced> conflicts) {
            conflicts.forEach((queued, conflict) -> {
                if (queued.isUnacknowledged() && !indices.writesOnce()) {
                    overwrite(List.of(queued), "an earlier request with them got no response");
                } else if (conflict.shard().number().isEmpty()) {
                    overwrite(List.of(queued), "the response doesn't identify their shard");
                } else if (indices.spreadsRouting(queued.operation().key().index())) {
                    overwrite(List.of(queued), "their index spreads a routing value over several shards");
                } else {
                    undecided
                            .computeIfAbsent(conflict.shard(), absent -> new ArrayList<>())
                            .add(queued);
                }
            });
        }

        /** Takes the first step. Returns the sequence number that the replicas of each undecided shard must reach. */
        Map<Shard, Long> syncPrimaries() throws InterruptedException {
            Map<Shard, Long> sequenceNumbers = new LinkedHashMap<>();
            syncUndecided().forEach((shard, synced) -> {
                // An index that syncs its translog later doesn't promise that a successful write is on disk either.
                if (synced.copies() == 1 || indices.syncsTranslogLater(shard.index())) {
                    durable.addAll(undecided.remove(shard));
                } else {
                    sequenceNumbers.put(shard, synced.sequenceNumber());
                }
            });
            return sequenceNumbers;
        }

        /** Takes the second step. The shards whose replicas have caught up stay undecided. */
        void awaitReplicas(Map<Shard, Long> sequenceNumbers) throws InterruptedException {
            for (Shard behind : checkpoints.await(sequenceNumbers)) {
                List<QueuedOperation> operations = undecided.remove(behind);
                if (indices.writesOnce() && shards.hasStatistics(behind.index())) {
                    postponed.add(new Postponed(operations, "the replicas of index " + behind.index() + " are behind"));
                } else {
                    overwrite(operations, "the server hasn't shown that the replicas have their documents");
                }
            }
        }

        /**
         * Takes the third step. The checkpoint may have come from a new primary, which reuses the sequence numbers of
         * operations that it never got. So the shards are synced again, only to learn their primary terms.
         */
        void confirmPrimaries() throws InterruptedException {
            syncUndecided().keySet().forEach(shard -> durable.addAll(undecided.remove(shard)));
        }

        /** Returns the shards that have synced and still have the same primary. Only those stay undecided. */
        private Map<Shard, Synced> syncUndecided() throws InterruptedException {
            Map<Shard, Synced> onSamePrimary = new LinkedHashMap<>();
            if (undecided.isEmpty()) {
                return onSamePrimary;
            }
            List<Shard> asked = List.copyOf(undecided.keySet());
            Iterator<SyncResult> answers =
                    shards.sync(asked.stream().map(this::documentIn).toList()).iterator();
            for (Shard shard : asked) {
                SyncResult answer = answers.next();
                if (answer instanceof Synced synced) {
                    Long earlierTerm = primaryTerms.put(shard, synced.primaryTerm());
                    boolean samePrimary = earlierTerm != null && earlierTerm == synced.primaryTerm();
                    if (samePrimary) {
                        onSamePrimary.put(shard, synced);
                    } else {
                        // The conflicts may have come from another primary, so this one may lack the documents.
                        toRepeat.addAll(undecided.remove(shard));
                    }
                } else if (answer instanceof Unavailable unavailable) {
                    postponed.add(new Postponed(undecided.remove(shard), unavailable.reason()));
                } else {
                    overwrite(undecided.remove(shard), "the server has refused to sync their shard");
                }
            }
            return onSamePrimary;
        }

        /** A request can address a shard only by the routing of one of its documents. */
        private DocumentKey documentIn(Shard shard) {
            return undecided.get(shard).get(0).operation().key().in(shard.index());
        }

        private void overwrite(List<QueuedOperation> operations, String reason) {
            operations.forEach(QueuedOperation::overwriteEqualVersion);
            toRepeat.addAll(operations);
            overwritesByReason
                    .computeIfAbsent(reason, absent -> new ArrayList<>())
                    .addAll(operations);
        }
    }
}
