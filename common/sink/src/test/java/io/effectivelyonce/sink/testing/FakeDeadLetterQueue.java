package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The producer of a dead letter queue, behind Connect's own reporter. The test completes, fails or refuses its reports.
 */
public final class FakeDeadLetterQueue implements ErrantRecordReporter {

    public record Report(SinkRecord record, Throwable error, CompletableFuture<Void> future) {
        public void completes() {
            future.complete(null);
        }

        public void fails(Exception why) {
            future.completeExceptionally(why);
        }
    }

    /** Like the futures of Kafka's producer, it checks for an interrupt before it checks whether it is complete. */
    private final class ProducerFuture extends CompletableFuture<Void> {
        private Report report;

        @Override
        public Void get() throws InterruptedException, ExecutionException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (!isDone()) {
                whenAwaited.accept(report);
            }
            return super.get();
        }
    }

    private final List<Report> reports = new ArrayList<>();
    private RuntimeException refusal;
    private RuntimeException immediateFailure;
    private int completedAtOnce;
    private Consumer<Report> whenAwaited = report -> {
        throw new AssertionError("Connect waits for a report that the test has not completed: " + report.error());
    };

    @Override
    public Future<Void> report(SinkRecord record, Throwable error) {
        if (refusal != null) {
            throw refusal;
        }
        ProducerFuture future = new ProducerFuture();
        Report report = new Report(record, error, future);
        future.report = report;
        reports.add(report);
        if (immediateFailure != null) {
            report.fails(immediateFailure);
        }
        if (completedAtOnce > 0) {
            completedAtOnce--;
            report.completes();
        }
        return report.future();
    }

    public void refusesWith(RuntimeException why) {
        refusal = why;
    }

    /** From now on reports return a future that has already failed. */
    public void failsAtOnceWith(RuntimeException why) {
        immediateFailure = why;
    }

    /** Says how a report ends that is still in progress when Connect waits for it before a commit. */
    public void whenAwaited(Consumer<Report> ending) {
        whenAwaited = ending;
    }

    /** The given number of reports complete before they return. */
    public void sendsAtOnce(int next) {
        completedAtOnce = next;
    }

    public List<Report> reports() {
        return reports;
    }

    public Report only() {
        if (reports.size() != 1) {
            throw new AssertionError("expected one report, not " + reports.size());
        }
        return reports.get(0);
    }
}
