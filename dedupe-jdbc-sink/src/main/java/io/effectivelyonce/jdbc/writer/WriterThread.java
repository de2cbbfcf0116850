package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The thread of a {@link BatchWriter}, and what the task's thread may do to it. */
final class WriterThread {

    private final BatchWriter writer;
    private final CommitFence fence;
    private final SessionSource sessions;
    private final Scheduler.Started thread;

    /** Starts the thread. */
    WriterThread(String name, BatchWriter writer, CommitFence fence, SessionSource sessions, WriterContext task) {
        this.writer = writer;
        this.fence = fence;
        this.sessions = sessions;
        this.thread = task.scheduler().start(name, writer::run, task.results()::fail);
    }

    List<PendingRecord<JdbcEvent>> heldUp() {
        return writer.heldUp();
    }

    /**
     * Waits for a COMMIT with records of revoked partitions. If it hasn't started yet, it never will.
     *
     * @param cancelLate whether the COMMIT is cancelled if it takes too long
     */
    void finishCommits(Set<PartitionAssignment> revoked, Duration atMost, boolean cancelLate) {
        try {
            if (!cancelLate) {
                fence.awaitCommits(revoked, atMost);
            } else if (!fence.awaitCommits(revoked, atMost.dividedBy(2))) {
                cancelCommit(revoked);
                fence.awaitCommits(revoked, atMost.dividedBy(2));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (cancelLate) {
                cancelCommit(revoked);
            }
        }
    }

    private void cancelCommit(Set<PartitionAssignment> revoked) {
        if (fence.cancel(revoked)) {
            sessions.cancelStatement();
        }
    }

    /** Waits for the end of the thread. Returns whether it has ended. */
    boolean join(Duration atMost) {
        return thread.join(atMost);
    }

    /**
     * Ends the current transaction. A COMMIT isn't cancelled, because the server would report success for one that waits for a standby,
     * although a failover would lose it. It may still succeed, and its records are redelivered.
     */
    void stopNow() {
        boolean commits = fence.close();
        sessions.stop(commits);
    }
}
