package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Backoff;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.FailureCause;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Lets a record wait while the row that its foreign key references is missing, because that row may come from another partition. Records of
 * other partitions are written first, because there is no order between partitions. Later records of the same partition wait too.
 *
 * <p>The time limit starts with the batch, so many such records wait no longer than one.
 */
final class ReferenceWait {

    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    private final Duration limit;
    private final Backoff backoff;
    private final BatchQueue queue;
    private long begin;
    private boolean progress;

    ReferenceWait(JdbcSinkConfig config, BatchQueue queue) {
        this.limit = config.referenceWait();
        this.backoff = new Backoff(config.retry().first(), LONGEST_PAUSE);
        this.queue = queue;
    }

    /** Called when a new batch begins. */
    void begin() {
        begin = System.nanoTime();
        backoff.reset();
    }

    /** Called after a successful write, which may have inserted the missing row. */
    void written() {
        progress = true;
    }

    /** Whether a record that failed alone is retried later. An error that names no constraint was raised by a function. */
    boolean allows(DatabaseException error) {
        return error.reason() == FailureCause.MISSING_REFERENCE && System.nanoTime() - begin < limit.toNanos();
    }

    /** Moves the record after those of other partitions, and pauses if none of them could insert the missing row. */
    void postpone(PendingRecord<JdbcEvent> record, Deque<List<PendingRecord<JdbcEvent>>> parts)
            throws InterruptedException {
        List<PendingRecord<JdbcEvent>> others = new ArrayList<>();
        List<PendingRecord<JdbcEvent>> samePartition = new ArrayList<>();
        parts.forEach(part ->
                part.forEach(other -> (other.assignment() == record.assignment() ? samePartition : others).add(other)));
        List<PendingRecord<JdbcEvent>> taken = queue.takeOthers(record.assignment());
        others.addAll(taken);
        parts.clear();
        for (List<PendingRecord<JdbcEvent>> part : List.of(samePartition, List.of(record), others)) {
            if (!part.isEmpty()) {
                parts.push(part);
            }
        }
        if (!progress && taken.isEmpty()) {
            queue.pause(backoff.next());
        }
        progress = false;
    }
}
