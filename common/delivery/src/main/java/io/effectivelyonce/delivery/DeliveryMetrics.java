package io.effectivelyonce.delivery;

import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaggedCounter;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import io.effectivelyonce.core.metrics.WindowedStat;
import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of the requests that a task sends. */
public final class DeliveryMetrics {
    private static final Metric REQUESTS = Metric.of("requests-total", "Requests sent, including retries.");
    private static final Metric REQUEST_MS_AVG =
            Metric.of("request-ms-avg", "Average milliseconds from sending a request to its complete response.");
    private static final Metric REQUEST_MS_MAX =
            Metric.of("request-ms-max", "Maximum milliseconds from sending a request to its complete response.");
    private static final Metric IN_FLIGHT =
            Metric.of("requests-in-flight", "Requests in flight, at most max.in.flight.requests.");
    private static final Metric BYTES =
            Metric.of("bytes-total", "Bytes of the bodies of all requests, including retries.");
    private static final Metric RETRIES = Metric.by(
            "cause",
            "retries-total",
            "Repeated requests, by their status, or by none (no response), credentials or reconcile.");
    private static final Metric UNKNOWN =
            Metric.by("choice", "unknown-total", "Requests in doubt, by the action that behavior.on.unknown took.");

    /** The metrics that only the HTTP sink and the SMTP sink have. */
    static final List<Metric> METRICS =
            List.of(REQUESTS, REQUEST_MS_AVG, REQUEST_MS_MAX, IN_FLIGHT, BYTES, RETRIES, UNKNOWN);

    private final LongAdder requests = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder inFlight = new LongAdder();
    private final WindowedStat requestMillis = new WindowedStat();
    private final TaggedCounter retries;
    private final TaggedCounter unknown;
    private final TaskMetrics ofTask;
    private final TooOldRecordHandler tooOld;
    private final ReusedOffsetDetector reusedOffsets;
    private volatile long waitingSince;
    private volatile WaitCause waitCause = WaitCause.OTHER;
    private volatile Optional<WaitOrigin> waitOrigin = Optional.empty();

    public DeliveryMetrics(TaskMetrics metrics) {
        this.ofTask = metrics;
        this.retries = new TaggedCounter(RETRIES, metrics);
        this.unknown = new TaggedCounter(UNKNOWN, metrics);
        metrics.register(REQUESTS, requests::sum);
        metrics.register(REQUEST_MS_AVG, requestMillis::average);
        metrics.register(REQUEST_MS_MAX, requestMillis::max);
        metrics.register(IN_FLIGHT, inFlight::sum);
        metrics.register(BYTES, bytes::sum);
        this.tooOld = new TooOldRecordHandler(TooOldBehavior.FAIL, metrics);
        this.reusedOffsets = new ReusedOffsetDetector(metrics, InstantSource.system());
        metrics.waiting().add(() -> waitingSince, () -> waitCause, () -> waitOrigin);
    }

    TaskMetrics ofTask() {
        return ofTask;
    }

    TooOldRecordHandler tooOld() {
        return tooOld;
    }

    ReusedOffsetDetector reusedOffsets() {
        return reusedOffsets;
    }

    /** A request begins; {@link #ended} must follow. */
    public void sending(int bodyBytes) {
        requests.increment();
        inFlight.increment();
        bytes.add(bodyBytes);
    }

    /** A request has ended. */
    public void ended(Duration took) {
        inFlight.decrement();
        requestMillis.add(took.toNanos() / 1e6);
    }

    /** Counts a request that has to be sent again, and sets the reason that the task reports for its wait. */
    void again(AttemptResult result, WaitCause why) {
        retries.add(result.cause());
        waitOrigin = Optional.of(result.origin());
        waitCause = why;
    }

    void unknown(OnUnknown choice) {
        unknown.add(choice.name().toLowerCase(Locale.ROOT));
    }

    /** When the oldest failing request first failed, in milliseconds since 1970; 0 if none is failing. */
    void waitingSince(long millis) {
        waitingSince = millis;
    }
}
