package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.WriteResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the pending operations of each document. Although several requests are in flight at the same time,
 *
 * <ul>
 *   <li>two of them never have operations on the same document, so an operation and an older one can't race;
 *   <li>an operation isn't sent after a newer one on its document was completed, if it was waiting at that time.
 * </ul>
 *
 * <p>Writes alone could be sent in any order, because the server compares their versions. Deletes need both rules,
 * because the server remembers the version of a deleted document only for a while.
 *
 * <p>An operation is <em>waiting</em> or <em>in flight</em>, until it leaves. Only these methods change that:
 *
 * <pre>
 * from       method                  to
 *            add                     waiting
 * waiting    take                    in flight
 * waiting    complete of a newer one leaves with a result
 * waiting    dropObsolete            leaves without a result
 * in flight  complete                leaves with a result
 * in flight  reject, removeAndStop   leaves, and the caller reports why
 * in flight  putBack                 waiting
 * in flight  keepInFlightOrPutBack   in flight or waiting
 * any        clear                   leaves without a result
 * </pre>
 *
 * <p>An obsolete operation leaves instead of entering the waiting state. A method that expects an operation in flight
 * throws if it is passed any other operation. {@link PendingDocument} chooses the operation of a document that is sent
 * next, and {@link ReadyDocuments} the order of the documents. Not thread-safe.
 */
final class PendingDocuments {
    private final VersionPrecedence precedence;

    /** The documents that have any operation. */
    private final Map<DocumentKey, PendingDocument> documents = new HashMap<>();

    /** The documents that have an operation to send and none in flight, apart from those of paused indices. */
    private final ReadyDocuments ready = new ReadyDocuments();

    /** The ready documents of paused indices, by index. */
    private final Map<String, ReadyDocuments> paused = new HashMap<>();

    /** The offset of the invalid record at which the task fails, by partition. */
    private final Map<PartitionAssignment, Long> stops = new HashMap<>();

    /** Counts the added operations, which gives each one its place in the order of arrival. */
    private long arrivals;

    PendingDocuments(VersionPrecedence precedence) {
        this.precedence = precedence;
    }

    /** How many operations can be sent now, apart from those for paused indices. */
    int ready() {
        return ready.size();
    }

    /** How many operations can be sent to a paused index. */
    int ready(String index) {
        return paused.get(index).size();
    }

    /** The size of the operations that {@link #ready()} counts. */
    long readyBytes() {
        return ready.bytes();
    }

    /** From now on, the operations for this index are taken separately from the others. */
    void pauseIndex(String index) {
        if (!paused.containsKey(index)) {
            paused.put(index, ready.removeIndex(index));
        }
    }

    /** The operations for this index are taken together with the others again. */
    void resumeIndex(String index) {
        ready.addAll(paused.remove(index));
    }

    /** The records without a result whose index is paused. */
    List<PendingRecord<BulkOperation>> pausedRecords() {
        if (paused.isEmpty()) {
            return List.of();
        }
        return documents.values().stream()
                .filter(document -> paused.containsKey(document.key().index()))
                .flatMap(document -> document.operations().stream())
                .map(QueuedOperation::record)
                .toList();
    }

    void add(PendingRecord<BulkOperation> record) {
        QueuedOperation added = new QueuedOperation(record, arrivals++);
        if (isObsolete(added)) {
            return;
        }
        BulkOperation operation = record.event();
        PendingDocument document =
                documents.computeIfAbsent(operation.key(), absent -> new PendingDocument(operation.key(), precedence));
        document.add(added);
        update(document);
    }

    /** Takes the operations that have been ready the longest: at least one, if there are any. */
    List<QueuedOperation> take(int atMost, long atMostBytes) {
        return take(ready, atMost, atMostBytes);
    }

    /** Takes operations for a paused index. */
    List<QueuedOperation> take(String index, int atMost, long atMostBytes) {
        return take(paused.get(index), atMost, atMostBytes);
    }

