package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.evidence.Candidate.Among;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Gathers the {@link RecordEvidence} for records of one sink. The sink's offsets, decisions and dead letters are read
 * once, in this order and before the target is queried, so every record below those offsets has its claim or its dead
 * letter by then. Not thread-safe.
 *
 * <p>{@link #gather} looks each record up by itself. The other methods then compare records: with those that share
 * their id, and with later ones that write the same row or document.
 *
 * <p>Such a <em>later record</em> shows that a record without an effect was superseded, or that writing it now would
 * undo something. A {@link LaterRecordSearch} collects such records. When it finishes, it reads the topics and stores
 * what it finds in each record's evidence.
 *
 * <p>A {@link Finding} says what the sink's target shows of a record. A sink has a consumer name if it stores claims.
 */
public record SinkEvidence(EvidenceSource source, SinkOffsets offsets, Decisions decisions, DeadLetterQueue queue) {

    /** Prepares for checking any records of the sink. */
    public SinkEvidence(Sink sink) {
        this(sink, original -> false);
        queue().requireWhole();
    }

    /** Prepares for checking the wanted records, whose dead letters the queue notes as wanted. */
    public SinkEvidence(Sink sink, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        this(
                new LiveEvidenceSource(sink),
                sink.offsets(),
                DecisionTopic.read(sink),
                DeadLetterQueue.read(sink, wanted));
    }

    /**
     * Returns the evidence that the sink's table alone has for an event, or empty if the table has no row. This needs
     * no Kafka.
     */
    public static Optional<RecordEvidence> ofTable(Sink sink, String id) {
        return new SinkEvidence(
                        new LiveEvidenceSource(sink),
                        new SinkOffsets(Map.of(), SinkOffsets.EARLIEST, /* running= */ false),
                        new Decisions(List.of(), Optional.empty()),
                        new DeadLetterQueue(sink.name()))
                .expired(/* fingerprint= */ Optional.empty(), Optional.of(id));
    }

    /** Returns the same evidence as if the sink had committed other offsets. */
    public SinkEvidence withOffsets(SinkOffsets assumed) {
        return new SinkEvidence(source, assumed, decisions, queue);
    }

    public Holds holds() {
        return source.holds();
    }

    /** Returns when the option last had a value other than today's, as far as Connect still has the configurations. */
    public Optional<Instant> lastReplaced(String option, String today) {
        return source.configHistory().lastReplaced(option, today);
    }

    /** Returns a line for each harmful edit since this timestamp, or empty if the config topic can't be read. */
    public Optional<List<String>> editsSince(long timestamp) {
        return source.configHistory().editsSince(timestamp);
    }

    /** Returns the evidence for each record, in the order of the records. */
    public List<RecordEvidence> assess(List<ConsumerRecord<byte[], byte[]>> records) {
        return assess(records, /* isSearched= */ partition -> true);
    }

    /**
     * Returns the evidence like {@link #assess}, but seeks the later records only in this partition. That is quicker,
     * and errs only by calling a record missing.
     */
    public List<RecordEvidence> assessWithin(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        return assess(records, partition::equals);
    }

    private List<RecordEvidence> assess(
            List<ConsumerRecord<byte[], byte[]>> records, Predicate<TopicPartition> isSearched) {
        List<RecordEvidence> all = gather(records);
        compareSharedIds(all);
        LaterRecordSearch search = LaterRecordSearch.withoutWriting(this);
        all.stream().filter(RecordEvidence::dependsOnLaterRecord).forEach(search::addToJudge);
        search.finishIn(isSearched);
        return all;
    }

    /**
     * The first record that is compared for an id counts as the one that has made the claim. So the records that were
     * rejected or skipped ({@code comesLast}) go to the end. Before them go those that are newer than their claim
     * ({@code followsItsClaim}). The others keep their order.
     */
    static void compareSharedIds(List<RecordEvidence> records) {
        SharedIdComparison ids = new SharedIdComparison();
        records.stream()
                .sorted(Comparator.comparing(SharedIdComparison::comesLast)
                        .thenComparing(SharedIdComparison::followsItsClaim))
                .forEach(ids::compare);
    }

    /**
     * Adds to each record's evidence the later record that it would undo if the CLI wrote all of these records. The CLI
     * must write those of a partition in offset order.
     */
    public void prepareWriting(List<RecordEvidence> records) {
        // This stores in each record's evidence whether its row lacks a version, which the search needs to know.
        UnversionedRow.lookUp(records, source, EnumSet.allOf(UnversionedRow.class));
        Set<RecordPosition> written =
                records.stream().map(RecordEvidence::position).collect(Collectors.toSet());
        // A later record that the CLI writes after this one isn't undone, so the search must know what will be written.
        LaterRecordSearch search =
                new LaterRecordSearch(this, /* isWritten= */ record -> written.contains(record.position()));
        HeldWrites held = prepareWritingHeld(
                records.stream().flatMap(record -> record.hold().stream()).toList());
        for (RecordEvidence record : records) {
            if (record.hold().isPresent()) {
                held.prepare(record);
            } else {
                search.addToWrite(record, Among.ALL);
            }
        }
        search.finish();
    }

    /** Returns what adds the same to the evidence of each held record, if the CLI wrote these rows in their order. */
    public HeldWrites prepareWritingHeld(List<HeldRecord> rows) {
        return new HeldWrites(this, rows);
    }

    /**
     * Returns the risks of writing the valid correction of a record at which the sink has stopped, before the sink
     * continues.
     *
     * @param open the records that await their repair, as dead letters or after a skip
     */
    public Risks risksInPlace(RecordEvidence corrected, Stream<ConsumerRecord<byte[], byte[]>> open) {
        UnversionedRow.lookUp(List.of(corrected), source, EnumSet.allOf(UnversionedRow.class));
        LaterRecordSearch search = new LaterRecordSearch(
                this, /* isWritten= */ record -> record.position().equals(corrected.position()));
        search.addInPlace(corrected);
        search.finish();
        Set<Object> key = source.keyNames(corrected.recordToWrite());
        Optional<RecordPosition> openEarlier = open.filter(
                        other -> other.partition() != corrected.raw().partition()
                                || other.offset() < corrected.raw().offset())
                .filter(other -> !Collections.disjoint(key, source.keyNames(other)))
                .map(RecordPosition::of)
                .findFirst();
        boolean isOrderedByOffsets = corrected.context().scope == Scope.KEY;
        return new WriteRisk(corrected).ofWritingInPlace(openEarlier.filter(position -> isOrderedByOffsets));
    }

    /** Returns the evidence for the record as if it had this corrected value. */
    public RecordEvidence withCorrection(RecordEvidence original, byte[] value) {
        return RecordEvidence.of(this, original.inspected(), Optional.of(value));
    }

    /**
     * Returns the evidence that is left of an event whose records Kafka has removed, or empty if there is no row and no
     * decision.
     */
    public Optional<RecordEvidence> expired(Optional<String> fingerprint, Optional<String> id) {
        Optional<Evidence> stored = id.flatMap(source::stored);
        List<Decision> related = new ArrayList<>();
        // The dismissals of version 0.2.0 have no event id, so only their time connects them with a claim.
        stored.flatMap(Evidence::at)
                .ifPresent(at -> decisions.all().stream()
                        .filter(old -> old.lacksDetails() && old.kind() == Decision.Kind.DISMISSED)
                        .filter(old -> Duration.between(old.at(), at).abs().compareTo(ClaimDismissal.CLOCK_SKEW) <= 0)
                        .forEach(related::add));
        related.addAll(decisions.about(fingerprint, id));
        if (stored.isEmpty() && related.isEmpty()) {
            return Optional.empty();
        }
        Evidence target = stored.orElse(
                id.isPresent() && source.consumerName().isPresent()
                        ? new Evidence(Finding.NOT_APPLIED, "it has no claim")
                        : new Evidence(Finding.UNPROTECTED, "its record has expired"));
        return Optional.of(new RecordEvidence(
                this,
                /* inKafka= */ Optional.empty(),
                id,
                /* correction= */ Optional.empty(),
                target,
                related,
                /* rejection= */ Optional.empty(),
                ReadState.EXPIRED,
                new RecordContext()));
    }

    /**
     * Returns the skipped records that have since neither had their effect nor been given up. Kafka may have removed
     * some of them.
     */
    public List<RecordPosition> pendingSkips(TopicReader reader) {
        LostOffsets losses = new LostOffsets(decisions);
        return decisions.all().stream()
                .filter(skip -> skip.kind() == Decision.Kind.SKIPPED && decisions.isLast(skip))
                .filter(skip -> !losses.isAcknowledged(skip.position().orElseThrow()) && !hasFinalOutcome(skip, reader))
                .map(skip -> skip.position().orElseThrow())
                .toList();
    }

    private boolean hasFinalOutcome(Decision skip, TopicReader reader) {
        RecordState state = reader.find(skip.position().orElseThrow())
                .map(record -> assess(List.of(record)).get(0))
                .or(() -> expired(skip.recordFingerprint(), skip.eventId()))
                .orElseThrow()
                .state();
        return state != RecordState.NOT_APPLIED && state != RecordState.CANNOT_KNOW;
    }

    /**
     * Gives the action the evidence for each record in the ranges, in bounded memory. A record whose state depends on
     * later records comes out of order, and without its value. The action must not read from Kafka.
     */
    public void read(List<OffsetRange> ranges, Consumer<RecordEvidence> action) {
        readPostponing(ranges, /* postpone= */ record -> false, action);
    }

    /**
     * Returns what would happen if the connector's tasks read these ranges, and gives the action the evidence for each
     * record.
     */
    public ReplayPlan planReading(List<OffsetRange> ranges, Consumer<RecordEvidence> action) {
        return planReading(ranges, /* isLeftOpen= */ record -> false, action);
    }

    /** Returns the same plan for a repair that moves the offset past some open dead letters without writing them. */
    public ReplayPlan planReading(
            List<OffsetRange> ranges, Predicate<RecordEvidence> isLeftOpen, Consumer<RecordEvidence> action) {
        return new ReplayPlanner(this, ranges).plan(isLeftOpen, action);
    }

    /**
     * Reads like {@link #read}. The reader gives a record to the action at once, unless it is postponed or added to the
     * search. The reader also finishes the search, and then gives the action the added records.
     *
     * @param postpone gets each record whose id is new to this read, and returns true if the caller judges it later
     */
    void readPostponing(List<OffsetRange> ranges, Predicate<RecordEvidence> postpone, Consumer<RecordEvidence> action) {
        LaterRecordSearch search = LaterRecordSearch.withoutWriting(this);
        new RangeReader(this, search, action)
                .addingToSearch(record -> record.dependsOnLaterRecord() && search.addToJudge(record))
                .postponing(postpone)
                .read(ranges);
    }

    /** Returns the evidence that each record has by itself, before it is compared with other records. */
    List<RecordEvidence> gather(List<ConsumerRecord<byte[], byte[]>> records) {
        return source.lookUp(records).stream()
                .map(record -> RecordEvidence.of(this, record, decisions.correction(record.raw(), record.id())))
                .map(this::withCorrectionOfDuplicate)
                .toList();
    }

    /**
     * An index has no event ids that connect the duplicates of an event. So the correction of an equal record counts
     * for a record if the index has exactly that correction under the record's version.
     */
    private RecordEvidence withCorrectionOfDuplicate(RecordEvidence record) {
        boolean versionHasOtherContent = record.shows(Finding.OTHER_CONTENT) || record.shows(Finding.REPLACEABLE);
        if (!versionHasOtherContent) {
            return record;
        }
        return decisions
                .correctionOfEqual(record.raw())
                .map(value -> withCorrection(record, value))
                .filter(corrected -> corrected.shows(Finding.APPLIED))
                .orElse(record);
    }
}
