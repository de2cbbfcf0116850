package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prevents a COMMIT with records of partitions that were revoked from this task. A rebalance can wait for a COMMIT that had
 * already started.
 *
 * <p>Assignments end before the task's thread calls this class, so a transaction that enters later sees that they have ended.
 */
final class CommitFence {
    private final Scheduler scheduler;
    private Set<PartitionAssignment> committing = Set.of();
    private boolean inProgress;
    private boolean cancelled;
    private boolean closed;

    CommitFence(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Whether the transaction with these records may be committed. If so, {@link #exit()} has to follow. */
    synchronized boolean tryEnter(List<PendingRecord<JdbcEvent>> records) {
        if (closed || !records.stream().allMatch(record -> record.assignment().isActive())) {
            return false;
        }
        inProgress = true;
        committing = records.stream().map(PendingRecord::assignment).collect(Collectors.toUnmodifiableSet());
        return true;
    }

    /** Prevents any further COMMIT. Returns whether one is in progress. */
    synchronized boolean close() {
        closed = true;
        return inProgress;
    }

    /** Called after COMMIT has succeeded or failed. Returns whether its result is reliable. */
    synchronized boolean exit() {
        boolean reliable = !cancelled;
        committing = Set.of();
        inProgress = false;
        cancelled = false;
        notifyAll();
        return reliable;
    }

    /**
     * Marks a COMMIT with records of these partitions as cancelled, if there is one. Its result is then not reliable: if a COMMIT
     * that waits for a standby is cancelled, the server reports success, although a failover would lose the transaction.
     */
    synchronized boolean cancel(Set<PartitionAssignment> revoked) {
        boolean cancels = committing.stream().anyMatch(revoked::contains);
        cancelled |= cancels;
        return cancels;
    }

    /** Waits until no COMMIT with records of these partitions is in progress. Returns false if one still is. */
    boolean awaitCommits(Set<PartitionAssignment> revoked, Duration atMost) throws InterruptedException {
        return scheduler.await(this, () -> Collections.disjoint(committing, revoked), atMost);
    }
}
