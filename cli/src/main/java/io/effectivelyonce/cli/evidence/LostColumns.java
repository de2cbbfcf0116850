package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the columns that would never arrive, because the sink drops their record as stale. If version 4 sets a price
 * and version 5 only a name, the price is lost once the row has version 5.
 *
 * <p>The row doesn't show which record has written a column, so this compares the records in the topics. Kafka may have
 * removed a newer record that has written a column, so a finding never proves that the stale value is current. If Kafka
 * has removed all newer records, every column counts as lost, unless the source is known to send whole rows.
 */
final class LostColumns {
    /** The highest versions that other records have written to one row. */
    private static final class Versions {
        final Map<String, Long> ofColumn = new HashMap<>();
        long ofWholeRow = Long.MIN_VALUE;
        long ofAnyColumn = Long.MIN_VALUE;

        void add(WriteSet write) {
            long version = write.version().orElseThrow();
            write.columns().names().forEach(name -> ofColumn.merge(name, version, Math::max));
            ofAnyColumn = Math.max(ofAnyColumn, version);
            ofWholeRow = write.columns().areAll() ? Math.max(ofWholeRow, version) : ofWholeRow;
        }

        List<String> notReplaced(WriteSet stale) {
            long version = stale.version().orElseThrow();
            return stale.columns().names().stream()
                    .filter(name -> Math.max(ofWholeRow, ofColumn.getOrDefault(name, Long.MIN_VALUE)) < version)
                    .sorted()
                    .toList();
        }
    }

    private LostColumns() {}

    /** Returns whether the sink would drop the record, although it is not known to have been applied. */
    static boolean mayBeLost(Assessment record, RowVersion row) {
        boolean isUnapplied = record.isOpen()
                || record.state().hadNoEffect()
                || record.evidence().correction().isPresent();
        return row instanceof RowVersion.Higher
                && isUnapplied
                && !record.state().isDone();
    }

    /** Returns the lost columns of each of these stale records that has any. */
    static Map<RecordPosition, List<String>> of(Map<RecordPosition, WriteSet> stale, SinkEvidence sink) {
        Map<RecordPosition, WriteSet> unexplained = new HashMap<>(stale);
        unexplained.values().removeIf(write -> write.columns().names().isEmpty());
        Map<Set<Object>, Versions> rows = new HashMap<>();
        unexplained.values().forEach(write -> rows.put(write.touches(), new Versions()));
        EvidenceSource source = sink.source();
        for (OffsetRange range : followingFirst(unexplained.keySet(), source)) {
            source.readWhile(unexplained.isEmpty() ? List.of() : List.of(range), batch -> {
                // A record that is invalid in the topic may have been applied with a correction.
                List<ConsumerRecord<byte[], byte[]>> related = batch.stream()
                        .filter(raw -> source.writeSet(raw)
                                .map(write -> rows.containsKey(write.touches()))
                                .orElse(true))
                        .toList();
                for (RecordEvidence other : sink.gather(related)) {
                    source.writeSet(other.recordToWrite())
                            .filter(write -> rows.containsKey(write.touches()) && countsAsWritten(other, stale))
                            .ifPresent(write -> rows.get(write.touches()).add(write));
                }
                unexplained
                        .values()
                        .removeIf(write ->
                                rows.get(write.touches()).notReplaced(write).isEmpty());
                return !unexplained.isEmpty();
            });
        }
        Map<RecordPosition, List<String>> lost = new HashMap<>();
        unexplained.forEach((position, write) -> {
            Versions row = rows.get(write.touches());
            boolean hasNewerRecord = row.ofAnyColumn > write.version().orElseThrow();
            // If the source sends whole rows, the removed newer record has replaced every column.
            if (hasNewerRecord || !write.columns().areAll()) {
                lost.put(position, row.notReplaced(write));
            }
        });
        return lost;
    }

    private static boolean countsAsWritten(RecordEvidence other, Map<RecordPosition, WriteSet> stale) {
        return !stale.containsKey(other.position())
                && !Assessment.alone(other).state().hadNoEffect();
    }

    /** A newer version usually follows the stale record, and then the rest of the topics needn't be read. */
    private static List<OffsetRange> followingFirst(Set<RecordPosition> stale, EvidenceSource source) {
        Map<TopicPartition, Long> first =
                stale.stream().collect(Collectors.toMap(RecordPosition::partition, RecordPosition::offset, Math::min));
        List<OffsetRange> all = stale.isEmpty() ? List.of() : source.ranges(List.of());
        return Stream.concat(
                        all.stream()
                                .map(range -> range.notBefore(first.getOrDefault(range.partition(), range.until()))),
                        all.stream().map(range -> range.before(first.getOrDefault(range.partition(), range.until()))))
                .toList();
    }
}
