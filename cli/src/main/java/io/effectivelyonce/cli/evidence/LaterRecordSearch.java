package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Finds, for records that overwrite, a later record of the same row, document or resource. Reads each partition once. */
final class LaterRecordSearch {

    private record Candidate(RecordPosition position, Optional<String> id, OptionalLong version) {
        boolean precedes(Assessment other, WriteSet writes) {
            if (id.isPresent() && id.equals(other.id())) {
                return false;
            }
            return version.isPresent()
                    ? writes.version().orElse(Long.MIN_VALUE) > version.getAsLong()
                    : other.position().offset() > position.offset();
        }
    }

    private final Map<TopicPartition, Map<Object, List<Candidate>>> candidates = new HashMap<>();
    private final Map<RecordPosition, RecordEvidence.Later> found = new HashMap<>();
    private final Set<RecordPosition> added = new HashSet<>();
    private final EvidenceSource records;

    LaterRecordSearch(EvidenceSource records) {
        this.records = records;
    }

    /** Returns whether the record overwrites, and so is looked for. */
    boolean add(Assessment assessment) {
        Optional<WriteSet> writes = records.writeSet(assessment.corrected())
                .filter(known -> !known.overwrites().isEmpty())
                .filter(known -> known.version().isEmpty() || assessment.facts().shows(Finding.ABSENT_OR_DELETED));
        writes.ifPresent(known -> {
            added.add(assessment.position());
            Candidate candidate = new Candidate(assessment.position(), assessment.id(), known.version());
            Map<Object, List<Candidate>> byName =
                    candidates.computeIfAbsent(candidate.position().partition(), absent -> new HashMap<>());
            Stream.concat(
                            known.overwrites().stream(),
                            Stream.of(keyOf(assessment.event().raw())))
                    .forEach(name -> byName.computeIfAbsent(name, absent -> new ArrayList<>(1))
                            .add(candidate));
        });
        return writes.isPresent();
    }

    /**
     * Searches the topics for a later record of each record that was added.
     *
     * @param writtenAfter records that don't count, because the command writes them afterwards
     */
    void find(
            Function<List<ConsumerRecord<byte[], byte[]>>, List<Assessment>> assess, Set<RecordPosition> writtenAfter) {
        candidates.forEach((partition, byName) -> {
            OffsetRange all = records.ranges(partition.topic()).stream()
                    .filter(range -> range.partition().equals(partition))
                    .findAny()
                    .orElse(new OffsetRange(partition, Long.MAX_VALUE, Long.MAX_VALUE));
            long first = Long.MAX_VALUE;
            for (Candidate candidate :
                    byName.values().stream().flatMap(List::stream).toList()) {
                first = Math.min(
                        first,
                        candidate.version().isPresent()
                                ? 0
                                : candidate.position().offset());
                if (candidate.position().offset() + 1 < all.from()) {
                    found.put(candidate.position(), new RecordEvidence.Later(Optional.empty(), false));
                }
            }
            records.read(List.of(all.notBefore(first)), batch -> compare(batch, byName, assess, writtenAfter));
        });
    }

    /** Adds the result of the search to an assessment. A record that was not searched for is returned unchanged. */
    Assessment withResult(Assessment record) {
        RecordEvidence facts = record.facts()
                .with(
                        Optional.ofNullable(found.get(record.position())),
                        record.facts().context());
        return added.contains(record.position())
                ? new Assessment(record.event(), record.correction(), facts, true)
                : record;
    }

    private void compare(
            List<ConsumerRecord<byte[], byte[]>> batch,
            Map<Object, List<Candidate>> byName,
            Function<List<ConsumerRecord<byte[], byte[]>>, List<Assessment>> assess,
            Set<RecordPosition> writtenAfter) {
        List<ConsumerRecord<byte[], byte[]>> others = batch.stream()
                .filter(record -> !writtenAfter.contains(RecordPosition.of(record)))
                .filter(record -> writeSetOf(record).touches().stream().anyMatch(byName::containsKey))
                .toList();
        for (Assessment other : assess.apply(others)) {
            if (!other.facts().certainlyHadNoEffect()) {
                note(other, writeSetOf(other.corrected()), byName);
            }
        }
    }

    /** A record that is filtered or invalid today may have been written before, or with a correction. Then its key has to do. */
    private WriteSet writeSetOf(ConsumerRecord<byte[], byte[]> record) {
        return records.writeSet(record).orElseGet(() -> WriteSet.of(Set.of(keyOf(record)), false));
    }

    private static Object keyOf(ConsumerRecord<byte[], byte[]> record) {
        return ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0]));
    }

    /** The search for a candidate stops once a consumed record is found that writes the same key. */
    private void note(Assessment other, WriteSet writes, Map<Object, List<Candidate>> byName) {
        RecordEvidence.Later later =
                new RecordEvidence.Later(Optional.of(other.position()), other.state() == RecordState.NOT_READ_YET);
        for (Object name : writes.touches()) {
            for (Iterator<Candidate> each = byName.getOrDefault(name, List.of()).iterator(); each.hasNext(); ) {
                Candidate candidate = each.next();
                if (candidate.precedes(other, writes)) {
                    if (later.unread()) {
                        found.putIfAbsent(candidate.position(), later);
                    } else {
                        found.put(candidate.position(), later);
                        each.remove();
                    }
                }
            }
        }
    }
}
