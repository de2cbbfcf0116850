package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadState;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Gathers the {@link RecordEvidence} for records of one sink. The sink's offsets, decisions and dead letters are read
 * once, in that order, before the target is queried. This ensures that every record below those offsets already has a
 * claim or a dead letter. Not thread-safe.
 *
 * <p>The public methods return an {@link Assessment} for each record. That class describes the stages.
 *
 * <p>A {@link Finding} says what the sink's target shows of a record. A sink has a consumer name if it stores claims.
 */
public record SinkEvidence(EvidenceSource source, SinkOffsets offsets, Decisions decisions, DeadLetterQueue queue) {

    /** Prepares for checking any records of the sink. */
    public SinkEvidence(Sink sink) {
        this(sink, original -> false);
        queue().requireWhole();
    }

    /** Prepares for checking the wanted records, whose dead letters the DLQ notes as wanted. */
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
    public static Optional<Assessment> ofTable(Sink sink, String id) {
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

    /** Assesses each record, in the order of the records. */
    public List<Assessment> assess(List<ConsumerRecord<byte[], byte[]>> records) {
        return assess(records, /* isSearched= */ partition -> true);
    }

    /** Seeks the later records only in some partitions. That is quicker, and errs only by calling a record missing. */
    public List<Assessment> assess(List<ConsumerRecord<byte[], byte[]>> records, Predicate<TopicPartition> isSearched) {
        List<Assessment> compared = SharedIdComparison.among(gather(records));
        LaterRecordSearch search = LaterRecordSearch.withoutWriting(this);
        compared.forEach(search::addToJudge);
        return AssessedWrite.withValues(search.finishIn(isSearched), compared).stream()
                .map(AssessedWrite::record)
                .toList();
    }

    /** Assesses the record as if it had this corrected value, which no other record shares or has replaced yet. */
    public Assessment withCorrection(RecordEvidence original, byte[] value) {
        return Assessment.alone(RecordEvidence.of(this, original.inspected(), Optional.of(value)));
    }

    /**
     * Returns the evidence that is left of an event whose records Kafka has removed, or empty if there is no row and no
     * decision.
     */
    public Optional<Assessment> expired(Optional<String> fingerprint, Optional<String> id) {
        Optional<Evidence> stored = id.flatMap(source::stored);
        List<Decision> related = new ArrayList<>();
        // The dismissals of version 0.2.0 have no event ID, so only their time connects them with a claim.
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
                        ? new Evidence(Finding.NOT_APPLIED, "its event ID is not stored")
                        : new Evidence(Finding.UNPROTECTED, "its record has expired"));
        return Optional.of(Assessment.alone(new RecordEvidence(
                this,
                /* inKafka= */ Optional.empty(),
                id,
                /* correction= */ Optional.empty(),
                target,
                related,
                /* rejection= */ Optional.empty(),
                ReadState.EXPIRED,
                fingerprint,
                /* hold= */ Optional.empty(),
                /* byConfigHistory= */ Optional.empty())));
    }

    /**
     * Returns the skipped records that have since neither been applied nor given up. Kafka may have removed some of
     * them.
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
     * Passes the assessment of each record in the ranges to the action, in bounded memory. A record whose state depends
     * on later records comes out of order, and without its value. The action must not read from Kafka.
     */
    public void read(List<OffsetRange> ranges, Consumer<Assessment> action) {
        readPostponing(ranges, /* postpone= */ record -> false, action);
    }

    /**
     * Reads like {@link #read}.
     *
     * @param postpone gets each record whose ID is new to this read, and returns true if the caller judges it later
     */
    void readPostponing(List<OffsetRange> ranges, Predicate<RecordEvidence> postpone, Consumer<Assessment> action) {
        LaterRecordSearch search = LaterRecordSearch.withoutWriting(this);
        new RangeReader(this, postpone, batch -> search.addToJudge(batch, action))
                .read(ranges, search, found -> action.accept(found.record()));
    }

    /** Returns the evidence that each record has by itself, before it is compared with other records. */
    List<RecordEvidence> gather(List<ConsumerRecord<byte[], byte[]>> records) {
        return source.lookUp(records).stream()
                .map(record -> RecordEvidence.of(this, record, decisions.correction(record.raw(), record.id())))
                .map(this::withCorrectionOfDuplicate)
                .toList();
    }

    /**
     * An index has no event IDs that connect the duplicates of an event. So the correction of an equal record counts
     * for a record if the index has exactly that correction under the record's version.
     */
    private RecordEvidence withCorrectionOfDuplicate(RecordEvidence record) {
        boolean versionHasOtherContent = record.shows(Finding.OTHER_CONTENT) || record.shows(Finding.REPLACEABLE);
        if (!versionHasOtherContent) {
            return record;
        }
        return decisions
                .correctionOfEqual(record.raw())
                .map(value -> withCorrection(record, value).evidence())
                .filter(corrected -> corrected.shows(Finding.APPLIED))
                .orElse(record);
    }
}
