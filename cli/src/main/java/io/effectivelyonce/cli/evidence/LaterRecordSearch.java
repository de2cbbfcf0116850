package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds, for each record that overwrites, a record that writes the same row, document or resource, and may be later.
 * The records for which it searches are the <i>candidates</i>. It keeps only those in memory, and reads each partition
 * of the sink's topics once at most.
 *
 * <p>Call {@link #add} for each record, and then {@link #finish}, which sets {@code context().later} in the candidates'
 * evidence. This can be repeated. A <i>name</i> is an object that stands for one row, document, resource or record key.
 * A candidate without a version is searched from its offset on. One with a version is searched from offset 0, because
 * any record may have a higher version. A claim is the row in which the sink has stored an event's id.
 *
 * <p>For example, a repair is about to write offset 5, which sets row 7. If offset 9 has set row 7 too, it is the later
 * record, whose effect the repair would undo. This class finds such pairs, and {@link LaterRecordRule} judges them.
 *
 * <p>A record's {@link WriteSet} {@code touches} all the names that it writes. Its {@code overwrites} are the names
 * where it would undo another record's effect. So a pair is a candidate that overwrites a name, and a record that
 * touches it.
 *
 * <p>If {@code recordAsLater} gives a {@link Candidate} several records, it keeps one that the sink has read, and of
 * those preferably one whose order is known. It {@code isFinishedIn} a partition once no record there could replace the
 * one that it has.
 */
final class LaterRecordSearch {
    /**
     * A candidate takes up to 2 kB, so this many take a quarter of the heap. A low limit would make large plans slow,
     * because each search reads all topics.
     */
    private static final long MOST_CANDIDATES =
            Math.max(10_000, Runtime.getRuntime().maxMemory() / 8_000);

    /** The key of a record as its topic has it. */
    private record RawKey(String topic, ByteBuffer bytes) {
        static RawKey of(ConsumerRecord<byte[], byte[]> record) {
            return new RawKey(record.topic(), ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0])));
        }
    }

    private final SinkEvidence sink;
    private final LaterRecordRule rule;
    private final List<Candidate> candidates = new ArrayList<>();

    /** A record with a correction may write other rows than its value in the topic does. */
    private final Set<RecordPosition> corrected;

    /** Whether any record of the topics has a claim; empty until a search has needed to know. */
    private Optional<Boolean> hasClaims = Optional.empty();

    /** @param isWritten accepts the records that the repair is going to write, in offset order within each partition */
    LaterRecordSearch(SinkEvidence sink, Predicate<RecordEvidence> isWritten) {
        this.sink = sink;
        this.rule = new LaterRecordRule(sink, isWritten, this::writeSetOf);
        this.corrected = sink.decisions().all().stream()
                .filter(decision -> decision.value().isPresent())
                .flatMap(decision -> decision.position().stream())
                .collect(Collectors.toSet());
    }

    /** Returns a search for a command that only judges records, and writes none. */
    static LaterRecordSearch withoutWriting(SinkEvidence sink) {
        return new LaterRecordSearch(sink, record -> false);
    }

    /**
     * Includes the record in the next search if the record overwrites something, and returns whether it was included.
     *
     * @param among whether any record can be the later one, or only one with a claim
     */
    boolean add(RecordEvidence record, Among among) {
        boolean isKnownToHaveNoClaims = hasClaims.equals(Optional.of(false));
        if (among == Among.CLAIMED && isKnownToHaveNoClaims) {
            return false;
        }
        Optional<WriteSet> writes = sink.source().writeSet(record.recordToWrite());
        boolean overwrites = writes.isPresent() && wouldOverwrite(record, writes.get());
        // Before a repair, the caller has looked up whether the target lacks a version for the record's row, and so
        // can't refuse an old record. Everything that such a record touches is then at risk.
        boolean rowLacksVersion = record.context().unversionedRow.isPresent();
        if (!overwrites && !rowLacksVersion) {
            return false;
        }
        // WriteRisk warns of writing such a record before the sink has committed past it. That doesn't apply if the
        // row merely lacks a version: the record gives it one, so that earlier records can't undo it.
        record.context().overwrites = overwrites;
        Set<Object> overwritten =
                overwrites ? writes.get().overwrites() : writes.orElseThrow().touches();
        record.context().later = Optional.empty();
        candidates.add(new Candidate(
                record.withoutValue(),
                record.position().partition(),
                Stream.concat(overwritten.stream(), Stream.of(RawKey.of(record.raw())))
                        .toList(),
                writes.get().version(),
                among));
        return true;
    }

    /**
     * A version normally keeps a record from overwriting. The record passes the version check all the same if its
     * document is absent, or has the same version with contents that the record would replace.
     */
    private static boolean wouldOverwrite(RecordEvidence record, WriteSet writes) {
        return !writes.overwrites().isEmpty() && (writes.version().isEmpty() || record.mayPassVersionCheck());
    }

    boolean isFull() {
        return candidates.size() >= MOST_CANDIDATES;
    }

    /**
     * Searches the topics, and returns the records that were added since the last search, each with its result and
     * without its value.
     */
    List<RecordEvidence> finish() {
        return finishIn(partition -> true);
    }

    /** Searches like {@link #finish}, but only the partitions that the predicate accepts. */
    List<RecordEvidence> finishIn(Predicate<TopicPartition> isSearched) {
        if (!candidates.isEmpty()) {
            Set<TopicPartition> ofCandidates =
                    candidates.stream().map(Candidate::partition).collect(Collectors.toSet());
            // Most later records are in their candidate's partition, and then the others needn't be read.
            search(sink
                    .source()
                    .ranges(ofCandidates.stream().map(TopicPartition::topic).toList())
                    .stream()
                    .filter(range -> isSearched.test(range.partition()))
                    .sorted(Comparator.comparing(range -> !ofCandidates.contains(range.partition())))
                    .toList());
        }
        List<RecordEvidence> finished =
                candidates.stream().map(Candidate::record).toList();
        candidates.clear();
        return finished;
    }

    /**
     * Our sink remembers the deletes that it has made, so an absent row shows that no later record has written or
     * deleted the row, unless another sink was running. A converter's error doesn't show which sink that was, and is
     * taken for ours.
     */
    private static boolean rememberedDeletesRuleOutUndoing(RecordEvidence record) {
        boolean wasRejectedByAnotherSink =
                record.rejection().filter(Rejection::isByAnotherSink).isPresent();
        return !record.context().overwrites && record.rowIsAbsent() && !wasRejectedByAnotherSink;
    }

    private void search(List<OffsetRange> ranges) {
        Map<TopicPartition, Long> starts = OffsetRange.starts(ranges);
        for (Candidate each : candidates) {
            long firstKept = starts.getOrDefault(each.partition(), Long.MAX_VALUE);
            boolean followingRecordsExpired = each.offset() + 1 < firstKept;
            if (followingRecordsExpired && !rememberedDeletesRuleOutUndoing(each.record())) {
                each.recordAsLater(LaterRecord.EXPIRED);
            }
        }
        // A rebuild under a new consumer name has no claims, and would otherwise be searched for each of its records.
        if (hasClaims.isEmpty() && candidates.stream().anyMatch(each -> each.among() == Among.CLAIMED)) {
            hasClaims = Optional.of(ranges.stream().anyMatch(this::hasClaim));
        }
        long total = ranges.stream().mapToLong(OffsetRange::size).sum();
        long done = 0;
        for (OffsetRange range : ranges) {
            long before = done;
            searchPartition(
                    range,
                    offset -> sink.source()
                            .progress("Searching for later records", before + offset - range.from(), total));
            done += range.size();
        }
    }

    private boolean hasClaim(OffsetRange range) {
        AtomicBoolean found = new AtomicBoolean();
        sink.source()
                .read(
                        List.of(range),
                        batch -> found.set(
                                found.get() || sink.gather(batch).stream().anyMatch(RecordEvidence::isClaimed)));
        return found.get();
    }

    /** @param reached gets the offset that the search has reached */
    private void searchPartition(OffsetRange range, LongConsumer reached) {
        TopicPartition partition = range.partition();
        List<Candidate> unfinished = candidates.stream()
                .filter(each -> !each.isFinishedIn(partition) && mayHaveLaterRecord(each))
                .sorted(Comparator.comparingLong(each -> each.firstOffsetIn(partition)))
                .toList();
        if (unfinished.isEmpty()) {
            return;
        }
        Map<Object, Queue<Candidate>> amongAll = byName(unfinished, Among.ALL);
        Map<Object, Queue<Candidate>> amongClaimed = byName(unfinished, Among.CLAIMED);
        Predicate<Object> isSought = name -> amongAll.containsKey(name) || amongClaimed.containsKey(name);
        sink.source().read(List.of(range.notBefore(unfinished.get(0).firstOffsetIn(partition))), batch -> {
            List<ConsumerRecord<byte[], byte[]>> related = batch.stream()
                    .filter(record -> corrected.contains(RecordPosition.of(record))
                            || writeSetOf(record).touches().stream().anyMatch(isSought))
                    .toList();
            for (RecordEvidence other : sink.gather(related)) {
                offerAsLater(other, amongAll);
                if (other.isClaimed()) {
                    offerAsLater(other, amongClaimed);
                }
            }
            reached.accept(batch.get(batch.size() - 1).offset());
        });
    }

    /** Must be called after {@link #search} has set {@link #hasClaims}. */
    private boolean mayHaveLaterRecord(Candidate candidate) {
        return candidate.among() == Among.ALL || hasClaims.orElseThrow();
    }

    private static Map<Object, Queue<Candidate>> byName(List<Candidate> unfinished, Among among) {
        Map<Object, Queue<Candidate>> byName = new HashMap<>();
        for (Candidate candidate : unfinished) {
            if (candidate.among() == among) {
                candidate
                        .names()
                        .forEach(name -> byName.computeIfAbsent(name, absent -> new ArrayDeque<>(1))
                                .add(candidate));
            }
        }
        return byName;
    }

    /**
     * Records the other record as the later one of each candidate for which it counts, and removes the finished
     * candidates from the queues.
     *
     * @param byName has the candidates of each name in the order in which their searches begin in this partition
     */
    private void offerAsLater(RecordEvidence other, Map<Object, Queue<Candidate>> byName) {
        if (byName.isEmpty() || rule.staysWithoutEffect(other)) {
            return;
        }
        RecordPosition position = other.position();
        boolean unread = other.state() == RecordState.NOT_READ_YET;
        WriteSet writes = writeSetOf(other.recordToWrite());
        for (Object name : writes.touches()) {
            Iterator<Candidate> waiting =
                    byName.containsKey(name) ? byName.get(name).iterator() : Collections.emptyIterator();
            while (waiting.hasNext()) {
                Candidate candidate = waiting.next();
                if (candidate.firstOffsetIn(position.partition()) > position.offset()) {
                    break;
                }
                Optional<Order> order = rule.orderIfUndone(candidate, other, writes);
                if (order.isPresent()) {
                    candidate.recordAsLater(new LaterRecord(Optional.of(position), order.get(), unread));
                }
                if (candidate.isFinishedIn(position.partition())) {
                    waiting.remove();
                }
            }
            byName.computeIfPresent(name, (same, left) -> left.isEmpty() ? null : left);
        }
    }

    /**
     * A record that is filtered or invalid today may have been written earlier or with a correction, so its key stands
     * for its rows.
     */
    private WriteSet writeSetOf(ConsumerRecord<byte[], byte[]> record) {
        return sink.source()
                .writeSet(record)
                .orElseGet(() -> WriteSet.of(Set.of(RawKey.of(record)), /* overwrites= */ false));
    }
}
