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
 * Prevents a COMMIT of records from partitions that were revoked from this task. A rebalance can wait for a COMMIT that
 * had already started.
 *
 * <p>The task's thread marks a partition as revoked before it calls this class, so a transaction that enters afterwards
 * sees the revocation.
 */
final class CommitFence {
    private final Scheduler scheduler;
    private final SessionSource sessions;
    /** The partitions whose records the running COMMIT has. It is also empty if that COMMIT has only offsets. */
    private Set<PartitionAssignment> committing = Set.of();
    /** Whether a COMMIT is running, between {@link #tryEnter} and {@link #exit}. */
    private boolean inProgress;

    private boolean cancelled;
    private boolean closed;

    CommitFence(Scheduler scheduler, SessionSource sessions) {
        this.scheduler = scheduler;
        this.sessions = sessions;
    }

    /**
     * Returns whether the transaction with these records may be committed. If it may, the caller must call
     * {@link #exit()} afterwards.
     */
    synchronized boolean tryEnter(List<PendingRecord<JdbcEvent>> records) {
        if (closed || !records.stream().allMatch(record -> record.assignment().isActive())) {
            return false;
        }
        inProgress = true;
        committing = records.stream().map(PendingRecord::assignment).collect(Collectors.toUnmodifiableSet());
        return true;
    }

    /**
     * Records the end of a COMMIT, whether it succeeded or failed. Returns false if the COMMIT was cancelled, because
     * its result is then unreliable.
     */
    synchronized boolean exit() {
        boolean reliable = !cancelled;
        committing = Set.of();
        inProgress = false;
        cancelled = false;
        notifyAll();
        return reliable;
    }

    /**
     * Waits for a running COMMIT with records of these revoked partitions. A COMMIT that hasn't started yet never will.
     *
     * @param cancelsLate whether the COMMIT is cancelled if it takes too long
     */
    void finishCommits(Set<PartitionAssignment> revoked, Duration atMost, boolean cancelsLate) {
        Duration wait = cancelsLate ? atMost.dividedBy(2) : atMost;
        if (!awaitCommits(revoked, wait) && cancelsLate && recordCancellation(revoked)) {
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

    /**
     * Marks a running COMMIT as cancelled. If a COMMIT is cancelled while it waits for a standby, the server reports
     * success, although a failover would lose the transaction.
     */
    private synchronized boolean recordCancellation(Set<PartitionAssignment> revoked) {
        boolean cancels = !Collections.disjoint(committing, revoked);
        cancelled |= cancels;
        return cancels;
    }

    /**
     * Ends the current transaction, and prevents any further COMMIT. A COMMIT that has started may still succeed, and
     * its records are then redelivered.
     */
    void close() {
        boolean commits;
        synchronized (this) {
            closed = true;
            commits = inProgress;
        }
        sessions.stop(commits);
    }
}
