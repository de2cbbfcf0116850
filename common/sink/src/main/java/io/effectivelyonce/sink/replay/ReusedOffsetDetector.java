package io.effectivelyonce.sink.replay;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a recreated topic, for a sink whose ids or versions consist of offsets. The offsets begin at 0 again, so new
 * events would be mistaken for old ones.
 *
 * <p>A Kafka record never changes. So a different timestamp at a known offset proves that the topic was recreated, and the
 * task stops. A record that was produced after its offset had been processed causes only a warning, because that check
 * compares two clocks. Each task has one detector, which is thread-safe.
 */
public final class ReusedOffsetDetector {
    public static final Metric METRIC = Metric.of(
            "reused-offsets-total",
            "Records since the task started that counted as duplicate or stale by their offset, but seem to be new events of a"
                    + " recreated or renamed topic.");

    private static final Logger LOG = LoggerFactory.getLogger(ReusedOffsetDetector.class);

    /** How far a producer's clock may be ahead without causing a warning. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    private final long startedAt = System.currentTimeMillis();
    private final String remedy;
    private final LongAdder count = new LongAdder();
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    /**
     * @param remedy the step that gives the events new ids or versions in this sink, such as "set another dedupe.consumer"
     */
    public ReusedOffsetDetector(String remedy, TaskMetrics metrics) {
        this.remedy = "Stop the connector, " + remedy
                + ", delete the connector's offsets, and resume it. It then reads the topic from the beginning";
        metrics.show(METRIC, count::sum);
    }

    /**
     * Compares a record with the one that the sink has seen at the same offset.
     *
     * @param storedTimestamp the timestamp of that record, in milliseconds since 1970
     * @throws RecordException that stops the task, if they differ
     */
    public void checkSameRecord(SinkRecord record, long storedTimestamp) {
        Long timestamp = record.timestamp();
        if (timestamp != null && timestamp != storedTimestamp) {
            throw error("the record has the timestamp " + Instant.ofEpochMilli(timestamp)
                    + ", but the one at this offset had " + Instant.ofEpochMilli(storedTimestamp));
        }
    }

    /** Returns the error that stops the task when the sink has proof that the topic was recreated. */
    public RecordException error(String proof) {
        return new RecordException(
                RecordException.Reaction.FAIL,
                proof + ": its topic has been recreated, and new events would be mistaken for old ones. " + remedy);
    }

    /** Warns about a duplicate or stale record if it was produced after the time by which its offset had been processed. */
    public void checkMadeBefore(SinkRecord record, Instant processed) {
        Long timestamp = record.timestamp();
        if (timestamp != null && timestamp > processed.plus(CLOCK_SKEW).toEpochMilli()) {
            suspect(record, "the record is newer");
        }
    }

    /** Counts a duplicate or stale record that seems to be a new event, and warns once a minute. */
    public void suspect(SinkRecord record, String evidence) {
        count.increment();
        if (warning.isDue("")) {
            LOG.warn(
                    "{}: the event was not applied, because an event with this offset was applied before. But {}:"
                            + " its topic has probably been recreated, and new events are mistaken for old ones. {}.",
                    Coordinates.of(record),
                    evidence,
                    remedy);
        }
    }

    /**
     * Warns that the offsets of several topics are used as versions in one target. This method must be called before the
     * first write.
     */
    public static void warnOfSeveralTopics(String target, Collection<String> topics) {
        LOG.warn(
                "Offsets are the versions in {}, which may have records of the topics {}. Offsets of different topics can't be compared: if"
                        + " the topics have a key in common, as after a change of topic.prefix, newer records can be ignored as older"
                        + " ones. Then stop the connector, and repair it as for a recreated topic.",
                target,
                new TreeSet<>(topics));
    }

    /**
     * Warns about a stale record whose version is its offset, if the record is read for the first time. No higher offset of
     * its own partition can have been written at that point, so the stored version comes from another topic or partition.
     *
     * @param newPartition whether this task is the first to write the record's partition to a target that has other topics
     */
    public void checkStale(SinkRecord record, boolean newPartition) {
        checkStale(record, newPartition, Optional::empty);
    }

    /**
     * Works like {@link #checkStale(SinkRecord, boolean)} for a target that may treat several spellings of a key as equal.
     * Kafka puts these spellings into different partitions.
     *
     * @param textKey names the columns of the record's key that hold text, if it has any
     */
    public void checkStale(SinkRecord record, boolean newPartition, Supplier<Optional<String>> textKey) {
        if (newPartition || (record.timestamp() != null && record.timestamp() > startedAt + CLOCK_SKEW.toMillis())) {
            count.increment();
            if (warning.isDue("")) {
                LOG.warn(
                        "{}: the record is new, but was not applied, because the target has a higher offset as its version. {}. {}.",
                        Coordinates.of(record),
                        textKey.get()
                                .filter(key -> !newPartition)
                                .map(ReusedOffsetDetector::otherSpelling)
                                .orElse(
                                        "That offset is probably of another topic or partition, as after a change of topic.prefix,"
                                                + " and can't be compared"),
                        remedy);
            }
        }
    }

    private static String otherSpelling(String key) {
        return "That offset is of another partition, and can't be compared. If " + key
                + " ignores case, accents or trailing spaces, it belongs to another spelling of the record's key: make the key exact, as the"
                + " earlier warning says, and send the row again. If the key is exact, the records have moved to other partitions";
    }
}
