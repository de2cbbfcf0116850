package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient.Entry;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient.UnavailableException;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.queue.CompletedOperation;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prevents older records from restoring a deleted document after the server has forgotten the delete's version.
 * Thread-safe.
 *
 * <ol>
 *   <li>Before each request, the {@link DeleteEntries} of its documents are read. An operation that is older than its
 *       entry is <em>stopped</em>: the delete is resent instead, because the index may have the document again, after a
 *       restore or after a crash in step 3.
 *   <li>The entries of the other deletes are stored, so an entry is durable before its delete is sent.
 *   <li>Another task can delete a document between step 1 and the write. If the server has also forgotten that delete,
 *       the write creates the document. So the entries of created documents are read again, and an operation that is
 *       now stopped is resent before its record gets an outcome.
 * </ol>
 */
final class DeleteGuard {
    private final IndexRegistry indices;
    private final DeleteEntryClient entries;
    private final LostDeletesCheck losses;
    private final VersionType versionType;
    private final boolean deletesWinTies;

    DeleteGuard(IndexRegistry indices, DeleteEntryClient entries, VersionType versionType, boolean deletesWinTies) {
        this.deletesWinTies = deletesWinTies;
        this.indices = indices;
        this.entries = entries;
        this.losses = new LostDeletesCheck(indices, entries);
        this.versionType = versionType;
    }

    /** Takes the first two steps for operations whose indices are ready. */
    void beforeSending(List<QueuedOperation> operations) throws UnavailableException, InterruptedException {
        Map<QueuedOperation, Entry> wanted = entriesOf(operations);
        if (wanted.isEmpty()) {
            return;
        }
        Map<String, Long> deleted = losses.read(
                indicesOf(wanted.keySet().stream()),
                wanted.values().stream().flatMap(entry -> entry.ids().stream()).toList());
        List<QueuedOperation> deletes = new ArrayList<>();
        wanted.forEach((queued, entry) -> {
            Long version =
                    DeleteEntries.newest(entry.ids(), deleted).map(deleted::get).orElse(null);
            if (version != null && queued.operation().isStoppedByDelete(version, versionType)) {
                BulkOperation delete =
                        BulkOperation.repeatedDelete(queued.operation().key(), version);
                queued.stopByDelete(deletesWinTies ? delete.winningTie() : delete);
            } else if (queued.operation().removes() && !queued.hasDeleteEntry()) {
                if (deletesWinTies
                        && version != null
                        && version == queued.operation().version()) {
                    queued.setRepeatsDelete();
                }
                deletes.add(queued);
            }
        });
        if (!deletes.isEmpty()) {
            entries.store(deletes.stream().map(wanted::get).toList());
            deletes.forEach(QueuedOperation::setHasDeleteEntry);
        }
        for (String index : indicesOf(wanted.keySet().stream().filter(QueuedOperation::hasDeleteEntry))) {
            losses.protect(index);
        }
    }

    private static Set<String> indicesOf(Stream<QueuedOperation> operations) {
        return operations.map(queued -> queued.operation().key().index()).collect(Collectors.toSet());
    }

    /**
     * Takes the third step, and returns the operations to send again. A delete lacks its entry until now if its own
     * request has made the server create the index.
     */
    List<QueuedOperation> afterSending(ItemResults results) throws UnavailableException, InterruptedException {
        List<QueuedOperation> unsure = results.completed().stream()
                .map(CompletedOperation::operation)
                .filter(queued -> queued.stoppedBy().isEmpty())
                .filter(queued -> queued.operation().removes() ? !queued.hasDeleteEntry() : results.hasCreated(queued))
                .toList();
        beforeSending(unsure);
        return unsure.stream().filter(queued -> queued.stoppedBy().isPresent()).toList();
    }

    /** Returns the entry for each operation whose index needs entries. */
    private Map<QueuedOperation, Entry> entriesOf(List<QueuedOperation> operations) {
        Map<String, List<String>> byIndex = new HashMap<>();
        Map<QueuedOperation, Entry> found = new LinkedHashMap<>();
        for (QueuedOperation queued : operations) {
            DocumentKey key = queued.operation().key();
            List<String> lives = byIndex.computeIfAbsent(key.index(), indices::livesWithDeleteEntries);
            if (!lives.isEmpty()) {
                List<String> ids = DeleteEntries.ids(lives, key.id(), key.routing());
                found.put(
                        queued, new Entry(lives.get(0), ids, queued.operation().version()));
            }
        }
        return found;
    }
}
