package io.effectivelyonce.sink.simulation;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.connect.sink.SinkRecord;

/** The dead letter queue and its producers, behind Connect's own reporter. */
final class SimulatedDeadLetterQueue {
    long slowUntil;
    long refusesUntil;
    boolean refusesAtOnce;

    private final SimulatedScheduler scheduler;
    private final History history;
    private final SimulatedSink sink;
    private final Set<SinkRecord> records = Collections.newSetFromMap(new IdentityHashMap<>());

    SimulatedDeadLetterQueue(SimulatedScheduler scheduler, History history, SimulatedSink sink) {
        this.scheduler = scheduler;
        this.history = history;
        this.sink = sink;
    }

    boolean contains(SinkRecord record) {
        return records.contains(record);
    }

    /** Sends a record of the cluster. If the worker dies first, it never arrives. */
    Future<Void> send(String task, SimulatedScheduler.Jvm jvm, SinkRecord record, Throwable error) {
        history.note(task, "reports a dead letter", error.getMessage());
        scheduler.check(() -> sink.rejected(record, error));
        boolean refused = scheduler.now() < refusesUntil;
        if (refused && refusesAtOnce) {
            history.note(task, "drops a dead letter", "");
            return CompletableFuture.failedFuture(new RecordTooLargeException("the producer refuses it"));
        }
        long longest = scheduler.now() < slowUntil ? 8 * SECOND : SECOND / 4;
        Report report = new Report(task);
        scheduler.start(jvm, () -> {
            scheduler.sleep(scheduler.random().nextLong(longest));
            if (refused) {
                history.note(task, "has a dead letter refused", "");
                report.completeExceptionally(new TimeoutException("the queue refuses it"));
            } else {
                records.add(record);
                sink.inQueue(record);
                report.complete(null);
            }
        });
        return report;
    }

    private final class Report extends CompletableFuture<Void> {
        private final String task;

        Report(String task) {
            this.task = task;
        }

        /** Connect waits here before it commits. */
        @Override
        public Void get() throws InterruptedException, ExecutionException {
            while (!isDone()) {
                history.note(task, "waits for a dead letter", "");
                scheduler.await(this::isDone, 60 * SECOND);
            }
            return super.get();
        }
    }
}
