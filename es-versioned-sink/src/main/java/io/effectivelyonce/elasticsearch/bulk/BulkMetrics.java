package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaggedCounter;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.core.metrics.WindowedStat;
import io.effectivelyonce.sink.BatchMetrics;
import io.effectivelyonce.sink.event.ConflictCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/** The metrics of bulk requests. */
public final class BulkMetrics {
    private static final Metric BATCH_BYTES_AVG =
            Metric.of("batch-bytes-avg", "Average bytes of a bulk request that the server accepted, as sent.");
    private static final Metric BYTES =
            Metric.of("bytes-total", "Bytes of all bulk requests as sent, including retries.");
    private static final Metric IN_FLIGHT =
            Metric.of("batches-in-flight", "Bulk requests in flight, at most max.in.flight.requests.");
    private static final Metric SUPERSEDED = Metric.of(
            "superseded-total",
            "Records that the sink did not have to send, because it wrote a newer record for the same document"
                    + " instead. They also count in records-total, as applied or stale.");
    private static final Metric RETRIES =
            Metric.by("cause", "retries-total", "Retried operations, by their status, or none without a response.");

    /** The metrics that only this sink has. */
    static final List<Metric> METRICS =
            BatchMetrics.and(BATCH_BYTES_AVG, BYTES, IN_FLIGHT, SUPERSEDED, ConflictCheck.CONFLICTS, RETRIES);

    private final BatchMetrics batches;
    private final LongAdder bytes = new LongAdder();
    private final LongAdder superseded = new LongAdder();
    private final WindowedStat batchBytes = new WindowedStat();
    private final TaggedCounter retries;
    private final TaskMetrics metrics;
    private volatile WaitCause waitCause = WaitCause.OTHER;
    private volatile Optional<WaitOrigin> waitOrigin = Optional.empty();

    public BulkMetrics(TaskMetrics metrics) {
        this.metrics = metrics;
        this.retries = new TaggedCounter(RETRIES, metrics);
        this.batches = new BatchMetrics(metrics);
        metrics.register(BATCH_BYTES_AVG, batchBytes::average);
        metrics.register(BYTES, bytes::sum);
        metrics.register(SUPERSEDED, superseded::sum);
    }

    /** Publishes the number of requests in flight. */
    void registerInFlight(IntSupplier inFlight) {
        metrics.register(IN_FLIGHT, inFlight::getAsInt);
    }

    /** A request is sent. */
    void sending(int sentBytes) {
        bytes.add(sentBytes);
    }

    /** The server accepted a request. */
    void accepted(int operations, int sentBytes, Duration took) {
        batches.confirmed(operations, took);
        batchBytes.add(sentBytes);
    }

    /** Counts operations that have to be retried, by cause. */
    void retried(Map<String, Integer> byCause) {
        byCause.forEach((cause, operations) -> retried(cause, operations, WaitCause.ofHttp(cause)));
    }

    /** Counts operations that have to be retried after a status, which doesn't always say why they wait. */
    void retried(String status, int operations, WaitCause cause) {
        waitOrigin = Optional.of(new WaitOrigin(WaitOrigin.Server.SERVICE, status));
        waitCause = cause;
        for (int i = 0; i < operations; i++) {
            retries.add(status);
        }
    }

    /** The metrics of the task, for parts that publish further metrics. */
    TaskMetrics ofTask() {
        return metrics;
    }

    void superseded(int records) {
        superseded.add(records);
    }

    /** The cause of the last retry. */
    WaitCause waitCause() {
        return waitCause;
    }

    Optional<WaitOrigin> waitOrigin() {
        return waitOrigin;
    }
}
