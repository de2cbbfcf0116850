package io.effectivelyonce.elasticsearch.index;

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
 * Keeps a {@link FirstRange} for each partition in the {@code _meta} of the indices whose ids or versions are made of
 * its offsets. A range is written before the partition's first document, and changes only if the topic is recreated.
 * Thread-safe.
 */
public final class FirstRanges {
    private static final String ENTRY = "offsets";

    private final Map<TopicPartition, Run> runs = new HashMap<>();

    /**
     * For each index the partitions that this task writes to it. Their ranges are kept here too, in case the index
     * doesn't store them.
     */
    private final Map<String, Map<TopicPartition, Optional<FirstRange>>> ranges = new HashMap<>();

    /** For each index the topics that it has ranges of. */
    private final Map<String, Set<String>> topics = new HashMap<>();

    /** For each index the partitions that had no range before this task made one. */
    private final Map<String, Set<TopicPartition>> newPartitions = new HashMap<>();

    /** The indices that get a warning once they have ranges of several topics. */
    private final Set<String> toWarnOf = new HashSet<>();

    /**
     * What the task has read of a partition since its offset last went back. The range ends at the first gap, which may
     * hide a record that a filter has dropped.
     */
    private record Run(long from, long firstTimestamp, long to, long newest, long last) {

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
            toWarnOf.add(index);
        }
        if (record.timestamp() != null) {
            ranges.computeIfAbsent(index, absent -> new HashMap<>()).putIfAbsent(partition(record), Optional.empty());
        }
    }

    /** The range of a record's partition. Known once the index is ready. */
    public synchronized Optional<FirstRange> of(String index, SinkRecord record) {
        return ranges.getOrDefault(index, Map.of()).getOrDefault(partition(record), Optional.empty());
    }

    /** Whether another topic than the record's was written to this index. Known once the index is ready. */
    public synchronized boolean hasOtherTopic(String index, SinkRecord record) {
        return topics.getOrDefault(index, Set.of()).stream().anyMatch(topic -> !topic.equals(record.originalTopic()));
    }

    /** Whether this task is the first to write the record's partition to this index. Known once the index is ready. */
    public synchronized boolean isNewPartition(String index, SinkRecord record) {
        return newPartitions.getOrDefault(index, Set.of()).contains(partition(record));
    }

    /**
     * Compares the stored ranges with what the task has read. Returns the change of the mapping that stores the result,
     * if one is needed.
     */
    synchronized Optional<Map<String, Object>> compare(String index, Map<String, Object> meta) {
        Map<?, ?> stored = VersionSourceMarker.entries(meta).get(ENTRY) instanceof Map<?, ?> all ? all : Map.of();
        Map<Object, Object> wanted = new LinkedHashMap<>(stored);
        for (Map.Entry<TopicPartition, Optional<FirstRange>> own :
                ranges.getOrDefault(index, Map.of()).entrySet()) {
            String name = own.getKey().toString();
            if (own.getValue().isEmpty() && !stored.containsKey(name)) {
                newPartitions.computeIfAbsent(index, absent -> new HashSet<>()).add(own.getKey());
            }
            Run run = runs.get(own.getKey());
            FirstRange range = FirstRange.parse(stored.get(name))
                    .or(own::getValue)
                    .orElseGet(() -> new FirstRange(run.from(), run.to(), run.newest(), false))
                    .comparedWith(run.from(), run.firstTimestamp());
            own.setValue(Optional.of(range));
            wanted.put(name, range.json());
        }
        topics.put(index, wanted.keySet().stream().map(FirstRanges::topic).collect(Collectors.toSet()));
        if (topics.get(index).size() > 1 && toWarnOf.remove(index)) {
            ReusedOffsetDetector.warnOfSeveralTopics("index " + index, topics.get(index));
        }
        return wanted.equals(stored)
                ? Optional.empty()
                : Optional.of(Map.of("_meta", VersionSourceMarker.put(meta, ENTRY, wanted)));
    }

    private static String topic(Object rangeName) {
        String name = rangeName.toString();
        return name.substring(0, Math.max(0, name.lastIndexOf('-')));
    }

    private static TopicPartition partition(SinkRecord record) {
        return new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
    }
}
