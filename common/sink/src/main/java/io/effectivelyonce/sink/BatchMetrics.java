package io.effectivelyonce.sink;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WindowedStat;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** The metrics of a sink that writes in batches: transactions or bulk requests. This class is thread-safe. */
public final class BatchMetrics {
    private static final Metric TOTAL = Metric.of("batches-total", "Batches acknowledged by the server.");
    private static final Metric MS_AVG =
            Metric.of("batch-ms-avg", "Average batch latency from send to acknowledgement, in milliseconds.");
    private static final Metric MS_MAX =
            Metric.of("batch-ms-max", "Maximum batch latency from send to acknowledgement, in milliseconds.");
    private static final Metric RECORDS_AVG =
            Metric.of("batch-records-avg", "Average number of records per" + " acknowledged batch.");

    private final LongAdder total = new LongAdder();
    private final WindowedStat millis = new WindowedStat();
    private final WindowedStat sizes = new WindowedStat();

    public BatchMetrics(TaskMetrics metrics) {
        metrics.register(TOTAL, total::sum);
        metrics.register(MS_AVG, millis::average);
        metrics.register(MS_MAX, millis::max);
        metrics.register(RECORDS_AVG, sizes::average);
    }

    /** Returns the batch metrics, followed by the given metrics of one sink. */
    public static List<Metric> and(Metric... ofSink) {
        return Stream.concat(Stream.of(TOTAL, MS_AVG, MS_MAX, RECORDS_AVG), Stream.of(ofSink))
                .toList();
    }

    public void confirmed(int records, Duration took) {
        total.increment();
        millis.add(took.toNanos() / 1e6);
        sizes.add(records);
    }
}
