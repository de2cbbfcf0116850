package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.RecordEvidence.Context;
import io.effectivelyonce.cli.evidence.RecordEvidence.Later;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds, for each record that overwrites, a later record that writes the same row, document or resource. It reads each
 * partition once.
 */
final class LaterRecordSearch {

    /**
     * A record for which a later record is sought. Its version orders it among the records of its key; without one, its
     * offset does.
     */
    private record Candidate(RecordEvidence record, OptionalLong version) {
        boolean precedes(RecordEvidence other, WriteSet writes) {
            if (record.id().isPresent() && record.id().equals(other.id())) {
                return false;
            }
            if (record.context().unversionedRow.stream().anyMatch(row -> !row.undoes(other, writes))) {
                return false;
            }
            return version.isPresent()
                    ? writes.version().orElse(Long.MIN_VALUE) > version.getAsLong()
                    : other.raw().offset() > record.raw().offset();
        }
    }

    /** The candidates of each partition are listed under everything that they overwrite, and under their record key. */
    private final Map<TopicPartition, Map<Object, List<Candidate>>> candidates = new HashMap<>();

    private final List<RecordEvidence> added = new ArrayList<>();
    private final SinkEvidence sink;

    LaterRecordSearch(SinkEvidence sink) {
        this.sink = sink;
    }

    /** Includes the record in the next search if the record overwrites something, and returns whether it does. */
    boolean add(RecordEvidence record) {
        Optional<WriteSet> writes = sink.source().writeSet(record.corrected());
        boolean overwrites = writes.filter(known -> !known.overwrites().isEmpty())
                .filter(known -> known.version().isEmpty() || record.shows(Finding.ABSENT_OR_DELETED))
                .isPresent();
        if (!overwrites && record.context().unversionedRow.isEmpty()) {
            return false;
        }
        // An unversioned row gets a version from the record, so earlier records can't undo that record.
        record.context().overwrites = overwrites;
        Set<Object> overwritten =
                overwrites ? writes.get().overwrites() : writes.orElseThrow().touches();
        record.context().later = Optional.empty();
        Candidate candidate = new Candidate(record.withoutValue(), writes.get().version());
        added.add(candidate.record());
        Map<Object, List<Candidate>> byName =
                candidates.computeIfAbsent(record.position().partition(), absent -> new HashMap<>());
        Stream.concat(overwritten.stream(), Stream.of(keyOf(record.raw())))
                .forEach(name -> byName.computeIfAbsent(name, absent -> new ArrayList<>(1))
                        .add(candidate));
        return true;
    }

    int size() {
        return added.size();
    }

    /**
     * Searches the topics, and returns the records that were added since the last search, each with its result and
     * without its value.
     *
     * @param writtenAfter the records that don't count as later records, because the CLI is going to write them
     *     afterwards
     */
    List<RecordEvidence> finish(Set<RecordPosition> writtenAfter) {
        candidates.forEach((partition, byName) -> {
            OffsetRange all = sink.source().ranges(partition.topic()).stream()
                    .filter(range -> range.partition().equals(partition))
                    .findAny()
                    .orElse(new OffsetRange(partition, Long.MAX_VALUE, Long.MAX_VALUE));
            long first = Long.MAX_VALUE;
            for (Candidate each : byName.values().stream().flatMap(List::stream).toList()) {
                long offset = each.record().raw().offset();
                first = Math.min(first, each.version().isPresent() ? 0 : offset);
                if (offset + 1 < all.from() && each.record().mayUndoRemovedRecord()) {
                    each.record().context().later = Optional.of(new Later(Optional.empty(), false));
                }
            }
            sink.source().read(List.of(all.notBefore(first)), batch -> compare(batch, byName, writtenAfter));
        });
        List<RecordEvidence> finished = List.copyOf(added);
        added.clear();
        candidates.clear();
        return finished;
    }

    private void compare(
            List<ConsumerRecord<byte[], byte[]>> batch,
            Map<Object, List<Candidate>> byName,
            Set<RecordPosition> writtenAfter) {
        List<ConsumerRecord<byte[], byte[]>> others = batch.stream()
                .filter(record -> !writtenAfter.contains(RecordPosition.of(record)))
                .filter(record -> writeSetOf(record).touches().stream().anyMatch(byName::containsKey))
                .toList();
        for (RecordEvidence other : sink.gather(others)) {
            if (!other.certainlyHadNoEffect()) {
                note(other, writeSetOf(other.corrected()), byName);
            }
        }
    }

    /**
     * A record that is filtered or invalid today may have been written earlier or with a correction, so its key stands
     * for its rows.
     */
    private WriteSet writeSetOf(ConsumerRecord<byte[], byte[]> record) {
        return sink.source().writeSet(record).orElseGet(() -> WriteSet.of(Set.of(keyOf(record)), false));
    }

    private static Object keyOf(ConsumerRecord<byte[], byte[]> record) {
        return ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0]));
    }

    /** The search for a candidate stops once a consumed record is found that writes the same key. */
    private void note(RecordEvidence other, WriteSet writes, Map<Object, List<Candidate>> byName) {
        boolean unread = other.state() == RecordState.NOT_READ_YET;
        Optional<Later> later = Optional.of(new Later(Optional.of(other.position()), unread));
        for (Object name : writes.touches()) {
            byName.getOrDefault(name, new ArrayList<>()).removeIf(candidate -> {
                Context context = candidate.record().context();
                boolean found = candidate.precedes(other, writes) && (!unread || context.later.isEmpty());
                if (found) {
                    context.later = later;
                }
                return found && !unread;
            });
        }
    }
}
