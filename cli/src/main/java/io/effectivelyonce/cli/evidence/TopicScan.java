package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads a sink's topics for a {@link LaterRecordSearch}, and assigns each candidate its later records. For a candidate
 * without a version, the scan starts at the candidate's offset. For a candidate with a version, it starts at offset 0,
 * because any record may have a higher version.
 */
final class TopicScan {
    /** Stands for the rows of a record that is filtered or invalid today. */
    record RawKey(String topic, ByteBuffer bytes) {
        static RawKey of(ConsumerRecord<byte[], byte[]> record) {
            return new RawKey(record.topic(), ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0])));
        }
    }

    private final SinkEvidence sink;
    private final EvidenceSource source;
    private final LaterRecordRule rule;

    /** A record with a correction may write other rows than its value in the topic does. */
    private final Set<RecordPosition> corrected;

    /** Whether any record of the topics has a claim; empty until a scan has needed to know. */
    private Optional<Boolean> hasClaims = Optional.empty();

    TopicScan(SinkEvidence sink, LaterRecordRule rule) {
        this.sink = sink;
        this.source = sink.source();
        this.rule = rule;
        this.corrected = sink.decisions().all().stream()
                .filter(decision -> decision.value().isPresent())
                .flatMap(decision -> decision.position().stream())
                .collect(Collectors.toSet());
    }

    /** A rebuild under a new consumer name has no claims, and would otherwise be searched for each of its records. */
    boolean hasFoundNoClaim() {
        return hasClaims.equals(Optional.of(false));
    }

    /** @param comparesKeys whether any candidate has the names of its key; converting every record's key takes time */
    void run(List<Candidate> candidates, boolean comparesKeys, Predicate<TopicPartition> isSearched) {
        Set<TopicPartition> own =
                candidates.stream().map(each -> each.partition).collect(Collectors.toSet());
        // Most later records are in their candidate's partition, and then the others needn't be read.
        List<OffsetRange> ranges = source
                .ranges(own.stream().map(TopicPartition::topic).toList())
                .stream()
                .filter(range -> isSearched.test(range.partition()))
                .sorted(Comparator.comparing(range -> !own.contains(range.partition())))
                .toList();
        noteExpiredRecords(candidates, ranges);
        if (hasClaims.isEmpty() && !among(Among.CLAIMED, candidates).isEmpty()) {
            hasClaims = Optional.of(ranges.stream().anyMatch(this::hasClaim));
        }
        List<Candidate> sought = new ArrayList<>(among(Among.ALL, candidates));
        sought.addAll(hasFoundNoClaim() ? List.of() : among(Among.CLAIMED, candidates));
        long total = ranges.stream().mapToLong(OffsetRange::size).sum();
        long done = 0;
        for (OffsetRange range : ranges) {
            long start = done - range.from();
            scan(
                    range,
                    sought,
                    comparesKeys,
                    offset -> source.progress("Searching for later records", start + offset, total));
            done += range.size();
        }
        List<Candidate> blocked = among(Among.APPLIED_EVENTS, candidates);
        if (!blocked.isEmpty()) {
            AppliedEvents.offerTo(blocked, sink, ranges);
        }
    }

    private static List<Candidate> among(Among among, List<Candidate> candidates) {
        return candidates.stream().filter(each -> each.query.among() == among).toList();
    }

    private void noteExpiredRecords(List<Candidate> candidates, List<OffsetRange> ranges) {
        Map<TopicPartition, Long> starts = OffsetRange.starts(ranges);
        List<TopicPartition> withExpired = ranges.stream()
                .filter(range -> range.from() > 0 && sink.offsets().committed().containsKey(range.partition()))
                .map(OffsetRange::partition)
                .toList();
        for (Candidate each : candidates) {
            boolean followingRecordsExpired = each.offset() + 1 < starts.getOrDefault(each.partition, Long.MAX_VALUE);
            boolean othersExpired = each.seeksAnyKey()
                    && !each.query.ownPartitionOnly()
                    && withExpired.stream().anyMatch(other -> !other.equals(each.partition));
            if (each.query.countsExpired() && (followingRecordsExpired || othersExpired)) {
                each.recordAsLater(LaterRecord.EXPIRED);
            }
        }
    }

    private boolean hasClaim(OffsetRange range) {
        AtomicBoolean found = new AtomicBoolean();
        source.readWhile(List.of(range), batch -> {
            found.set(sink.gather(batch).stream().anyMatch(RecordEvidence::isClaimed));
            return !found.get();
        });
        return found.get();
    }

    /** @param reached gets the offset that the scan has reached */
    private void scan(OffsetRange range, List<Candidate> candidates, boolean comparesKeys, LongConsumer reached) {
        TopicPartition partition = range.partition();
        List<Candidate> unfinished = candidates.stream()
                .filter(each -> !each.isFinishedIn(partition))
                .toList();
        if (unfinished.isEmpty()) {
            return;
        }
        WaitingCandidates amongAll = new WaitingCandidates(rule, partition, among(Among.ALL, unfinished));
        WaitingCandidates amongClaimed = new WaitingCandidates(rule, partition, among(Among.CLAIMED, unfinished));
        long first = unfinished.stream()
                .mapToLong(each -> each.firstOffsetIn(partition))
                .min()
                .orElseThrow();
        source.readWhile(List.of(range.notBefore(first)), batch -> {
            List<ConsumerRecord<byte[], byte[]>> related = batch.stream()
                    .filter(record -> isSought(record, comparesKeys, List.of(amongAll, amongClaimed)))
                    .toList();
            for (RecordEvidence evidence : sink.gather(related)) {
                Assessment other = Assessment.alone(evidence);
                WriteSet writes = writeSetOf(evidence.recordToWrite());
                Set<Object> names = namesOf(evidence.recordToWrite(), writes, comparesKeys);
                amongAll.offer(other, writes, names);
                if (evidence.isClaimed()) {
                    amongClaimed.offer(other, writes, names);
                }
            }
            reached.accept(batch.get(batch.size() - 1).offset());
            return !amongAll.isEmpty() || !amongClaimed.isEmpty();
        });
    }

    /** Only a record that may be a candidate's later one is looked up in the target, which is the costly step. */
    private boolean isSought(
            ConsumerRecord<byte[], byte[]> record, boolean comparesKeys, List<WaitingCandidates> waiting) {
        if (corrected.contains(RecordPosition.of(record))
                || waiting.stream().anyMatch(each -> each.waitForAnyKeyAt(record.offset()))) {
            return true;
        }
        return namesOf(record, writeSetOf(record), comparesKeys).stream()
                .filter(name -> !name.equals(Candidate.ANY_KEY))
                .anyMatch(name -> waiting.stream().anyMatch(each -> each.waitFor(name)));
    }

    private Set<Object> namesOf(ConsumerRecord<byte[], byte[]> record, WriteSet writes, boolean comparesKeys) {
        Set<Object> names = new HashSet<>(writes.touches());
        names.add(Candidate.ANY_KEY);
        if (comparesKeys) {
            names.addAll(source.keyNames(record));
        }
        return names;
    }

    /**
     * A record that is filtered or invalid today may have been written earlier or with a correction, so its key stands
     * for its rows.
     */
    private WriteSet writeSetOf(ConsumerRecord<byte[], byte[]> record) {
        return source.writeSet(record).orElseGet(() -> WriteSet.of(Set.of(RawKey.of(record)), Scope.NONE));
    }
}
