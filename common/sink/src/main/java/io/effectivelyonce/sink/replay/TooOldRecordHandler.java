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
 * Handles the records that a sink has found to be too old, so that none passes in silence. The sink gives the reason as a clause, such as
 * "the record is 3 days old, and the service keeps keys for 1 day". One for each task; thread-safe.
 */
public final class TooOldRecordHandler {
    public static final Metric METRIC = Metric.of(
            "too-old-total",
            "Records since the task started that lay before what the sink remembers, and were skipped, rejected or applied by"
                    + " behavior.on.too.old.");

    private static final Logger LOG = LoggerFactory.getLogger(TooOldRecordHandler.class);
    private static final String UNKNOWN = ", so it is unknown whether the event was applied. ";
    private static final String CHOICES =
            "Set behavior.on.too.old=apply if such events have had no effect yet, skip if they have had it"
                    + " or are not wanted, reject to keep them in the dead letter queue, or fail to stop at them";

    private final TooOldBehavior behavior;
    private final LongAdder count;
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    public TooOldRecordHandler(TooOldBehavior behavior, TaskMetrics metrics) {
        this(behavior, new LongAdder());
        metrics.show(METRIC, count::sum);
    }

    private TooOldRecordHandler(TooOldBehavior behavior, LongAdder count) {
        this.behavior = behavior;
        this.count = count;
    }

    /** Handles another kind of old records in another way, and counts them in the same metric. To be called once for each kind. */
    public TooOldRecordHandler with(TooOldBehavior other) {
        return new TooOldRecordHandler(other, count);
    }

    public TooOldBehavior behavior() {
        return behavior;
    }

    /** The error with which such a record is rejected or stops the task; empty if it is skipped or applied. Reports nothing. */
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

    /** Counts the record. Warns once a minute of those that no error names. */
    public void report(SinkRecord record, String reason) {
        count.increment();
        boolean skipped = behavior == TooOldBehavior.SKIP;
        if ((skipped || behavior == TooOldBehavior.APPLY) && warning.isDue("")) {
            LOG.warn(
                    "{}: the record is too old and is {}: {}{}{}. Such records so far: {}.",
                    Coordinates.of(record),
                    skipped ? "skipped" : "applied, perhaps for the second time",
                    reason,
                    UNKNOWN,
                    CHOICES,
                    count.sum());
        }
    }
}
