package io.effectivelyonce.sink.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;

/** A dead letter queue whose reports the test completes, fails or refuses. */
public final class FakeErrantRecordReporter implements ErrantRecordReporter {

    public record Report(SinkRecord record, Throwable error, PatientFuture future) {
        public void completes() {
            future.complete(null);
        }

        public void fails(Exception why) {
            future.completeExceptionally(why);
        }
    }

    /** Like the futures of Kafka's producer, it checks for an interrupt before it checks whether it is complete. */
    public static final class PatientFuture extends CompletableFuture<Void> {
        @Override
        public Void get() throws InterruptedException, ExecutionException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return super.get();
        }
    }

    private final List<Report> reports = new ArrayList<>();
    private RuntimeException refusal;
    private RuntimeException immediateFailure;
    private int completedAtOnce;

    @Override
    public Future<Void> report(SinkRecord record, Throwable error) {
        if (refusal != null) {
            throw refusal;
        }
        Report report = new Report(record, error, new PatientFuture());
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

    /** From now on reports return a completed future, as Connect does if the producer refuses a record. */
    public void neverSends() {
        completedAtOnce = Integer.MAX_VALUE;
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
