package io.effectivelyonce.sink;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaggedCounter;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WaitingMetrics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The metrics that count the records of a task by outcome, and that show the age and the offset lag of records without
 * an outcome.
 */
public final class OutcomeMetrics {
    private static final Metric RECORDS = Metric.by("outcome", "records-total", "Processed records, by outcome.");
    private static final Metric DEAD_LETTERS = Metric.by(
            "reason",
            "dead-letters-total",
            "Rejected records, by the server's error code. The reason is record if the sink could not read them.");
    private static final Metric OLDEST_PENDING =
            Metric.of("oldest-pending-ms", "How long the oldest pending record has been in the task.");
    private static final Metric RECORD_AGE = Metric.of(
            "pending-record-age-ms",
            "Age of the oldest pending record, by its timestamp. Kafka may delete it at the topic's retention.ms.");
    private static final Metric WATERMARK_LAG = Metric.of(
            "watermark-lag",
            "Largest offset distance, in any partition, from the first pending record to the last"
                    + " delivered record.");

    private static final Metric PENDING_BYTES = Metric.of("pending-bytes", "Memory used by pending records.");
    private static final Metric PENDING_BYTES_LIMIT =
            Metric.of("pending-bytes-limit", "The value of pending-bytes at which the task pauses its partitions.");

    /** The metrics of every sink. */
    public static final List<Metric> METRICS = List.of(
            RECORDS,
            DEAD_LETTERS,
            OLDEST_PENDING,
            RECORD_AGE,
            WATERMARK_LAG,
            PENDING_BYTES,
            PENDING_BYTES_LIMIT,
            WaitingMetrics.WAITING,
            WaitingMetrics.SINCE);

    private final Map<Outcome, LongAdder> counts = new EnumMap<>(Outcome.class);
    private Optional<TaskMetrics> metrics = Optional.empty();
    private Optional<TaggedCounter> deadLetters = Optional.empty();
    private volatile OptionalLong oldestSince = OptionalLong.empty();
    private volatile OptionalLong oldestTimestamp = OptionalLong.empty();
    private volatile long lag;
    private volatile long bytes;
    private volatile long bytesLimit;

    public OutcomeMetrics() {
        for (Outcome outcome : Outcome.values()) {
            counts.put(outcome, new LongAdder());
        }
    }

    /** Registers the metrics until the task ends. */
    public void registerIn(TaskMetrics metrics) {
        this.metrics = Optional.of(metrics);
        deadLetters = Optional.of(new TaggedCounter(DEAD_LETTERS, metrics));
        counts.forEach((outcome, count) -> metrics.register(RECORDS, outcome.label(), count::sum));
        metrics.register(OLDEST_PENDING, this::oldestPendingMillis);
        metrics.register(RECORD_AGE, this::recordAgeMillis);
        metrics.register(WATERMARK_LAG, () -> lag);
        metrics.register(PENDING_BYTES, () -> bytes);
        metrics.register(PENDING_BYTES_LIMIT, () -> bytesLimit);
    }

    private long recordAgeMillis() {
        long now = System.currentTimeMillis();
        return Math.max(0, now - oldestTimestamp.orElse(now));
    }

    private long oldestPendingMillis() {
        OptionalLong since = oldestSince;
        return since.isPresent() ? (System.nanoTime() - since.getAsLong()) / 1_000_000 : 0;
    }

    void add(Outcome outcome) {
        counts.get(outcome).increment();
    }

    void rejected(String reason) {
        add(Outcome.REJECTED);
        deadLetters.ifPresent(letters -> letters.add(reason));
    }

    /**
     * Updates the metrics of pending records.
     *
     * @param since when the oldest record without an outcome was delivered, on the clock of {@link System#nanoTime()}
     * @param timestamp the Kafka timestamp of the oldest record that holds back the offset of a partition
     * @param offsets the largest distance from a partition's lowest offset without an outcome to its last delivered one
     */
    void pending(OptionalLong since, OptionalLong timestamp, long offsets) {
        oldestTimestamp = timestamp;
        oldestSince = since;
        lag = offsets;
        metrics.ifPresent(TaskMetrics::registerWaiting);
    }

    void memory(long pending, long limit) {
        bytes = pending;
        bytesLimit = limit;
    }

    void close() {
        metrics.ifPresent(TaskMetrics::close);
    }

    public long of(Outcome outcome) {
        return counts.get(outcome).sum();
    }
}
