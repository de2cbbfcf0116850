package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.ResultQueue;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Takes one batch after the other from its queue and writes it. */
final class WriterThread {

    private final BatchQueue queue;
    private final BatchWriter writer;
    private final CommitFence fence;
    private final SessionProvider sessions;
    private final TaskThread thread;

    WriterThread(
            String name,
            BatchQueue queue,
            BatchWriter writer,
            CommitFence fence,
            SessionProvider sessions,
            ResultQueue<JdbcEvent> results) {
        this.queue = queue;
        this.writer = writer;
        this.fence = fence;
        this.sessions = sessions;
        this.thread = new TaskThread(name, this::run, results::fail);
    }

    void start() {
        thread.start();
    }

    List<PendingRecord<JdbcEvent>> heldUp() {
        return writer.heldUp();
    }

    private void run() throws InterruptedException {
        try {
            boolean continues = true;
            while (continues) {
                List<PendingRecord<JdbcEvent>> batch = queue.take(writer::nextWrite);
                continues = !queue.closed() && writer.write(batch);
            }
        } finally {
            sessions.drop();
        }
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
