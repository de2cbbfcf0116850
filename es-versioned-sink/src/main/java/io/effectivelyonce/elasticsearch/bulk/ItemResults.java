package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.bulk.BulkResponse.Item;
import io.effectivelyonce.elasticsearch.bulk.ItemResult.Unsynced;
import io.effectivelyonce.elasticsearch.queue.CompletedOperation;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.VersionUnits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The results of the operations in one bulk request, grouped by how they are handled. */
final class ItemResults {
    private final List<CompletedOperation> completed;
    private final Set<QueuedOperation> created = new HashSet<>();
    private final Set<String> newIndices = new HashSet<>();
    private final Map<QueuedOperation, String> existingVersions = new HashMap<>();
    private final Map<QueuedOperation, Unsynced> unsynced = new LinkedHashMap<>();
    private final Map<QueuedOperation, RecordException> invalid = new LinkedHashMap<>();
    private final Map<QueuedOperation, ReadPosition> checkpointsToCheck = new LinkedHashMap<>();
    private final Map<QueuedOperation, String> serverErrors = new LinkedHashMap<>();
    private final Map<String, Integer> retriesByStatus = new HashMap<>();
    private final UnavailableIndexOperations forUnavailableIndices = new UnavailableIndexOperations();
    private final List<QueuedOperation> toRetry = new ArrayList<>();
    private Optional<String> retryReason = Optional.empty();
    private Optional<String> misconfiguration = Optional.empty();

    /**
     * @param sent the operations of the request
     * @param items the server's result for each, in the same order
     */
    ItemResults(List<QueuedOperation> sent, List<Item> items) {
        completed = new ArrayList<>(sent.size());
        for (int i = 0; i < sent.size(); i++) {
            add(sent.get(i), items.get(i));
        }
    }

    private void add(QueuedOperation queued, Item item) {
        ItemResult result = unlessUnitsAreMixed(queued, classify(queued, item));
        if (item.status() == Item.CREATED) {
            created.add(queued);
        }
        if (item.isFirstOfShard()) {
            newIndices.add(queued.operation().key().index());
        }
        if (result instanceof ItemResult.Completed done) {
            complete(queued, done);
        } else if (result instanceof Unsynced conflict) {
            if (queued.mayBeSoftDeleted()) {
                syncFailed(
                        List.of(queued),
                        "a document of index " + queued.operation().key().index()
                                + " can't be read to check for a soft delete");
            } else if (queued.overwritesEqualVersion()) {
                // an equal version doesn't cause a conflict here, so the index has a newer one, from another record
                complete(queued, conflict.completed());
            } else {
                unsynced.put(queued, conflict);
            }
        } else if (result instanceof ItemResult.Invalid refused) {
            invalid.put(queued, refused.error());
        } else {
            retriesByStatus.merge(Integer.toString(item.status()), 1, Integer::sum);
            addRetry(queued, result);
        }
    }

    /** The outcome of a stopped operation is the same whether or not the repeated delete has found a document. */
    private static ItemResult classify(QueuedOperation queued, Item item) {
        if (queued.stoppedBy().isEmpty()) {
            return isSecondDelete(queued, item)
                    ? new ItemResult.Completed(
                            Outcome.DUPLICATE, Long.toString(queued.operation().version()))
                    : BulkItemClassifier.classify(queued.operation(), item);
        }
        ItemResult ofDelete = BulkItemClassifier.classify(queued.toSend(), item);
        long deleted = queued.toSend().version();
        Outcome outcome =
                deleted == queued.operation().version() && !queued.toSend().winsTie()
                        ? Outcome.DUPLICATE
                        : Outcome.STALE;
        return ofDelete instanceof ItemResult.Completed || ofDelete instanceof Unsynced
                ? new ItemResult.Completed(outcome, Long.toString(deleted))
                : ofDelete;
    }

    /**
     * A delete that wins a tie has no conflict with its own version. It is a duplicate if a lookup has found that
     * version deleted, or if its document is gone after an attempt without a response.
     */
    private static boolean isSecondDelete(QueuedOperation queued, Item item) {
        if (BulkItemClassifier.isDeleteOfMissing(queued.operation(), item)) {
            return queued.repeatsDelete() || (queued.operation().winsTie() && queued.isUnacknowledged());
        }
        return queued.repeatsDelete() && !queued.operation().removes() && item.status() == 200 && !item.isError();
    }

    private static ItemResult unlessUnitsAreMixed(QueuedOperation queued, ItemResult result) {
        boolean areMixed = result instanceof ItemResult.Completed done
                && done.outcome() == Outcome.STALE
                && !done.existingVersion().isEmpty()
                && VersionUnits.isLowerButLater(queued.operation().version(), Long.parseLong(done.existingVersion()));
        return areMixed ? new ItemResult.Invalid(VersionUnits.mixedUnits()) : result;
    }

