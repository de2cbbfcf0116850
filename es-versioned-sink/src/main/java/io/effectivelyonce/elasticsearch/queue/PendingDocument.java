package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.sink.event.VersionUnits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The operations on one document that have no result yet: at most one is in flight, the others wait. Only the newest
 * waiting operation is sent, and completing it also completes the older ones. The older operations are kept until then
 * because the newest may be invalid, and then the next newest is sent. This class only keeps and orders them;
 * {@link PendingDocuments} moves them.
 */
final class PendingDocument {
    private final DocumentKey key;
    private final VersionPrecedence precedence;

    /**
     * Used by {@link ReadyDocuments}: the bytes that it has counted for this document, and whether the document is in
     * its queue.
     */
    int readyBytes;

    boolean queued;

    /**
     * Ordered by precedence. A list needs fewer objects than a tree, because most documents have only one operation at
     * a time.
     */
    private final List<QueuedOperation> waiting = new ArrayList<>(1);

    /** Null if no operation is in flight. */
    private QueuedOperation inFlight;

    /** Whether any waiting operation was sent without getting a response. Avoids the search for one in most cases. */
    private boolean hasUnacknowledged;

    PendingDocument(DocumentKey key, VersionPrecedence precedence) {
        this.key = key;
        this.precedence = precedence;
    }

    DocumentKey key() {
        return key;
    }

    void add(QueuedOperation operation) {
        waiting.add(-1 - positionOf(operation), operation);
        hasUnacknowledged |= operation.isUnacknowledged();
    }

    /**
     * The position among the waiting operations, or the insertion point, as {@link Collections#binarySearch} returns
     * it.
     */
    private int positionOf(QueuedOperation operation) {
        return Collections.binarySearch(waiting, operation, precedence.order());
    }

    /** The waiting operations and the one in flight. */
    List<QueuedOperation> operations() {
        List<QueuedOperation> all = new ArrayList<>(waiting);
        if (inFlight != null) {
            all.add(inFlight);
        }
        return all;
    }

    boolean isEmpty() {
        return inFlight == null && waiting.isEmpty();
    }

    /** The operation that can be sent now, if there is one. */
    Optional<QueuedOperation> ready() {
        return inFlight == null ? next() : Optional.empty();
    }

    /**
     * The newest operation, with one exception: a delete waits for older writes that were sent without getting a
     * response. The server may still apply them, and once it has forgotten the version of the delete, they would
     * restore the document. So they are sent again first. The server queues the operations of a shard, so it has
     * normally processed the original write when it responds to the repeated one.
     */
    private Optional<QueuedOperation> next() {
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        QueuedOperation newest = waiting.get(waiting.size() - 1);
        return Optional.of(
                hasUnacknowledged
                                && (newest.operation().removes()
                                        || newest.operation().winsTie())
                        ? newestUnacknowledgedWrite(newest)
                        : newest);
    }

    private QueuedOperation newestUnacknowledgedWrite(QueuedOperation ifThereIsNone) {
        for (int i = waiting.size() - 1; i >= 0; i--) {
            QueuedOperation operation = waiting.get(i);
            if (operation.isUnacknowledged() && !operation.operation().deletes()) {
                return operation;
            }
        }
        return ifThereIsNone;
    }

    void setInFlight(QueuedOperation operation) {
        waiting.remove(positionOf(operation));
        inFlight = operation;
    }

    boolean hasInFlight(QueuedOperation operation) {
        return inFlight == operation;
    }

    void clearInFlight() {
        inFlight = null;
    }

    /** Whether the operation in flight would be the next to be sent if it were waiting again. */
    boolean isStillNext(QueuedOperation operation) {
        add(operation);
        boolean still = next().filter(next -> next == operation).isPresent();
        waiting.remove(positionOf(operation));
        return still;
    }

    void drop(Predicate<QueuedOperation> which) {
        waiting.removeIf(which);
    }

    /** Removes and returns the waiting operations that need not be sent after this one was completed. */
    List<QueuedOperation> removeSupersededBy(QueuedOperation completed) {
        int older = 0;
        while (older < waiting.size() && supersedes(completed, waiting.get(older))) {
            older++;
        }
        List<QueuedOperation> superseded = List.copyOf(waiting.subList(0, older));
        waiting.subList(0, older).clear();
        return superseded;
    }

    /** An operation whose version is lower only by its unit is sent, so that the server's conflict rejects it. */
    private boolean supersedes(QueuedOperation completed, QueuedOperation other) {
        return precedence.supersedes(completed, other)
                && !VersionUnits.isLowerButLater(
                        other.operation().version(), completed.operation().version());
    }
}
