package io.effectivelyonce.elasticsearch.queue;

import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.document.TestOperations;
import io.effectivelyonce.sink.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A model of a server with external versions: it stores one version per document. It may process a request late, after
 * the client has stopped waiting, but always before it responds to the repetition of that operation or to a newer
 * write.
 */
final class ModelServer {
    private final Map<DocumentKey, BulkOperation> registers = new HashMap<>();
    private final List<BulkOperation> leftovers = new ArrayList<>();

    /** Stands for the entries of deletes, which the sink reads before it sends an operation. */
    private final Map<DocumentKey, BulkOperation> entries = new HashMap<>();

    /** Processes the operation and returns its outcome. */
    Outcome answer(BulkOperation op) {
        runLeftovers(left ->
                left.key().equals(op.key()) && (left.equals(op) || (!op.removes() && left.version() <= op.version())));
        BulkOperation sent = inPlaceOf(op);
        Outcome outcome = carryOut(sent);
        return sent.equals(op) ? outcome : Outcome.STALE;
    }

    private BulkOperation inPlaceOf(BulkOperation op) {
        BulkOperation delete = entries.get(op.key());
        if (delete != null && op.isStoppedByDelete(delete.version(), VersionType.EXTERNAL)) {
            return delete;
        }
        if (op.removes()) {
            entries.put(op.key(), op);
        }
        return op;
    }

    private Outcome carryOut(BulkOperation op) {
        BulkOperation known = registers.get(op.key());
        if (known != null && known.version() >= op.version() + (op.winsTie() ? 1 : 0)) {
            return known.version() == op.version() ? Outcome.DUPLICATE : Outcome.STALE;
        }
        registers.put(op.key(), op);
        return Outcome.APPLIED;
    }

    /** The request has arrived, and will be processed later. */
    void leave(BulkOperation op) {
        leftovers.add(inPlaceOf(op));
    }

    void runLeftovers(Predicate<BulkOperation> which) {
        for (Iterator<BulkOperation> all = leftovers.iterator(); all.hasNext(); ) {
            BulkOperation left = all.next();
            if (which.test(left)) {
                all.remove();
                carryOut(left);
            }
        }
    }

    void forgetDeletes() {
        registers.values().removeIf(BulkOperation::removes);
    }

    /** The version of the document; -1 if there is none. */
    long live(String id) {
        BulkOperation known = registers.get(TestOperations.key(id));
        return known == null || known.removes() ? -1 : known.version();
    }
}