    private void complete(QueuedOperation queued, ItemResult.Completed result) {
        // an operation that succeeds after a conflict has overwritten an equal version, so it had been applied before
        boolean duplicate = queued.hadConflict() && result.outcome() == Outcome.APPLIED;
        completed.add(new CompletedOperation(queued, duplicate ? Outcome.DUPLICATE : result.outcome()));
        if (!result.existingVersion().isEmpty()) {
            existingVersions.put(queued, result.existingVersion());
        }
    }

    private void addRetry(QueuedOperation queued, ItemResult result) {
        if (result instanceof ItemResult.ServerError failed) {
            serverErrors.put(queued, failed.reason());
            retryReason = Optional.of(failed.reason());
        } else if (result instanceof ItemResult.Unavailable unavailable) {
            if (unavailable.wholeIndex()) {
                forUnavailableIndices.add(queued, unavailable.reason());
            } else {
                toRetry.add(queued);
                retryReason = Optional.of(unavailable.reason());
            }
        } else if (result instanceof ItemResult.Misconfigured wrong) {
            forUnavailableIndices.add(queued, wrong.message());
            misconfiguration = Optional.of(wrong.message());
        }
    }

    /** Version conflicts with documents that may still be lost if a node fails. */
    Map<QueuedOperation, Unsynced> unsynced() {
        return unsynced;
    }

    /** The documents of these {@link #unsynced} operations are safe. */
    void synced(List<QueuedOperation> operations) {
        operations.forEach(queued -> complete(queued, unsynced.get(queued).completed()));
    }

    /** It is unknown at the moment whether the documents of these {@link #unsynced} operations are safe. */
    void syncFailed(List<QueuedOperation> operations, String reason) {
        toRetry.addAll(operations);
        retryReason = Optional.of(reason);
    }

    /** Whether the operation's document didn't exist before. */
    boolean hasCreated(QueuedOperation queued) {
        return created.contains(queued);
    }

    /** The indices in which a shard had no operation before this request. */
    Set<String> newIndices() {
        return newIndices;
    }

    List<QueuedOperation> applied() {
        return completed.stream()
                .filter(each -> each.outcome() == Outcome.APPLIED)
                .map(CompletedOperation::operation)
                .toList();
    }

    /** Takes operations out of the completed ones. */
    void withdraw(Collection<QueuedOperation> operations) {
        if (!operations.isEmpty()) {
            Set<QueuedOperation> withdrawn = Set.copyOf(operations);
            completed.removeIf(each -> withdrawn.contains(each.operation()));
        }
    }

    /** Has all completed operations sent again after a pause, because they couldn't be checked. */
    void checkFailed(String reason) {
        applied().forEach(QueuedOperation::setProbablyApplied);
        syncFailed(completed.stream().map(CompletedOperation::operation).toList(), reason);
        completed.clear();
    }

    /** Takes the duplicate and stale operations of another topic of the same name out of the completed ones. */
    void withdrawConflicts(RecreatedTopics topics) {
        for (CompletedOperation each : completed) {
            if (each.outcome() != Outcome.APPLIED) {
                topics.check(each.operation(), each.outcome(), this);
            }
        }
        if (!invalid.isEmpty() || !checkpointsToCheck.isEmpty()) {
            completed.removeIf(
                    each -> invalid.containsKey(each.operation()) || checkpointsToCheck.containsKey(each.operation()));
        }
    }

    void reject(QueuedOperation conflict, RecordException error) {
        invalid.put(conflict, error);
    }

    void awaitCheckOf(QueuedOperation conflict, ReadPosition checkpoint) {
        checkpointsToCheck.put(conflict, checkpoint);
    }

    /**
     * Operations that get no result before the task has compared a checkpoint with the topic, each with that
     * checkpoint.
     */
    Map<QueuedOperation, ReadPosition> checkpointsToCheck() {
        return checkpointsToCheck;
    }

    List<CompletedOperation> completed() {
        return completed;
    }

    /** The version in the index that caused a conflict with this completed operation; empty if unknown. */
    String existingVersion(QueuedOperation queued) {
        return existingVersions.isEmpty() ? "" : existingVersions.getOrDefault(queued, "");
    }

    /** Records that the server refused, each with the reason. */
    Map<QueuedOperation, RecordException> invalid() {
        return invalid;
    }

    /** Operations that failed with a server error, each with the reason. Each may have caused its own error. */
    Map<QueuedOperation, String> serverErrors() {
        return serverErrors;
    }

    /** Operations for indices that take no writes at the moment. */
    UnavailableIndexOperations forUnavailableIndices() {
        return forUnavailableIndices;
    }

    /** Other operations to retry. */
    List<QueuedOperation> toRetry() {
        return toRetry;
    }

    /** How many operations weren't processed, by the status of their items. */
    Map<String, Integer> retriesByStatus() {
        return retriesByStatus;
    }

    /** Why operations have to be retried, if there are any to retry. */
    Optional<String> retryReason() {
        return retryReason;
    }

    /** The mistake in the configuration, if there is one. */
    Optional<String> misconfiguration() {
        return misconfiguration;
    }
}
