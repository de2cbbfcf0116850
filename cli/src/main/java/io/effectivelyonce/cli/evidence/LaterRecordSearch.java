package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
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
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds, for some records, others that are or may be later. The records for which it searches are the
 * <i>candidates</i>. It keeps only those in memory, and reads each partition of the sink's topics once at most.
 *
 * <p>Add each record, and then call {@link #finish}, which sets the later records in the context of the candidates'
 * evidence. This can be repeated. A <i>name</i> is an object that stands for one row, document, address or record key,
 * and a later record counts if it shares a name with the candidate. The {@link Scope} of the candidate's write chooses
 * its names. A candidate without a version is searched from its offset on. One with a version is searched from offset
 * 0, because any record may have a higher version.
 *
 * <p>For example, a repair is about to write offset 5, which sets row 7. If offset 9 has set row 7 too, it is the later
 * record, whose effect the repair would undo. This class finds such pairs, {@link LaterRecordRule} judges them, and
 * {@link Lateness} words the result.
 */
final class LaterRecordSearch {
    /** A low limit would make large plans slow, because each search reads all topics. */
    private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** An added record takes up to this much memory, besides its key. */
    private static final int BYTES_EACH = 2_500;

    private static final Set<Object> ONLY_ANY_KEY = Set.of(Candidate.ANY_KEY);

    /** Stands for the rows of a record that is filtered or invalid today. */
    private record RawKey(String topic, ByteBuffer bytes) {
        static RawKey of(ConsumerRecord<byte[], byte[]> record) {
            return new RawKey(record.topic(), ByteBuffer.wrap(Objects.requireNonNullElse(record.key(), new byte[0])));
        }
    }

    private final SinkEvidence sink;
    private final LaterRecordRule rule;
    private final List<RecordEvidence> added = new ArrayList<>();
    private final List<Candidate> candidates = new ArrayList<>();

    private long addedBytes;

    private final Set<TopicPartition> withRemark = new HashSet<>();

    /** Converting every record's key takes time, so it is done only once a candidate has the names of its key. */
    private boolean comparesKeys;

    /** A record with a correction may write other rows than its value in the topic does. */
    private final Set<RecordPosition> corrected;

    /** Whether any record of the topics has a claim; empty until a search has needed to know. */
    private Optional<Boolean> hasClaims = Optional.empty();

    /** @param isWritten accepts the records that the repair is going to write, in offset order within each partition */
    LaterRecordSearch(SinkEvidence sink, Predicate<RecordEvidence> isWritten) {
        this.sink = sink;
        this.rule = new LaterRecordRule(sink, isWritten);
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
     * Includes a record whose state depends on whether a later one has replaced or deleted its document. Returns
     * whether it was included.
     */
    boolean addToJudge(RecordEvidence record) {
        Optional<WriteSet> writes = sink.source().writeSet(record.recordToWrite());
        if (writes.isEmpty() || scopeOf(record, writes.get()) == Scope.NONE) {
            return false;
        }
        seekSameKey(record, add(record, Scope.ROW), writes.get(), Among.ALL, /* ownPartitionOnly= */ false);
        return true;
    }

    /**
     * Includes a record that a repair would write after the sink has passed it. Returns whether it was included.
     *
     * @param among whether any record can be the later one, or only one with a claim
     */
    boolean addToWrite(RecordEvidence record, Among among) {
        if (among == Among.CLAIMED && hasClaims.equals(Optional.of(false))) {
            return false;
        }
        Optional<WriteSet> writes = sink.source().writeSet(record.recordToWrite());
        if (writes.isEmpty()) {
            return false;
        }
        Scope scope = scopeOf(record, writes.get());
        RecordEvidence small = add(record, scope);
        // Where every record counts, the key's records are sought only to name them in the plan.
        seekSameKey(record, small, writes.get(), among, /* ownPartitionOnly= */ scope == Scope.ALL);
        // With another scope, the plan only mentions that there is a later record, for which one candidate is enough.
        if (scope == Scope.ALL || withRemark.add(record.position().partition())) {
            seekAnyKey(small, among, /* ownPartitionOnly= */ scope != Scope.ALL);
        }
        boolean isOrderedByKey = scope == Scope.KEY && sink.source().preservesKeyOrder();
        if (scope != Scope.NONE && !isOrderedByKey && writes.get().version().isEmpty()) {
            record.context().otherTopic = sink.source().otherTopicOfConsumer();
        }
        return true;
    }

    /**
     * Includes a valid record at which the sink has stopped. The sink would write it next, whatever other keys have
     * done since, so only its own key counts. Without a key, the record's scope counts within its partition.
     */
    void addInPlace(RecordEvidence record) {
        WriteSet writes = sink.source().writeSet(record.recordToWrite()).orElseThrow();
        Scope scope = scopeOf(record, writes);
        boolean hasKey = !sink.source().keyNames(record.recordToWrite()).isEmpty();
        if (hasKey && (scope == Scope.ALL || scope == Scope.ROW_AND_KEY)) {
            scope = Scope.KEY;
        }
        RecordEvidence small = add(record, scope);
        seekSameKey(record, small, writes, Among.ALL, /* ownPartitionOnly= */ !hasKey);
        seekAnyKey(small, Among.ALL, /* ownPartitionOnly= */ true);
    }

    /** Returns the record without its value, and with the same context. */
    private RecordEvidence add(RecordEvidence record, Scope scope) {
        record.context().scope = scope;
        record.context().later = Optional.empty();
        record.context().waitsFor = record.heldBehind();
        return addToKeepOrder(record);
    }

    /** Includes a record for which nothing is sought, so that {@link #finish} returns it in its place. */
    RecordEvidence addToKeepOrder(RecordEvidence record) {
        RecordEvidence small = record.withoutValue();
        added.add(small);
        addedBytes += BYTES_EACH + RecordPosition.bytesOf(small.raw());
        return small;
    }

    private void seekSameKey(
            RecordEvidence record, RecordEvidence small, WriteSet writes, Among among, boolean ownPartitionOnly) {
        RecordContext context = record.context();
        // Before a repair, the caller has looked up whether the target lacks a version for the record's row, and so
        // can't refuse an old record.
        if (context.scope == Scope.NONE && context.unversionedRow.isEmpty()) {
            return;
        }
        Set<Object> names = new HashSet<>(Set.of(RawKey.of(record.raw())));
        if (context.scope != Scope.NONE && context.scope != Scope.ROW) {
            comparesKeys = true;
            names.addAll(sink.source().keyNames(record.recordToWrite()));
        }
        if (context.scope != Scope.KEY) {
            names.addAll(writes.touches());
        }
        TopicPartition partition = record.position().partition();
        candidates.add(new Candidate(small, partition, Set.copyOf(names), writes.version(), among, ownPartitionOnly));
    }

    private void seekAnyKey(RecordEvidence record, Among among, boolean ownPartitionOnly) {
        TopicPartition partition = record.position().partition();
        candidates.add(new Candidate(record, partition, ONLY_ANY_KEY, OptionalLong.empty(), among, ownPartitionOnly));
    }

    /**
     * A version normally keeps a record from overwriting. The record passes the version check all the same if its
     * document is absent, or has the same version with contents that the record would replace.
     */
    private Scope scopeOf(RecordEvidence record, WriteSet writes) {
        if (sink.source().preservesKeyOrder()
                && sink.source().heldKey(record.recordToWrite()).isPresent()) {
            return Scope.KEY;
        }
        return writes.version().isEmpty() || record.mayPassVersionCheck() ? writes.scope() : Scope.NONE;
    }

    boolean isFull() {
        return addedBytes >= MOST_BYTES;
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
        List<RecordEvidence> finished = List.copyOf(added);
        added.clear();
        addedBytes = 0;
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
        return record.context().scope == Scope.NONE && record.rowIsAbsent() && !wasRejectedByAnotherSink;
    }

    private void search(List<OffsetRange> ranges) {
        Map<TopicPartition, Long> starts = OffsetRange.starts(ranges);
        List<TopicPartition> withExpired = ranges.stream()
                .filter(range -> range.from() > 0 && sink.offsets().committed().containsKey(range.partition()))
                .map(OffsetRange::partition)
                .toList();
        for (Candidate each : candidates) {
            long firstKept = starts.getOrDefault(each.partition(), Long.MAX_VALUE);
            boolean followingRecordsExpired = each.offset() + 1 < firstKept;
            boolean othersExpired = each.seeksAnyKey()
                    && !each.ownPartitionOnly()
                    && withExpired.stream().anyMatch(other -> !other.equals(each.partition()));
            if (othersExpired || (followingRecordsExpired && !rememberedDeletesRuleOutUndoing(each.record()))) {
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
        sink.source().readWhile(List.of(range), batch -> {
            found.set(sink.gather(batch).stream().anyMatch(RecordEvidence::isClaimed));
            return !found.get();
        });
        return found.get();
    }

    /** @param reached gets the offset that the search has reached */
    private void searchPartition(OffsetRange range, LongConsumer reached) {
        TopicPartition partition = range.partition();
        List<Candidate> unfinished = candidates.stream()
                .filter(each -> !each.isFinishedIn(partition) && mayHaveLaterRecord(each))
                .toList();
        if (unfinished.isEmpty()) {
            return;
        }
        WaitingCandidates amongAll = waiting(unfinished, Among.ALL, partition);
        WaitingCandidates amongClaimed = waiting(unfinished, Among.CLAIMED, partition);
        long first = unfinished.stream()
                .mapToLong(each -> each.firstOffsetIn(partition))
                .min()
                .orElseThrow();
        sink.source().readWhile(List.of(range.notBefore(first)), batch -> {
            List<ConsumerRecord<byte[], byte[]>> related = batch.stream()
                    .filter(record -> isSought(record, List.of(amongAll, amongClaimed)))
                    .toList();
            for (RecordEvidence other : sink.gather(related)) {
                WriteSet writes = writeSetOf(other.recordToWrite());
                Set<Object> names = namesOf(other.recordToWrite(), writes);
                amongAll.offer(other, writes, names);
                if (other.isClaimed()) {
                    amongClaimed.offer(other, writes, names);
                }
            }
            reached.accept(batch.get(batch.size() - 1).offset());
            return !amongAll.isEmpty() || !amongClaimed.isEmpty();
        });
    }

    /** Only a record that may be a candidate's later one is looked up in the target, which is the costly step. */
    private boolean isSought(ConsumerRecord<byte[], byte[]> record, List<WaitingCandidates> waiting) {
        if (corrected.contains(RecordPosition.of(record))
                || waiting.stream().anyMatch(each -> each.waitForAnyKeyAt(record.offset()))) {
            return true;
        }
        return namesOf(record, writeSetOf(record)).stream()
                .filter(name -> !name.equals(Candidate.ANY_KEY))
                .anyMatch(name -> waiting.stream().anyMatch(each -> each.waitFor(name)));
    }

    private WaitingCandidates waiting(List<Candidate> unfinished, Among among, TopicPartition partition) {
        return new WaitingCandidates(
                rule,
                partition,
                unfinished.stream().filter(each -> each.among() == among).toList());
    }

    private Set<Object> namesOf(ConsumerRecord<byte[], byte[]> record, WriteSet writes) {
        Set<Object> names = new HashSet<>(writes.touches());
        names.add(Candidate.ANY_KEY);
        if (comparesKeys) {
            names.addAll(sink.source().keyNames(record));
        }
        return names;
    }

    /** Must be called after {@link #search} has set {@link #hasClaims}. */
    private boolean mayHaveLaterRecord(Candidate candidate) {
        return candidate.among() == Among.ALL || hasClaims.orElseThrow();
    }

    /**
     * A record that is filtered or invalid today may have been written earlier or with a correction, so its key stands
     * for its rows.
     */
    private WriteSet writeSetOf(ConsumerRecord<byte[], byte[]> record) {
        return sink.source().writeSet(record).orElseGet(() -> WriteSet.of(Set.of(RawKey.of(record)), Scope.NONE));
    }
}
