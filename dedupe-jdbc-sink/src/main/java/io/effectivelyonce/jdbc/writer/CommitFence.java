package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.dialect.SessionSource;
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
    private final SessionSource sessions;
    private Set<PartitionAssignment> committing = Set.of();
    private boolean inProgress;
    private boolean cancelled;
    private boolean closed;

    CommitFence(Scheduler scheduler, SessionSource sessions) {
        this.scheduler = scheduler;
        this.sessions = sessions;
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
     * Waits for a COMMIT with records of these partitions. If it hasn't started yet, it never will.
     *
     * @param cancelsLate whether the COMMIT is cancelled if it takes too long
     */
    void finishCommits(Set<PartitionAssignment> revoked, Duration atMost, boolean cancelsLate) {
        Duration wait = cancelsLate ? atMost.dividedBy(2) : atMost;
        if (!awaitCommits(revoked, wait) && cancelsLate && markCancelled(revoked)) {
            sessions.cancelStatement();
            awaitCommits(revoked, wait);
        }
    }

    private boolean awaitCommits(Set<PartitionAssignment> revoked, Duration atMost) {
        try {
            return scheduler.await(this, () -> Collections.disjoint(committing, revoked), atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** If a COMMIT that waits for a standby is cancelled, the server reports success, although a failover would lose the transaction. */
    private synchronized boolean markCancelled(Set<PartitionAssignment> revoked) {
        boolean cancels = !Collections.disjoint(committing, revoked);
        cancelled |= cancels;
        return cancels;
    }

    /** Ends the current transaction, and prevents any further COMMIT. One that has started may still succeed; its records are redelivered. */
    void close() {
        boolean commits;
        synchronized (this) {
            closed = true;
            commits = inProgress;
        }
        sessions.stop(commits);
    }
}
