package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out whether held records would be written out of order. This replaces the {@link LaterRecordSearch} for them,
 * because no task applies a new event of a held key, and because their rows order them across partitions.
 *
 * <p>A held record can still be late: a repair with --out-of-order or {@code order.by} may have let a later record
 * pass, or the key was not yet held when that record was applied. An event has the place of its first record. So a
 * duplicate of an earlier event makes nothing late, nor does a corrected event under the id of the key's head.
 */
public final class HeldWrites {
    private record KeyInPartition(HeldKey key, int partition) {}

    /** A record whose event has had its effect. */
    private record Applied(String id, HeldKey key, RecordPosition position) {}

    private final SinkEvidence sink;
    private final Holds unwritten;
    private final Map<KeyInPartition, RecordPosition> lastApplied = new HashMap<>();

    /** For each partition, an applied record of any key that follows a held one. A plan only mentions it. */
    private final Map<TopicPartition, RecordPosition> appliedSince = new HashMap<>();

    /** @param written the rows that the repair is going to write, in their order */
    HeldWrites(SinkEvidence sink, Collection<HeldRecord> written) {
        this.sink = sink;
        this.unwritten = sink.holds().without(written);
        if (!written.isEmpty()) {
            search(written);
        }
    }

    /** Adds to a held record's evidence the earlier record that it would overtake, and the later one it would undo. */
    public void prepare(RecordEvidence record) {
        HeldRecord row = record.hold().orElseThrow();
        RecordContext context = record.context();
        context.scope = Scope.KEY;
        context.waitsFor = unwritten.of(row.key()).stream().findFirst().filter(first -> precedes(first, row));
        context.later = ifLater(lastApplied.get(new KeyInPartition(row.key(), row.partition())), row);
        context.laterOfAnyKey = ifLater(appliedSince.get(row.topicPartition()), row);
    }

    private static Optional<LaterRecord> ifLater(RecordPosition appliedOrNull, HeldRecord row) {
        return Optional.ofNullable(appliedOrNull)
                .filter(position -> position.offset() > row.offset())
                .map(position -> new LaterRecord(Optional.of(position), Order.LATER, /* unread= */ false));
    }

    private boolean precedes(HeldRecord other, HeldRecord row) {
        boolean hasIdOfHead =
                Holds.eventOf(row).equals(Holds.eventOf(sink.holds().first(row.key())));
        return !hasIdOfHead && other.position() < row.position();
    }

    private void search(Collection<HeldRecord> written) {
        Map<TopicPartition, Long> firstHeld =
                written.stream().collect(Collectors.toMap(HeldRecord::topicPartition, HeldRecord::offset, Math::min));
        List<OffsetRange> all = sink.source().ranges(List.of());
        List<OffsetRange> following = all.stream()
                .map(range -> range.notBefore(firstHeld.getOrDefault(range.partition(), range.until())))
                .toList();

        sink.source().readWhile(following, batch -> {
            Optional<RecordEvidence> applied =
                    sink.gather(batch).stream().filter(HeldWrites::isApplied).findFirst();
            applied.ifPresent(each -> appliedSince.put(each.position().partition(), each.position()));
            return applied.isEmpty();
        });
        findLaterEvents(written, all, following);
    }

    private void findLaterEvents(Collection<HeldRecord> written, List<OffsetRange> all, List<OffsetRange> following) {
        Set<HeldKey> keys = written.stream().map(HeldRecord::key).collect(Collectors.toSet());
        Map<KeyInPartition, Long> firstOfKey = written.stream()
                .collect(Collectors.toMap(
                        row -> new KeyInPartition(row.key(), row.partition()), HeldRecord::offset, Math::min));
        Map<String, Applied> byId = new HashMap<>();
        forEachApplied(following, keys, each -> {
            long first = firstOfKey.getOrDefault(inPartition(each), Long.MAX_VALUE);
            if (each.position().offset() > first) {
                byId.putIfAbsent(each.id(), each);
            }
        });
        if (byId.isEmpty()) {
            return;
        }
        // Only now is it worth reading the whole topics, for the earlier records of those events.
        Set<String> topics = keys.stream().map(HeldKey::topic).collect(Collectors.toSet());
        forEachApplied(
                all.stream()
                        .filter(range -> topics.contains(range.partition().topic()))
                        .toList(),
                keys,
                each -> byId.computeIfPresent(each.id(), (id, known) -> firstOf(known, each)));
        byId.values()
                .forEach(each -> lastApplied.merge(
                        inPartition(each),
                        each.position(),
                        (one, other) -> one.offset() > other.offset() ? one : other));
    }

    /** Returns null if the event is in several partitions, where offsets don't show that it is the later one. */
    private static Applied firstOf(Applied one, Applied other) {
        if (!one.position().partition().equals(other.position().partition())) {
            return null;
        }
        return one.position().offset() < other.position().offset() ? one : other;
    }

    private static KeyInPartition inPartition(Applied applied) {
        return new KeyInPartition(applied.key(), applied.position().partition().partition());
    }

    private void forEachApplied(List<OffsetRange> ranges, Set<HeldKey> keys, Consumer<Applied> action) {
        EvidenceSource source = sink.source();
        source.read(ranges, batch -> {
            List<RecordEvidence> ofKeys = sink.gather(batch.stream()
                    .filter(raw -> source.heldKey(raw).filter(keys::contains).isPresent())
                    .toList());
            for (RecordEvidence each : ofKeys) {
                if (isApplied(each)) {
                    HeldKey key = source.heldKey(each.raw()).orElseThrow();
                    action.accept(new Applied(each.id().orElseThrow(), key, each.position()));
                }
            }
        });
    }

    private static boolean isApplied(RecordEvidence record) {
        return record.isClaimed() && record.state() != RecordState.DISMISSED;
    }
}
