package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.evidence.RecordEvidence.Context;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.sink.SinkOffsets.ReadProgress;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Gathers the evidence about records of one sink, as of the moment at which it was made. Not thread-safe. */
public final class Assessor {

    /** How many offsets are read between two searches for later records, and how many records may wait for one. */
    private static final int SLICE = 50_000;

    private static final Set<Finding> UNWRITTEN =
            Set.of(Finding.NOT_APPLIED, Finding.UNCOVERED, Finding.ABSENT, Finding.ABSENT_OR_DELETED);

    private final EvidenceSource records;
    private final Snapshot snapshot;

    Assessor(EvidenceSource records, Snapshot snapshot) {
        this.records = records;
        this.snapshot = snapshot;
    }

    /** What the sink's table alone says of an event; empty without a row. Needs no Kafka. */
    public static Optional<RecordEvidence> ofTable(Sink sink, String id) {
        return sink.records()
                .stored(id)
                .map(row -> withoutRecord(row, Optional.of(id), Optional.empty(), List.of(), Optional.empty()));
    }

    public SinkOffsets offsets() {
        return snapshot.offsets();
    }

    public Decisions decisions() {
        return snapshot.decisions();
    }

    /** An assessment for each record, in their order. */
    public List<Assessment> assess(List<ConsumerRecord<byte[], byte[]>> raw) {
        SharedIdComparison ids = new SharedIdComparison();
        List<Assessment> all = new ArrayList<>(gather(raw));
        all.replaceAll(each -> SharedIdComparison.comesLast(each) ? each : ids.compare(each));
        all.replaceAll(each -> SharedIdComparison.comesLast(each) ? ids.compare(each) : each);
        return withLater(all, Assessor::stateNeedsLater, Set.of());
    }

    /** The same with what they would undo if a command wrote them, in this order. */
    public List<Assessment> forWriting(List<Assessment> chosen) {
        return withLater(
                chosen, each -> true, chosen.stream().map(Assessment::position).collect(Collectors.toSet()));
    }

    /** Assesses the record as if it had this corrected value. */
    public Assessment corrected(InspectedRecord original, byte[] value) {
        InspectedRecord corrected = records.lookUp(List.of(RecordPosition.withValue(original.raw(), value)))
                .get(0);
        return assessment(original, corrected, Optional.of(value));
    }

    /**
     * Passes on an assessment of each record in the ranges, in bounded memory. Those that depend on later records come late, and without
     * their values. The action must not read from Kafka.
     */
    public void read(List<OffsetRange> ranges, Consumer<Assessment> action) {
        read(ranges, Assessor::stateNeedsLater, action);
    }

    /** What would happen if the connector's tasks read these ranges. Each assessment is passed on as well. */
    public ReplayPlan ifRead(List<OffsetRange> ranges, Consumer<Assessment> action) {
        ReplayPlan plan = new ReplayPlan();
        read(ranges, each -> stateNeedsLater(each) || mayUndoWhenRead(each), each -> {
            plan.add(each, ifRead(each));
            action.accept(each);
        });
        return plan;
    }

    public ReplayEffect ifRead(Assessment assessment) {
        return ReplayEffect.ofReading(assessment.facts(), snapshot.toleratesErrors());
    }

