package io.effectivelyonce.elasticsearch.queue;

import java.util.ArrayDeque;

/**
 * The documents with an operation that can be sent, in the order in which they became ready. A document that is no
 * longer ready stays in the queue until its turn, because removing it earlier would require a search.
 */
final class ReadyDocuments {
    private final ArrayDeque<PendingDocument> queue = new ArrayDeque<>();
    private int size;
    private long bytes;

    int size() {
        return size;
    }

    /** The size of the operations that can be sent. */
    long bytes() {
        return bytes;
    }

    /** The first document; there must be one. */
    PendingDocument first() {
        while (queue.element().readyBytes == 0) {
            queue.remove().queued = false;
        }
        return queue.element();
    }

    /** Removes and returns the documents of an index. */
    ReadyDocuments removeIndex(String index) {
        ReadyDocuments removed = new ReadyDocuments();
        queue.removeIf(document -> {
            boolean ofIndex = document.key().index().equals(index);
            if (ofIndex) {
                move(document, removed);
            }
            return ofIndex;
        });
        return removed;
    }

    /** Moves all documents of another queue to the end of this one. */
    void addAll(ReadyDocuments other) {
        other.queue.forEach(document -> other.move(document, this));
        other.queue.clear();
    }

    private void move(PendingDocument document, ReadyDocuments to) {
        bytes -= document.readyBytes;
        size -= Integer.signum(document.readyBytes);
        document.readyBytes = 0;
        document.queued = false;
        to.update(document);
    }

    /** Has to be called after each change of a document. */
    void update(PendingDocument document) {
        int before = document.readyBytes;
        int now = document.ready().map(next -> next.operation().bytes()).orElse(0);
        document.readyBytes = now;
        bytes += now - before;
        size += Integer.signum(now) - Integer.signum(before);
        if (now > 0 && !document.queued) {
            document.queued = true;
            queue.add(document);
        }
    }
}
