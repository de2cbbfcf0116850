package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.metrics.Metric;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordConverter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the records that have the key and the version of a recent record but other contents, and warns of the first.
 * The target drops such a record as a duplicate, and its response doesn't tell the two cases apart. This class hands
 * every conversion on unchanged. Only the task thread uses it.
 *
 * @param <E> what a record is converted to
 */
public final class SharedVersionWarning<E> implements RecordConverter<E> {
    public static final Metric CONFLICTS = Metric.of(
            "conflicting-versions-total",
            "Records with the key and the version of a recent record, but with other contents. Their changes are"
                    + " dropped. A busy task finds only some of them.");

    private static final Logger LOG = LoggerFactory.getLogger(SharedVersionWarning.class);
    private static final int SLOTS = 8_192;
    private static final int NOT_HASHED = 0;

    /** Beyond this rate, contents are hashed only once their key and version come again, which saves processor time. */
    private static final int HASHED_PER_SECOND = 500;

    /** Matches the options with which a transform gives even a true duplicate other contents. */
    private static final Pattern ADDS_POSITION_OR_TIME =
            Pattern.compile("transforms\\..*\\.((offset|timestamp)\\.field=.+|add\\.fields=(.*[ ,])?ts_[mun]s.*)");

    /** Matches the transforms after which {@link MetadataFields} still knows the fields that earlier ones added. */
    private static final Pattern KEEPS_NAMES = Pattern.compile("org\\.apache\\.kafka\\.connect\\.transforms\\."
            + "(RegexRouter|TimestampRouter|Filter|(InsertField|ReplaceField|Cast|TimestampConverter)\\$(Key|Value))");

    private final RecordConverter<E> converter;
    private final BiFunction<SinkRecord, E, Optional<VersionedWrite>> writes;
    private final LongAdder conflicts;

    /**
     * This array and the next are a cache of recent writes, in which a write replaces the one in its slot. This one has
     * the hash of the row and version, and the next one the hash of the contents, or {@link #NOT_HASHED}.
     */
    private final long[] rowsAndVersions = new long[SLOTS];

    private final int[] contents = new int[SLOTS];

    /** The current second since 1970. The next field counts the hashes that were asked for in it. */
    private long second;

    private int hashedInSecond;

    private SharedVersionWarning(
            RecordConverter<E> converter,
            BiFunction<SinkRecord, E, Optional<VersionedWrite>> writes,
            LongAdder conflicts) {
        this.converter = converter;
        this.writes = writes;
        this.conflicts = conflicts;
    }

    /**
     * Registers the metric, and returns a converter that also checks each record.
     *
     * @param writes returns the write of a record, if the target would drop it for an equal version
     */
    public static <E> RecordConverter<E> around(
            RecordConverter<E> converter,
            BiFunction<SinkRecord, E, Optional<VersionedWrite>> writes,
            Map<String, String> props,
            TaskMetrics metrics) {
        LongAdder conflicts = new LongAdder();
        metrics.register(CONFLICTS, conflicts::sum);
        return mayHideMetadata(props) ? converter : new SharedVersionWarning<>(converter, writes, conflicts);
    }

    /** Returns whether a transform adds a position or a time, and a later one may move it to an unknown field. */
    private static boolean mayHideMetadata(Map<String, String> props) {
        boolean isAdded = false;
        for (String name : RawOptions.list(props, "transforms")) {
            String prefix = "transforms." + name + ".";
            if (isAdded
                    && !KEEPS_NAMES
                            .matcher(RawOptions.text(props, prefix + "type"))
                            .matches()) {
                return true;
            }
            isAdded |= props.entrySet().stream()
                    .filter(option -> option.getKey().startsWith(prefix))
                    .map(option -> option.getKey() + "=" + option.getValue())
                    .anyMatch(ADDS_POSITION_OR_TIME.asMatchPredicate());
        }
        return false;
    }

    @Override
    public Conversion<E> convert(SinkRecord record) {
        Conversion<E> conversion = converter.convert(record);
        if (conversion instanceof Converted<E> converted) {
            writes.apply(record, converted.event()).ifPresent(write -> check(write, record));
        }
        return conversion;
    }

    private void check(VersionedWrite write, SinkRecord record) {
        long rowAndVersion = write.rowAndVersionHash();
        int slot = Math.floorMod(rowAndVersion, SLOTS);
        if (rowsAndVersions[slot] != rowAndVersion) {
            rowsAndVersions[slot] = rowAndVersion;
            contents[slot] = mayHashNow() ? hash(write) : NOT_HASHED;
        } else if (contents[slot] == NOT_HASHED) {
            contents[slot] = hash(write);
        } else if (contents[slot] != hash(write)) {
            report(record);
        }
    }

    private static int hash(VersionedWrite write) {
        // An odd number can't be mistaken for NOT_HASHED.
        return (Long.hashCode(write.contents().getAsLong()) << 1) | 1;
    }

    /** Counts a hash, and returns whether it is within {@link #HASHED_PER_SECOND}. */
    private boolean mayHashNow() {
        long now = System.currentTimeMillis() / 1_000;
        hashedInSecond = now == second ? hashedInSecond + 1 : 1;
        second = now;
        return hashedInSecond <= HASHED_PER_SECOND;
    }

    private void report(SinkRecord record) {
        conflicts.increment();
        if (conflicts.sum() == 1) {
            LOG.warn(
                    "{}: an earlier record had the same key and the same version, but other contents, so this change is"
                            + " dropped, unless it repairs a rejected record. Set version.from, or the version that a"
                            + " statement compares, to a number that rises with each change; the version of the event's"
                            + " format is not one. That doesn't restore the dropped changes; see"
                            + " docs/operating/monitoring.md#conflictingversions. The metric {} counts further such records.",
                    Coordinates.of(record),
                    CONFLICTS.name());
        }
    }
}
