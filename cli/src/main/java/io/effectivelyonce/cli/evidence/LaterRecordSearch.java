package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.evidence.Candidate.Query;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.RowVersion;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the records that are or may be later than the given records. For example, a repair is about to write offset 5,
 * which sets row 7. If offset 9 has set row 7 too, it is the later record, whose effect the repair would undo.
 *
 * <p>Add each record, and then call {@link #finish}. This can be repeated. The search keeps the added records without
 * their values, as {@link Candidate}s. A <i>name</i> is an object that identifies one row, document, address or key,
 * and a later record counts if it shares a name with the candidate. The {@link Scope} of the write chooses the names.
 * {@link TopicScan} then reads the topics, and {@link LaterRecordRule} evaluates each pair.
 */
final class LaterRecordSearch {
    /** A low limit would make large plans slow, because each search reads all topics. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** An added record takes up to this much memory, besides its key. */
    private static final int BYTES_EACH = 2_500;

    private static final long BYTES_OF_COLUMN = 150;

    /** @param known the write, as far as it is known before the topics are read */
    private record Added(AssessedWrite known, Optional<Candidate> ofKey, Optional<Candidate> ofAnyKey) {
        AssessedWrite result(Map<RecordPosition, List<String>> lostColumns) {
            LaterRecords later = new LaterRecords(
                    known.later().scope(),
                    ofKey.flatMap(Candidate::found),
                    ofKey.map(Candidate::named).orElse(List.of()),
                    ofAnyKey.flatMap(Candidate::found),
                    known.later().otherTopic(),
                    known.later().unversionedRow());
            List<String> lost = lostColumns.getOrDefault(known.record().position(), List.of());
            return new AssessedWrite(known.record().given(later.ofKey()), later, known.overtaking(), lost);
        }
    }

    private final SinkEvidence sink;
    private final EvidenceSource source;
    private final TopicScan scan;
    private final List<Added> added = new ArrayList<>();
    private final Map<RecordPosition, WriteSet> stale = new HashMap<>();
    private final Set<TopicPartition> withRemark = new HashSet<>();
    private long addedBytes;

    /** @param isWritten accepts the records that the repair is going to write, in offset order within each partition */
    LaterRecordSearch(SinkEvidence sink, Predicate<Assessment> isWritten) {
        this.sink = sink;
        this.source = sink.source();
        this.scan = new TopicScan(sink, new LaterRecordRule(sink, isWritten));
    }

    /** Returns a search for a command that only judges records, and writes none. */
    static LaterRecordSearch withoutWriting(SinkEvidence sink) {
        return new LaterRecordSearch(sink, record -> false);
    }

    /** Adds the records whose state depends on later records, and passes the others to the action immediately. */
    void addToJudge(List<Assessment> records, Consumer<Assessment> action) {
        for (Assessment record : records) {
            if (record.dependsOnLaterRecord()) {
                addToJudge(record);
            } else {
                action.accept(record);
            }
        }
    }

    /** Adds a record, and seeks the later record that may have replaced or deleted its document. */
    void addToJudge(Assessment record) {
        Optional<WriteSet> writes =
                record.dependsOnLaterRecord() ? source.writeSet(record.recordToWrite()) : Optional.empty();
        Optional<Query> ofDocument =
                writes.flatMap(own -> ofKey(record, own, Scope.ROW, Optional.empty(), Among.ALL, false));
        add(AssessedWrite.inTurn(record), ofDocument, /* ofAnyKey= */ Optional.empty());
    }

    /**
     * Adds a record that would be written after the sink has passed it.
     *
     * @param among whether any record can be the later one, or only one with a claim
     */
    void addToWrite(Assessment record, RowVersion version, Among among, Optional<String> overtaking) {
        Optional<UnversionedRow> row = UnversionedRow.of(version);
        Optional<WriteSet> writes = among == Among.CLAIMED && scan.hasFoundNoClaim()
                ? Optional.empty()
                : source.writeSet(record.recordToWrite());
        if (writes.isEmpty()) {
            add(new AssessedWrite(record, LaterRecords.none(row), overtaking), Optional.empty(), Optional.empty());
            return;
        }
        if (LostColumns.mayBeLost(record, version)) {
            stale.put(record.position(), writes.get());
            addedBytes += BYTES_OF_COLUMN * writes.get().columns().names().size();
        }
        Optional<HeldKey> blocked = record.hold().map(HeldRecord::key);
        Scope scope = blocked.isPresent() ? Scope.KEY : scopeOf(record, writes.get());
        // Where every record counts, the key's records are sought only to name them in the plan.
        Optional<Query> ofKey = blocked.map(LaterRecordSearch::ofBlockedKey)
                .or(() -> ofKey(record, writes.get(), scope, row, among, /* ownPartitionOnly= */ scope == Scope.ALL));
        // With another scope, the plan only mentions that there is a later record, for which one candidate is enough.
        Optional<Query> ofAnyKey =
                scope == Scope.ALL || withRemark.add(record.position().partition())
                        ? Optional.of(ofAnyKey(among, /* ownPartitionOnly= */ scope != Scope.ALL))
                        : Optional.empty();
        boolean isOrderedByKey = blocked.isPresent() || (scope == Scope.KEY && source.preservesKeyOrder());
        Optional<String> otherTopic =
                scope != Scope.NONE && !isOrderedByKey && writes.get().version().isEmpty()
                        ? source.otherTopicOfConsumer()
                        : Optional.empty();
        add(new AssessedWrite(record, LaterRecords.unsearched(scope, otherTopic, row), overtaking), ofKey, ofAnyKey);
    }

    /**
     * Adds a valid record at which the sink has stopped. The sink would write it next, whatever other keys have done
     * since, so only its own key counts. Without a key, the record's scope counts within its partition.
     */
    void addInPlace(Assessment record, Optional<UnversionedRow> row) {
        WriteSet writes = source.writeSet(record.recordToWrite()).orElseThrow();
        Scope scope = scopeOf(record, writes);
        boolean hasKey = !source.keyNames(record.recordToWrite()).isEmpty();
        if (hasKey && (scope == Scope.ALL || scope == Scope.ROW_AND_KEY)) {
            scope = Scope.KEY;
        }
        add(
                new AssessedWrite(record, LaterRecords.unsearched(scope, Optional.empty(), row), Optional.empty()),
                ofKey(record, writes, scope, row, Among.ALL, /* ownPartitionOnly= */ !hasKey),
                Optional.of(ofAnyKey(Among.ALL, /* ownPartitionOnly= */ true)));
    }

    private void add(AssessedWrite known, Optional<Query> ofKey, Optional<Query> ofAnyKey) {
        Assessment small = known.record().withoutValue();
        Function<Query, Candidate> candidate =
                query -> new Candidate(small, query, known.later().unversionedRow());
        added.add(new Added(
                new AssessedWrite(small, known.later(), known.overtaking()),
                ofKey.map(candidate),
                ofAnyKey.map(candidate)));
        addedBytes += BYTES_EACH + RecordPosition.bytesOf(small.raw());
    }

    /**
     * No task applies a new event of a blocked key, and the key's rows order its records across partitions. A later
     * event may have been applied all the same: with --out-of-order, with {@code order.by}, or before the key was
     * blocked.
     */
    private static Query ofBlockedKey(HeldKey key) {
        return new Query(Set.of(key), OptionalLong.empty(), Among.APPLIED_EVENTS, true, /* countsExpired= */ false);
    }

    /** Returns empty if the target's version refuses the record after a later one. */
    private Optional<Query> ofKey(
            Assessment record,
            WriteSet writes,
            Scope scope,
            Optional<UnversionedRow> row,
            Among among,
            boolean ownPartitionOnly) {
        if (scope == Scope.NONE && row.isEmpty()) {
            return Optional.empty();
        }
        // Our sink remembers the deletes that it has made, so an absent row shows that no later record has written or
        // deleted the row, unless another sink was running. A converter's error doesn't show which sink that was.
        boolean isRuledOutByDeletes = scope == Scope.NONE
                && row.get() == UnversionedRow.INSERTED
                && record.rejection().filter(Rejection::isByAnotherSink).isEmpty();
        return Optional.of(new Query(
                namesOf(record, writes, scope), writes.version(), among, ownPartitionOnly, !isRuledOutByDeletes));
    }

    private static Query ofAnyKey(Among among, boolean ownPartitionOnly) {
        return new Query(Set.of(Candidate.ANY_KEY), OptionalLong.empty(), among, ownPartitionOnly, true);
    }

    private Set<Object> namesOf(Assessment record, WriteSet writes, Scope scope) {
        Set<Object> names = new HashSet<>(Set.of(TopicScan.RawKey.of(record.raw())));
        if (includesKey(scope)) {
            names.addAll(source.keyNames(record.recordToWrite()));
        }
        if (scope != Scope.KEY) {
            names.addAll(writes.touches());
        }
        return Set.copyOf(names);
    }

    private static boolean includesKey(Scope scope) {
        return scope != Scope.NONE && scope != Scope.ROW;
    }

    /**
     * A version normally keeps a record from overwriting. The record passes the version check all the same if its
     * document is absent, or has the same version with contents that the record would replace.
     */
    private Scope scopeOf(Assessment record, WriteSet writes) {
        if (source.preservesKeyOrder() && source.heldKey(record.recordToWrite()).isPresent()) {
            return Scope.KEY;
        }
        return writes.version().isEmpty() || record.evidence().mayPassVersionCheck() ? writes.scope() : Scope.NONE;
    }

    /** Finishes the search if the added records have reached the memory limit. */
    List<AssessedWrite> finishIfFull() {
        return addedBytes >= MAX_BYTES ? finish() : List.of();
    }

    /** Searches the topics, and returns the records that were added since the last search, in their order. */
    List<AssessedWrite> finish() {
        return finishIn(partition -> true);
    }

    /** Searches like {@link #finish}, but only the partitions that the predicate accepts. */
    List<AssessedWrite> finishIn(Predicate<TopicPartition> isSearched) {
        List<Candidate> candidates = added.stream()
                .flatMap(each -> Stream.concat(each.ofKey().stream(), each.ofAnyKey().stream()))
                .toList();
        if (!candidates.isEmpty()) {
            boolean comparesKeys = added.stream()
                    .anyMatch(each -> includesKey(each.known().later().scope()));
            scan.run(candidates, comparesKeys, isSearched);
        }
        Map<RecordPosition, List<String>> lostColumns = LostColumns.of(stale, sink);
        List<AssessedWrite> finished =
                added.stream().map(each -> each.result(lostColumns)).toList();
        added.clear();
        stale.clear();
        addedBytes = 0;
        return finished;
    }
}
