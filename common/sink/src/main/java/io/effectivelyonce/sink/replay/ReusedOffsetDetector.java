package io.effectivelyonce.sink.replay;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects and reports reused offsets, for a sink that derives its IDs or versions from offsets. Such a sink would
 * mistake the events of a different topic with the same name for old ones. Each task has one detector, which is
 * thread-safe.
 */
public final class ReusedOffsetDetector {
    public static final Metric METRIC = Metric.of(
            "reused-offsets-total",
            "Records treated as duplicate or stale because of their offset that appear to be new events from a"
                    + " recreated or renamed topic.");

    private static final Logger LOG = LoggerFactory.getLogger(ReusedOffsetDetector.class);

    /** No short fix is right both for an empty topic and for a mirror. */
    private static final String FIX =
            "Do not skip the record or reset the offsets; follow \"Reused offsets\" in " + MessageParts.REUSED_OFFSETS;

    private static final String CONSEQUENCE =
            "The topic was probably recreated or is on another cluster, so new events would be mistaken for old ones";

    private static final String HIGHER_OFFSET =
            "the target has a higher offset of another partition or topic as its version, which can happen after the"
                    + " topic gets more partitions, or after a change of topic.prefix or of the key's type";

    private final InstantSource clock;
    private final LongAdder count = new LongAdder();

    /** Limits all warnings of this class together. A warning with another reason than the last one is due sooner. */
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    public ReusedOffsetDetector(TaskMetrics metrics, InstantSource clock) {
        this.clock = clock;
        metrics.register(METRIC, count::sum);
    }

    /** Returns the {@linkplain TopicVerdict#of verdict} at the present time. */
    public TopicVerdict judge(PendingRecord<?> record, List<OffsetCheckpoint> checkpoints) {
        return TopicVerdict.of(record, checkpoints, clock.millis());
    }

    /** Warns once a minute of a record that the sink may apply although it is a little too new for its offset. */
    public void warnOfApplied(SinkRecord record, String evidence) {
        if (warning.isDue("before applying")) {
            LOG.warn(
                    "{}: {}. If you are replaying a record that was skipped or filtered, its producer's clock was"
                            + " ahead, and there is nothing to repair. Otherwise the topic was recreated or is on"
                            + " another cluster. {}.",
                    Coordinates.of(record),
                    evidence,
                    FIX);
        }
    }

    /** Returns the error that fails the task when the sink has evidence of another topic of the same name. */
    public static RecordException error(String evidence) {
        return new RecordException(RecordException.Reaction.FAIL, evidence + ". " + CONSEQUENCE + ". " + FIX);
    }

    /** Counts a record of another topic that the user has chosen to skip, and logs it once a minute. */
    public void reportSkipped(SinkRecord record, String evidence) {
        count.increment();
        if (warning.isDue("skipped")) {
            LOG.info("{}: {}, so {}=skip drops the record.", Coordinates.of(record), evidence, TooOldBehavior.OPTION);
        }
    }

    /** Counts a duplicate or stale record that seems to be a new event, and warns once a minute. */
    public void warnOfDropped(SinkRecord record, String evidence) {
        count.increment();
        if (warning.isDue("")) {
            LOG.warn(
                    "{}: the event was not applied, because its offset makes it a duplicate or stale. However, {}. {}. {}."
                            + " If the topic was neither recreated nor moved, the producer's clock was wrong, and"
                            + " there is nothing to repair.",
                    Coordinates.of(record),
                    evidence,
                    CONSEQUENCE,
                    FIX);
        }
    }

    /**
     * Warns that the offsets of several topics are used as versions in one target. This method must be called before
     * the first write.
     */
    public static void warnOfSeveralTopics(String target, Collection<String> topics) {
        LOG.warn(
                "Offsets are the versions in {}, which may have records of the topics {}. Offsets of different topics can't be compared: if"
                        + " the topics have a key in common, as after a change of topic.prefix, newer records can be ignored as older"
                        + " ones. Then stop the connector, and follow \"Reused offsets\" in docs/runbook/another-cluster.md.",
                target,
                new TreeSet<>(topics));
    }

    /**
     * Returns the error for a stale record whose version is its offset, although no later record of its partition has
     * been written.
     *
     * @param textKey lists the columns of the record's key that hold text, if the target may ignore their case
     */
    public static RecordException movedKey(Optional<String> textKey) {
        String spelling = textKey.map(
                        key -> " If " + key + " ignores case, accents or trailing spaces, make it exact first.")
                .orElse("");
        return new RecordException(
                RecordException.Reaction.FAIL,
                "the record is new, but " + HIGHER_OFFSET + ", so it would be dropped." + spelling + " " + FIX
                        + ". Only if another sink has filled the target from these same records, set "
                        + TooOldBehavior.OPTION + "=skip instead, and only until this one has caught up, because that"
                        + " also drops events that are older than the stored event IDs or, in an index, from a"
                        + " recreated topic");
    }

    /**
     * Warns of a stale record whose version is its offset, if the sink can't tell whether it has read the record
     * before. One that is older than its assignment may have been written before a rebalance or a rewind, so it shows
     * nothing.
     */
    public void checkStaleIfUnread(PendingRecord<?> record) {
        Long timestamp = record.record().timestamp();
        if (timestamp != null
                && record.assignment().isActive()
                && timestamp > record.assignment().begunAt() + OffsetCheckpoint.CLOCK_SKEW_MILLIS) {
            count.increment();
            if (warning.isDue("")) {
                LOG.warn(
                        "{}: by its timestamp the record is new, but {}, so it was dropped. {}.",
                        Coordinates.of(record.record()),
                        HIGHER_OFFSET,
                        FIX);
            }
        }
    }
}
