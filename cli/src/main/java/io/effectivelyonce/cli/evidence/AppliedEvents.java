package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds later records on behalf of a {@link TopicScan} for the records of blocked keys. An applied event is ordered by
 * its first record. Therefore neither a duplicate of an earlier event nor a corrected event with the blocking record's
 * ID counts as later.
 *
 * <p>The main scan can't decide that. It reads forwards from a candidate, evaluates each record in isolation, and stops
 * at the first later one. Whether a record is the first of its event depends on the records before the candidate, and
 * on other partitions. This class reads those records only if it has found an applied record, which a blocked key
 * rarely has.
 */
final class AppliedEvents {
    private record KeyInPartition(Object key, TopicPartition partition) {
        static KeyInPartition of(Candidate candidate) {
            return new KeyInPartition(candidate.query.names().iterator().next(), candidate.partition);
        }
    }

    private record Applied(String id, KeyInPartition key, long offset) {}

    private AppliedEvents() {}

    static void offerTo(List<Candidate> candidates, SinkEvidence sink, List<OffsetRange> ranges) {
        Map<KeyInPartition, NavigableSet<Long>> offsets = new HashMap<>();
        for (Applied each : firstRecords(candidates, sink, ranges)) {
            offsets.computeIfAbsent(each.key(), absent -> new TreeSet<>()).add(each.offset());
        }
        for (Candidate each : candidates) {
            offsets
                    .getOrDefault(KeyInPartition.of(each), Collections.emptyNavigableSet())
                    .tailSet(each.offset(), /* inclusive= */ false)
                    .stream()
                    .limit(Candidate.MAX_NAMED)
                    .map(offset -> Optional.of(new RecordPosition(each.partition, offset)))
                    .forEach(position -> each.recordAsLater(new LaterRecord(position, Order.LATER, false)));
        }
    }

    /** Returns the first record of each applied event that has any record after a candidate of its key. */
    private static Collection<Applied> firstRecords(
            List<Candidate> candidates, SinkEvidence sink, List<OffsetRange> ranges) {
        Map<KeyInPartition, Long> ofKey =
                candidates.stream().collect(Collectors.toMap(KeyInPartition::of, Candidate::offset, Math::min));
        Map<TopicPartition, Long> ofPartition =
                candidates.stream().collect(Collectors.toMap(each -> each.partition, Candidate::offset, Math::min));
        Set<Object> keys = ofKey.keySet().stream().map(KeyInPartition::key).collect(Collectors.toSet());
        Map<String, Applied> byId = new HashMap<>();
        Stream<OffsetRange> following = ranges.stream()
                .map(range -> range.notBefore(ofPartition.getOrDefault(range.partition(), range.until())));
        read(sink, following, keys, each -> {
            if (each.offset() > ofKey.getOrDefault(each.key(), Long.MAX_VALUE)) {
                byId.putIfAbsent(each.id(), each);
            }
        });
        if (!byId.isEmpty()) {
            // Only now is it worth reading the whole topics, for the earlier records of those events.
            Set<String> topics =
                    ofPartition.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
            Stream<OffsetRange> whole = ranges.stream()
                    .filter(range -> topics.contains(range.partition().topic()));
            read(sink, whole, keys, each -> byId.computeIfPresent(each.id(), (id, known) -> firstOf(known, each)));
        }
        return byId.values();
    }

    /** Returns null if the event is in several partitions, where offsets don't show that it is the later one. */
    private static Applied firstOf(Applied one, Applied other) {
        if (!one.key().partition().equals(other.key().partition())) {
            return null;
        }
        return one.offset() < other.offset() ? one : other;
    }

    private static void read(
            SinkEvidence sink, Stream<OffsetRange> ranges, Set<Object> keys, Consumer<Applied> action) {
        EvidenceSource source = sink.source();
        source.read(ranges.toList(), batch -> {
            List<RecordEvidence> ofKeys = sink.gather(batch.stream()
                    .filter(raw -> source.heldKey(raw).filter(keys::contains).isPresent())
                    .toList());
            for (RecordEvidence each : ofKeys) {
                if (each.isClaimed() && Assessment.alone(each).state() != RecordState.DISMISSED) {
                    KeyInPartition key = new KeyInPartition(
                            source.heldKey(each.raw()).orElseThrow(),
                            each.position().partition());
                    action.accept(
                            new Applied(each.id().orElseThrow(), key, each.raw().offset()));
                }
            }
        });
    }
}