    private List<QueuedOperation> take(ReadyDocuments ready, int atMost, long atMostBytes) {
        List<QueuedOperation> taken = new ArrayList<>(Math.min(atMost, ready.size()));
        long bytes = 0;
        while (taken.size() < atMost && ready.size() > 0) {
            PendingDocument document = ready.first();
            QueuedOperation next = document.ready().orElseThrow();
            bytes += next.operation().bytes();
            if (!taken.isEmpty() && bytes > atMostBytes) {
                break;
            }
            document.setInFlight(next);
            update(document);
            taken.add(next);
        }
        return taken;
    }

    /** Completes an operation in flight, and the older ones on its document. Adds their results to {@code results}. */
    void complete(QueuedOperation completed, Outcome outcome, List<WriteResult<BulkOperation>> results) {
        results.add(new WriteResult.Done<>(completed.record(), outcome));

        PendingDocument document = endFlight(completed);
        for (QueuedOperation older : document.removeSupersededBy(completed)) {
            results.add(new WriteResult.Done<>(older.record(), outcomeOfOlder(completed, outcome, older)));
        }
        update(document);
    }

    /**
     * The outcome as if the operations had been sent one by one: an earlier one would have been applied, and then
     * overwritten.
     */
    private static Outcome outcomeOfOlder(QueuedOperation completed, Outcome outcome, QueuedOperation other) {
        boolean equal = other.operation().version() == completed.operation().version();
        if (outcome == Outcome.APPLIED && other.arrival() < completed.arrival()) {
            return Outcome.APPLIED;
        }
        boolean losesTie = completed.operation().winsTie() && !other.operation().deletes();
        return equal && !losesTie ? Outcome.DUPLICATE : Outcome.STALE;
    }

    /** Removes an invalid operation that was in flight. Others on its document can be sent now. */
    void reject(QueuedOperation invalid) {
        update(endFlight(invalid));
    }

    /** Removes an operation that was in flight, and at which its partition stops: later ones aren't sent. */
    void removeAndStop(QueuedOperation operation) {
        stops.merge(operation.record().assignment(), operation.record().offset(), Math::min);
        reject(operation);
        dropObsolete();
    }

    /**
     * Returns true if an operation that has to be retried is still the one to send for its document. Otherwise it is
     * put back.
     */
    boolean keepInFlightOrPutBack(QueuedOperation operation) {
        if (!isObsolete(operation) && documentOf(operation).isStillNext(operation)) {
            return true;
        }
        putBack(operation);
        return false;
    }

    /** Makes an operation that was in flight wait again, unless it is obsolete. */
    void putBack(QueuedOperation operation) {
        PendingDocument document = endFlight(operation);
        if (!isObsolete(operation)) {
            document.add(operation);
        }
        update(document);
    }

    /** Drops waiting operations that must no longer be sent. */
    void dropObsolete() {
        stops.keySet().removeIf(assignment -> !assignment.isActive());
        for (PendingDocument document : List.copyOf(documents.values())) {
            document.drop(this::isObsolete);
            update(document);
        }
    }

    /** Drops all operations, including those in flight. */
    void clear() {
        for (PendingDocument document : List.copyOf(documents.values())) {
            document.clearInFlight();
            document.drop(operation -> true);
            update(document);
        }
    }

    /** Whether the partition of an operation was revoked, or the task fails at an earlier record of it. */
    private boolean isObsolete(QueuedOperation operation) {
        Long stop = stops.get(operation.record().assignment());
        return !operation.isActive() || (stop != null && operation.record().offset() > stop);
    }

    /** Returns the document, which has no operation in flight afterwards. */
    private PendingDocument endFlight(QueuedOperation operation) {
        PendingDocument document = documentOf(operation);
        document.clearInFlight();
        return document;
    }

    /** The document of an operation in flight. */
    private PendingDocument documentOf(QueuedOperation inFlight) {
        PendingDocument document = documents.get(inFlight.operation().key());
        if (document == null || !document.hasInFlight(inFlight)) {
            throw new IllegalStateException("the operation of " + inFlight + " isn't in flight");
        }
        return document;
    }

    /** Has to be called after each change of a document: it updates what is ready, and forgets an empty document. */
    private void update(PendingDocument document) {
        ReadyDocuments queue =
                paused.isEmpty() ? ready : paused.getOrDefault(document.key().index(), ready);
        queue.update(document);
        if (document.isEmpty()) {
            documents.remove(document.key());
        }
    }
}
