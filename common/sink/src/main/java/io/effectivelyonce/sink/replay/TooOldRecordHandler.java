package io.effectivelyonce.sink.replay;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the records that a sink has found to be outside the deduplication window, and ensures that each of them is
 * counted. The sink supplies the reason as a clause, such as "the record is 3 days old, and the service keeps keys for
 * 1 day". Each task has one handler, which is thread-safe.
 */
public final class TooOldRecordHandler {
    public static final Metric METRIC = Metric.of(
            "too-old-total", "Records outside the deduplication window, handled" + " by behavior.on.too.old.");

    private static final Logger LOG = LoggerFactory.getLogger(TooOldRecordHandler.class);
    private static final String UNKNOWN = ", so it is unknown whether the event was applied. ";
    private static final String CHOICES =
            "Set behavior.on.too.old=apply if such events have not been applied yet, skip if they have been or are"
                    + " not wanted, reject to send them to the connector's dead letter queue, or fail to fail the"
                    + " task";

    private final TooOldBehavior behavior;
    private final LongAdder count;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    public TooOldRecordHandler(TooOldBehavior behavior, TaskMetrics metrics) {
        this(behavior, new LongAdder());
        metrics.register(METRIC, count::sum);
    }

    private TooOldRecordHandler(TooOldBehavior behavior, LongAdder count) {
        this.behavior = behavior;
        this.count = count;
    }

    /**
     * Returns a handler with another behavior that counts in the same metric. A sink that has several reasons for a
     * record to be outside the deduplication window creates one handler for each reason.
     */
    public TooOldRecordHandler with(TooOldBehavior other) {
        return new TooOldRecordHandler(other, count);
    }

    public TooOldBehavior behavior() {
        return behavior;
    }

    /**
     * Returns the error with which a record outside the deduplication window is rejected or fails the task, or empty if
     * the record is skipped or applied. This method neither counts nor logs the record.
     */
    public Optional<RecordException> error(String reason) {
        return switch (behavior) {
            case FAIL -> Optional.of(error(Reaction.FAIL, reason));
            case REJECT -> Optional.of(error(Reaction.REJECT, reason));
            case SKIP, APPLY -> Optional.empty();
        };
    }

    private static RecordException error(Reaction reaction, String reason) {
        return new RecordException(reaction, reason + UNKNOWN + CHOICES).withReason("too-old");
    }

    /**
     * Counts the record. If the record is skipped or applied, no error will mention it, so this method also logs it, at
     * most once a minute.
     */
    public void report(SinkRecord record, String reason) {
        count.increment();
        boolean skipped = behavior == TooOldBehavior.SKIP;
        if ((skipped || behavior == TooOldBehavior.APPLY) && warning.isDue("")) {
            LOG.info(
                    "{}: the record is outside the deduplication window and is {}, as behavior.on.too.old specifies:"
                            + " {}. Such records so far: {}.",
                    Coordinates.of(record),
                    skipped ? "skipped" : "applied, possibly a second time",
                    reason,
                    count.sum());
        }
    }
}
