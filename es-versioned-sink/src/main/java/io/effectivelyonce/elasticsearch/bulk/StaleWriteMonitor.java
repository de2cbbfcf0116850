package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when many writes are stale. A version conflict counts as success, which can hide a mistake: if new versions are
 * lower than the existing ones, existing documents are no longer updated. New documents are still written, so the
 * monitor looks at the share of stale writes.
 *
 * <p>Records older than this task may be part of a replay, so their stale writes are expected and logged at INFO. Stale
 * writes of newer records are logged as a warning. Thread-safe.
 */
final class StaleWriteMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StaleWriteMonitor.class);

    private static final String NEW_RECORDS =
            "{} of the last {} new records were ignored because the index already has higher versions, among"
                    + " them {}. Unless old records were published again, {} has lower values than before, or another"
                    + " writer raises the versions in the index. If the values are lower, write to a new index.";

    private static final String OLD_RECORDS =
            "{} of the last {} writes were older than the documents in the index, among them {}. This is"
                    + " expected while records are replayed. Otherwise {} has lower values than before, or another"
                    + " writer raises the versions in the index. If the values are lower, write to a new index.";

    private final long startedAt = System.currentTimeMillis();
    private final Window newRecords = new Window();
    private final Window oldRecords = new Window();

    /**
     * A write is done.
     *
     * @param existingVersion the version that the index has instead; empty if unknown
     */
    synchronized void onResult(QueuedOperation operation, Outcome outcome, String existingVersion) {
        Long timestamp = operation.record().record().timestamp();
        boolean isNew = timestamp != null && timestamp >= startedAt;
        Window window = isNew ? newRecords : oldRecords;
        if (window.add(operation, outcome, existingVersion)) {
            Object[] details = {window.stale, Window.WRITES, window.examples, DocumentOptions.VERSION_FROM};
            if (isNew) {
                LOG.warn(NEW_RECORDS, details);
            } else {
                LOG.info(OLD_RECORDS, details);
            }
        }
        window.startNextIfFull();
    }

    /** Counts the stale writes among a hundred. */
    private static final class Window {
        private static final int WRITES = 100;
        private static final int EXAMPLES = 3;

        private int writes;
        private int stale;
        private final List<String> examples = new ArrayList<>(EXAMPLES);

        /**
         * How many windows in a row had at least half of their writes stale. The first, the tenth, the hundredth... is
         * logged.
         */
        private long staleWindows;

        private long nextLogged = 1;

        /** Whether this was the last write of a window that has to be logged. */
        boolean add(QueuedOperation queued, Outcome outcome, String existingVersion) {
            writes++;
            if (outcome == Outcome.STALE) {
                stale++;
                if (examples.size() < EXAMPLES) {
                    BulkOperation operation = queued.operation();
                    examples.add("index " + PrintableText.of(operation.key().index()) + ", record " + queued.record()
                            + ": version "
                            + operation.version()
                            + (existingVersion.isEmpty() ? "" : " (the index has " + existingVersion + ")"));
                }
            }
            if (writes < WRITES) {
                return false;
            }
            if (2 * stale < WRITES) {
                staleWindows = 0;
                nextLogged = 1;
                return false;
            }
            staleWindows++;
            if (staleWindows < nextLogged) {
                return false;
            }
            nextLogged *= 10;
            return true;
        }

        /** Starts the next window after the last write of one. */
        void startNextIfFull() {
            if (writes == WRITES) {
                writes = 0;
                stale = 0;
                examples.clear();
            }
        }
    }
}
