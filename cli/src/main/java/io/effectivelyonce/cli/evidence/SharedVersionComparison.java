package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.event.EventContent;
import io.effectivelyonce.sink.event.VersionedWrite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the records that have the same version for the same row. The JDBC sink stores the IDs of all of them and
 * writes only the first, so only the records themselves show that a change was dropped.
 */
public final class SharedVersionComparison {
    /** This many offsets before the records in question are read too. */
    private static final int EARLIER_OFFSETS = 100_000;

    private static final int REMEMBERED = 2 * EARLIER_OFFSETS;

    private record Compared(
            RecordPosition position, WrittenContents contents, Optional<String> id, EventContent event) {
        /**
         * A producer's retry may have a different timestamp, so only its event ID distinguishes it from another change.
         */
        boolean matches(Compared other) {
            return contents.matches(other.contents)
                    || (id.isPresent() && id.equals(other.id) && event.matches(other.event));
        }
    }

    private final Sink sink;
    private final SinkEvidence evidence;

    /** The key is a hash of the row and the version. */
    private final Map<Long, Compared> firstByRowAndVersion = new LinkedHashMap<>();

    /** The highest stale version of each row. The key is a hash of the row. */
    private final Map<Long, Long> highestByRow = new LinkedHashMap<>();

    public SharedVersionComparison(Sink sink, SinkEvidence evidence) {
        this.sink = sink;
        this.evidence = evidence;
    }

    /**
     * Reads the records that precede a period.
     *
     * @param beforeLookUp gets the number of records whose claims are about to be read
     */
    public void readBefore(List<OffsetRange> period, IntConsumer beforeLookUp) {
        if (sink.inspector().hasVersionedRows()) {
            evidence.source().read(before(OffsetRange.starts(period)), batch -> {
                beforeLookUp.accept(batch.size());
                evidence.gather(batch).forEach(record -> compare(Assessment.alone(record)));
            });
        }
    }

    /** Compares a few chosen records with each other, and with the records that precede them. */
    public List<Assessment> compareWithEarlier(List<Assessment> chosen) {
        Set<Long> rowsAndVersions = new HashSet<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (Assessment record : chosen) {
            writeOf(record).ifPresent(write -> {
                rowsAndVersions.add(write.rowAndVersionHash());
                ends.merge(record.position().partition(), record.position().offset(), Math::min);
            });
        }
        if (rowsAndVersions.isEmpty()) {
            return chosen;
        }
        Predicate<ConsumerRecord<byte[], byte[]>> related = raw -> sink.records()
                .versionedWrite(raw)
                .filter(write -> rowsAndVersions.contains(write.rowAndVersionHash()))
                .isPresent();
        evidence.source()
                .read(
                        before(ends),
                        batch -> evidence.gather(batch.stream().filter(related).toList())
                                .forEach(record -> compare(Assessment.alone(record))));
        Map<RecordPosition, Assessment> compared = new HashMap<>();
        chosen.stream()
                .sorted(Comparator.comparingLong(record -> record.position().offset()))
                .forEach(record -> compared.put(record.position(), compare(record)));
        return chosen.stream().map(record -> compared.get(record.position())).toList();
    }

    /** Returns the ranges that precede these offsets. The partitions share {@link #EARLIER_OFFSETS} equally. */
    private List<OffsetRange> before(Map<TopicPartition, Long> ends) {
        List<OffsetRange> ranges = new ArrayList<>();
        for (OffsetRange whole : sink.ranges()) {
            Long end = ends.get(whole.partition());
            if (end != null) {
                ranges.add(whole.before(end).notBefore(end - EARLIER_OFFSETS / ends.size()));
            }
        }
        return ranges;
    }

    /** Returns the record as conflicting if an earlier record has its row and its version, but other contents. */
    public Assessment compare(Assessment record) {
        Optional<VersionedWrite> found = writeOf(record);
        if (found.isEmpty()) {
            return record;
        }
        VersionedWrite write = found.get();
        Compared compared = new Compared(
                record.position(),
                WrittenContents.of(record.raw(), write),
                record.evidence()
                        .consumerName()
                        .flatMap(name -> record.evidence().id()),
                record.evidence().inspected().content());
        Compared first = firstByRowAndVersion.putIfAbsent(write.rowAndVersionHash(), compared);
        highestByRow.merge(write.rowHash(), write.supersedesUpTo(), Math::max);
        evictOldest(firstByRowAndVersion);
        evictOldest(highestByRow);
        if (first != null && !first.matches(compared)) {
            return record.with(new Judgement(
                    RecordState.CONFLICTING,
                    "it was dropped, because " + first.position() + " has its key and its version with other contents;"
                            + " the version must be a number that increases with each change"));
        }
        return record;
    }

    /** Returns whether a compared record has given the same row a higher version, or has deleted this version. */
    public boolean knowsHigherVersion(VersionedWrite write) {
        return highestByRow.getOrDefault(write.rowHash(), Long.MIN_VALUE) > write.supersedesUpTo();
    }

    /** Only a record that a task has written in its turn counts. A rejected record leaves its version to its repair. */
    private Optional<VersionedWrite> writeOf(Assessment record) {
        if (!sink.inspector().hasVersionedRows()
                || record.rejection().isPresent()
                || !record.evidence().decisions().isEmpty()) {
            return Optional.empty();
        }
        boolean isWritten = record.evidence().consumerName().isPresent()
                ? record.state() == RecordState.APPLIED
                : record.evidence().isCommittedPast();
        return isWritten ? sink.records().versionedWrite(record.raw()) : Optional.empty();
    }

    private static void evictOldest(Map<Long, ?> remembered) {
        if (remembered.size() > REMEMBERED) {
            remembered.remove(remembered.keySet().iterator().next());
        }
    }
}