    /** What is left of an event whose records have expired; empty if nothing is. */
    public Optional<RecordEvidence> expired(Optional<String> record, Optional<String> id) {
        Optional<Evidence> stored = id.flatMap(records::stored);
        List<Decision> decisions = new ArrayList<>();
        // they have no id, so only the time connects them with a claim
        stored.flatMap(Evidence::at)
                .ifPresent(at -> decisions().all().stream()
                        .filter(old -> old.lacksDetails() && old.kind() == Decision.Kind.DISMISSED)
                        .filter(old -> Duration.between(old.at(), at).abs().compareTo(RecordEvidence.CLOCK_SKEW) <= 0)
                        .forEach(decisions::add));
        decisions.addAll(decisions().about(record, id));
        if (stored.isEmpty() && decisions.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> consumer = id.flatMap(known -> snapshot.consumer());
        Evidence target = stored.orElse(
                consumer.isPresent()
                        ? new Evidence(Finding.NOT_APPLIED, "it has no claim")
                        : new Evidence(Finding.UNPROTECTED, "its record has expired"));
        return Optional.of(
                withoutRecord(target, id, consumer, decisions, decisions().readError()));
    }

    private static RecordEvidence withoutRecord(
            Evidence target,
            Optional<String> id,
            Optional<String> consumer,
            List<Decision> decisions,
            Optional<String> hidden) {
        return new RecordEvidence(
                target,
                target,
                id,
                consumer,
                decisions,
                hidden,
                Optional.empty(),
                ReadProgress.EXPIRED,
                Optional.empty(),
                Optional.empty(),
                Context.NONE);
    }

    private static boolean stateNeedsLater(Assessment assessment) {
        return assessment.facts().shows(Finding.ABSENT_OR_DELETED) && assessment.state() == RecordState.NOT_APPLIED;
    }

    /** Tasks write in order, so only a later record that they pass as a duplicate is undone. */
    private boolean mayUndoWhenRead(Assessment assessment) {
        ReplayEffect effect = ifRead(assessment);
        return assessment.facts().consumer().isPresent()
                && assessment.invalid().isEmpty()
                && (effect == ReplayEffect.TRIED_AGAIN || effect == ReplayEffect.FIRST)
                && (assessment.state() != RecordState.NOT_READ_YET
                        || !assessment.facts().decisions().isEmpty());
    }

    private void read(List<OffsetRange> ranges, Predicate<Assessment> needsLater, Consumer<Assessment> action) {
        SharedIdComparison ids = new SharedIdComparison();
        List<Assessment> last = new ArrayList<>();
        long total = ranges.stream().mapToLong(OffsetRange::size).sum();
        long done = 0;
        for (OffsetRange range : ranges) {
            Waiting waiting = new Waiting(action);
            for (long from = range.from(); from < range.until(); from += SLICE) {
                OffsetRange slice = range.notBefore(from).before(from + SLICE);
                records.read(List.of(slice), batch -> {
                    for (Assessment each : gather(batch)) {
                        if (SharedIdComparison.comesLast(each)) {
                            last.add(each);
                        } else {
                            waiting.offer(ids.compare(each), needsLater.test(each));
                        }
                    }
                });
                waiting.releaseFrom(SLICE / 2);
                done += slice.size();
                records.progress(done, total);
            }
            waiting.releaseFrom(1);
        }
        last.stream().map(ids::compare).forEach(action);
    }

    /** The records of a stream that wait for the search for later ones. */
    private final class Waiting {
        private final List<Assessment> held = new ArrayList<>();
        private final Consumer<Assessment> action;
        private LaterRecordSearch search = new LaterRecordSearch(records);

        Waiting(Consumer<Assessment> action) {
            this.action = action;
        }

        void offer(Assessment each, boolean needsLater) {
            if (needsLater && search.add(each)) {
                InspectedRecord small = each.event().withoutValue();
                // a decision about it needs its checksum
                held.add(
                        each.isOutdatedByReplay() ? each : new Assessment(small, Optional.empty(), each.facts(), true));
            } else {
                action.accept(each);
            }
        }

        void releaseFrom(int count) {
            if (held.size() >= count) {
                search.find(Assessor.this::gather, Set.of());
                held.stream().map(search::withResult).forEach(action);
                held.clear();
                search = new LaterRecordSearch(records);
            }
        }
    }

    private List<Assessment> withLater(
            List<Assessment> all, Predicate<Assessment> needsLater, Set<RecordPosition> writtenAfter) {
        LaterRecordSearch search = new LaterRecordSearch(records);
        all.stream().filter(needsLater).forEach(search::add);
        search.find(this::gather, writtenAfter);
        return all.stream().map(search::withResult).toList();
    }

    private List<Assessment> gather(List<ConsumerRecord<byte[], byte[]>> raw) {
        return records.lookUp(raw).stream()
                .map(event -> correction(event)
                        .map(value -> corrected(event, value))
                        .orElseGet(() -> assessment(event, event, Optional.empty())))
                .toList();
    }

    /** A correction also holds for a duplicate, but not for another record that merely has the id. */
    private Optional<byte[]> correction(InspectedRecord event) {
        return decisions().about(identity(event), event.id()).stream()
                .filter(decision -> decision.value().isPresent())
                .filter(decision -> decision.record().orElse("").endsWith(":" + DeadLetter.checksum(event.raw())))
                .reduce((earlier, later) -> later)
                .flatMap(Decision::value);
    }

    private Optional<String> identity(InspectedRecord event) {
        return decisions().all().isEmpty() && snapshot.rejections().isEmpty()
                ? Optional.empty()
                : Optional.of(DeadLetter.identity(event.raw()));
    }

    /** A command's attempt leaves no dead letter, and may have failed for another reason. */
    private Optional<Rejection> rejection(String identity) {
        return Optional.ofNullable(snapshot.rejections().get(identity))
                .map(letter -> decisions()
                        .lastRejected(identity)
                        .filter(attempt -> !attempt.precedes(letter) && !letter.inDoubt())
                        .flatMap(Decision::reason)
                        .map(letter::because)
                        .orElse(letter));
    }

    private Assessment assessment(InspectedRecord event, InspectedRecord corrected, Optional<byte[]> correction) {
        Optional<String> identity = identity(event);
        Optional<String> id = event.id().or(corrected::id);
        RecordEvidence facts = new RecordEvidence(
                corrected.evidence(),
                event.unreadable()
                        .map(why -> new Evidence(Finding.INVALID, why))
                        .orElse(event.evidence()),
                id,
                id.flatMap(known -> snapshot.consumer()),
                decisions().about(identity, id),
                decisions().readError(),
                identity.flatMap(this::rejection),
                offsets().of(event.position()),
                Optional.ofNullable(snapshot.failures().get(event.position()))
                        .or(() -> event.unreadable().filter(why -> snapshot.failedBeforeTheSink())),
                Optional.empty(),
                byConfigurations(event));
        return new Assessment(
                new InspectedRecord(event.raw(), id, event.evidence(), event.unreadable(), corrected.content()),
                correction,
                facts,
                false);
    }

    private Context byConfigurations(InspectedRecord event) {
        Finding finding = event.evidence().finding();
        if (UNWRITTEN.contains(finding) && records.wasFiltered(event.raw())) {
            return Context.FILTERED_EARLIER;
        }
        // a sink that begins at the end of its topics passes the records that arrive while it starts
        return finding == Finding.UNCOVERED
                        && offsets().reset().equals(SinkOffsets.EARLIEST)
                        && records.hadDeliveryTable(event.raw())
                ? Context.HAD_DELIVERY_TABLE
                : Context.NONE;
    }
}
