package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Keeps a {@link FirstRange} for each partition in the {@code _meta} of the indices whose IDs or versions are derived
 * from its offsets. A range is written before the partition's first document, and changes only if the topic is
 * recreated or a key has moved. Thread-safe.
 *
 * <p>A <em>first range</em> is the first contiguous range of offsets that a task has read from a partition, with its
 * newest timestamp. A newer record at one of these offsets suggests that the topic was recreated, so that its offsets
 * repeat the IDs or versions of other documents.
 *
 * <p>The task calls {@link #read} and {@link #writes} for a record. Before the document is sent,
 * {@link #updateAndGetMappingChange} is called for its index. The index is then <em>ready</em>, and the query methods
 * can be used.
 */
public final class FirstRanges {
    /** The name under which {@code _meta} has the ranges. */
    private static final String ENTRY = "offsets";

    /** What this task has read of each partition, from which a missing range is made. */
    private final Map<TopicPartition, Run> runs = new HashMap<>();

    /**
     * For each index the partitions that this task writes to it. Their ranges are kept here too, in case the index
     * doesn't store them. A range is empty from {@link #writes} until the index is ready.
     */
    private final Map<String, Map<TopicPartition, Optional<FirstRange>>> ranges = new HashMap<>();

    /**
     * For each index the partitions that had no range before this task made one, and that it hasn't read again. The
     * value says whether other partitions had theirs.
     */
    private final Map<String, Map<TopicPartition, Boolean>> newPartitions = new HashMap<>();

    /** The indices that had documents before they had ranges, so that a missing range shows nothing. */
    private final Set<String> filledByOthers = new HashSet<>();

    /** The indices in which any task has found a moved key. */
    private final Set<String> withMovedKey = new HashSet<>();

    /** The indices that get a warning once they have ranges of several topics. */
    private final Set<String> toWarnOfSeveralTopics = new HashSet<>();

    /**
     * What the task has read of a partition since its offset last went back. The range ends at the first gap, which may
     * hide a record that a filter has dropped.
     *
     * @param from the first offset read
     * @param firstTimestamp the timestamp of the record at {@code from}
     * @param to the last offset of the part without a gap
     * @param newest the highest timestamp in that part
     * @param last the last offset read, which may lie beyond a gap
     */
    private record Run(long from, long firstTimestamp, long to, long newest, long last) {

        /** Adds the run of the next record, or begins again with it if its offset has gone back. */
        Run then(Run next) {
            if (next.from <= last) {
                return next;
            }
            return next.from == to + 1
                    ? new Run(from, firstTimestamp, next.to, Math.max(newest, next.newest), next.last)
                    : new Run(from, firstTimestamp, to, newest, next.last);
        }
    }

    /** To be called for each record, also for one that is filtered or invalid. */
    public synchronized void read(SinkRecord record) {
        Long timestamp = record.timestamp();
        if (timestamp != null) {
            long offset = record.originalKafkaOffset();
            Run before = runs.get(partition(record));
            if (before != null && offset <= before.last()) {
                newPartitions.values().forEach(partitions -> partitions.remove(partition(record)));
            }
            runs.merge(partition(record), new Run(offset, timestamp, offset, timestamp, offset), Run::then);
        }
    }

    /**
     * To be called for a record that has been {@link #read} and will be written to this index.
     *
     * @param comparesOffsets whether its offset may be compared with that of another topic's record
     */
    public synchronized void writes(String index, SinkRecord record, boolean comparesOffsets) {
        if (comparesOffsets && !ranges.containsKey(index)) {
            toWarnOfSeveralTopics.add(index);
        }
        if (record.timestamp() != null) {
            ranges.computeIfAbsent(index, absent -> new HashMap<>()).putIfAbsent(partition(record), Optional.empty());
        }
    }

    /** The range of a record's partition. Known once the index is ready. */
    public synchronized Optional<FirstRange> of(String index, SinkRecord record) {
        return ranges.getOrDefault(index, Map.of()).getOrDefault(partition(record), Optional.empty());
    }

    /**
     * To be called for each conflict. Returns whether the record's partition has been added to an index that the sink
     * has filled, and nobody has written this record before. Known once the index is ready.
     */
    public synchronized boolean isFirstOfAddedPartition(String index, PendingRecord<?> conflict) {
        Boolean isAdded = newPartitions
                .getOrDefault(index, Map.of())
                .get(conflict.assignment().partition());
        if (Boolean.FALSE.equals(isAdded)) {
            filledByOthers.add(index);
        }
        // An assignment that begins later follows another task, which may have written further than it has committed.
        long assignedAt = conflict.assignment().first().offset();
        return Boolean.TRUE.equals(isAdded)
                && !filledByOthers.contains(index)
                && conflict.assignment().isActive()
                && of(index, conflict.record())
                        .filter(range -> assignedAt <= range.from())
                        .isPresent();
    }

    /** Returns whether a key has moved to any partition, as far as the task knew when the index was last made ready. */
    public synchronized boolean hasMovedKey(String index) {
        return withMovedKey.contains(index);
    }

    /** Notes that a key has moved to the record's partition. The index stores that when it is next made ready. */
    public synchronized void setMovedKey(String index, SinkRecord record) {
        ranges.get(index)
                .computeIfPresent(partition(record), (partition, range) -> range.map(FirstRange::withMovedKey));
    }

    /**
     * Updates the task's ranges for an index from the stored ranges and from what the task has read. Returns the change
     * of the mapping that stores the result, if one is needed.
     */
    synchronized Optional<Map<String, Object>> updateAndGetMappingChange(String index, Map<String, Object> meta) {
        Map<?, ?> stored = IndexMeta.entries(meta).get(ENTRY) instanceof Map<?, ?> all ? all : Map.of();
        Map<Object, Object> wanted = updateRanges(index, stored, IndexCheckpoints.partitionsIn(meta));
        if (wanted.values().stream()
                .flatMap(json -> FirstRange.parse(json).stream())
                .anyMatch(FirstRange::hasMovedKey)) {
            withMovedKey.add(index);
        }
        warnOfSeveralTopics(index, wanted.keySet());
        return wanted.equals(stored)
                ? Optional.empty()
                : Optional.of(Map.of("_meta", IndexMeta.put(meta, ENTRY, wanted)));
    }

    /**
     * Gives each partition that this task writes to the index its range: the stored one, or else the one in memory, or
     * else a new one. Returns all ranges that the index should have, as JSON by the partition's name.
     *
     * @param readBefore the partitions with a checkpoint. They aren't new, even if another task has overwritten their
     *     ranges
     */
    private Map<Object, Object> updateRanges(String index, Map<?, ?> stored, Set<?> readBefore) {
        Map<Object, Object> wanted = new LinkedHashMap<>(stored);
        for (Map.Entry<TopicPartition, Optional<FirstRange>> entry :
                ranges.getOrDefault(index, Map.of()).entrySet()) {
            String name = entry.getKey().toString();
            if (entry.getValue().isEmpty() && !stored.containsKey(name) && !readBefore.contains(name)) {
                newPartitions.computeIfAbsent(index, absent -> new HashMap<>()).put(entry.getKey(), !stored.isEmpty());
            }
            Run run = runs.get(entry.getKey());
            // comparedWith sets the flag recreated if this task's first record is in the range, but newer than all its
            // records.
            FirstRange range = FirstRange.parse(stored.get(name))
                    .or(entry::getValue)
                    .orElseGet(() -> new FirstRange(
                            run.from(), run.to(), run.newest(), /* recreated= */ false, /* hasMovedKey= */ false))
                    .comparedWith(run.from(), run.firstTimestamp());
            if (entry.getValue().filter(FirstRange::hasMovedKey).isPresent()) {
                range = range.withMovedKey();
            }
            entry.setValue(Optional.of(range));
            wanted.put(name, range.json());
        }
        return wanted;
    }

    /** Warns once if the index has ranges of several topics. */
    private void warnOfSeveralTopics(String index, Set<Object> rangeNames) {
        Set<String> topics = rangeNames.stream().map(FirstRanges::topic).collect(Collectors.toSet());
        if (topics.size() > 1 && toWarnOfSeveralTopics.remove(index)) {
            ReusedOffsetDetector.warnOfSeveralTopics("index " + index, topics);
        }
    }

    /** Returns the topic of a range's name, such as {@code orders} for {@code orders-0}. */
    private static String topic(Object rangeName) {
        String name = rangeName.toString();
        return name.substring(0, Math.max(0, name.lastIndexOf('-')));
    }

    private static TopicPartition partition(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }
}
