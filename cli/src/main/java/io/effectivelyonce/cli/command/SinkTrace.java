package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.SharedVersionComparison;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Builds the output rows of {@code trace}, which show the outcome of each selected record in one sink.
 *
 * <p>An event has expired if Kafka has removed its record.
 *
 * @param search the operator's selection, by position, key or event ID
 * @param values whether the rows also show the records' values
 */
record SinkTrace(Sink sink, EventSearch search, boolean values) {
    /** This bounds the memory if a wrong event.id.from gives very many records one ID. */
    private static final int MAX_RELATED = 5 * EventSearch.MAX_RESULTS;

    /** The order in which {@code verify} reads records, so that both subcommands take the same one for the first. */
    private static final Comparator<RecordPosition> READING_ORDER = Comparator.comparing(
                    (RecordPosition position) -> position.partition().topic())
            .thenComparingInt(position -> position.partition().partition())
            .thenComparingLong(RecordPosition::offset);

    /**
     * Returns a row for each record, and for each selected event of which only a dead letter, a decision or a claim is
     * left.
     */
    List<ReportRow> rows(List<ConsumerRecord<byte[], byte[]>> found) {
        Map<RecordPosition, ConsumerRecord<byte[], byte[]>> records = new LinkedHashMap<>();
        found.forEach(record -> records.put(RecordPosition.of(record), record));
        // A dead letter contains its original record, so a selected record may be found in the dead letter queue too.
        SinkEvidence evidence = new SinkEvidence(
                sink,
                original -> records.containsKey(RecordPosition.of(original))
                        || search.chooses(original, List.of(sink.records())));
        List<Rejection> onlyQueued = evidence.queue().wanted().stream()
                .filter(each -> !records.containsKey(each.original()))
                .toList();
        onlyQueued.forEach(each -> search.countInMemory(each.bytes()));
        DeadLetterPages.read(sink.reader(), onlyQueued)
                .flatMap(List::stream)
                .forEach(each -> records.putIfAbsent(RecordPosition.of(each.original()), each.original()));
        List<ReportRow> rows = new ArrayList<>();
        Set<String> idsWithoutRecord = new LinkedHashSet<>(search.ids(sink.records()));
        List<Assessment> assessed =
                new SharedVersionComparison(sink, evidence).compareWithEarlier(assessWithRelated(evidence, records));
        for (Assessment each : assessed) {
            rows.add(rowWithAdvice(each));
            each.id().ifPresent(idsWithoutRecord::remove);
        }
        rows.addAll(rowsOfExpiredEvents(evidence, records.keySet(), idsWithoutRecord));
        return rows;
    }

    private ReportRow rowWithAdvice(Assessment record) {
        Optional<String> unreadable = record.evidence().inspected().unreadable();
        ReportRow row = row(Optional.of(record.position()), record)
                .below("invalid", unreadable.filter(why -> !record.why().contains(why)))
                .below("held", waitingRecordsOf(record))
                .below("first", new RepairAdvice(record).precaution(sink.name()))
                .below("next", new RepairAdvice(record).fix(sink.name()));
        new RepairAdvice(record).alternative(sink.name()).ifPresent(other -> row.below("or", other));
        return values ? sink.records().addValues(row, record.raw()) : row;
    }

    private static Optional<String> waitingRecordsOf(Assessment record) {
        return record.hold()
                .filter(row -> record.evidence().heldBehind().isEmpty())
                .map(row -> "it blocks its key; waiting records: "
                        + (record.evidence().sink().holds().of(row.key()).size() - 1));
    }

    /**
     * Returns the rows of the selected events whose records Kafka has removed: first those with a decision, and then
     * those that only the sink's table knows.
     *
     * @param found the records that have their rows already
     * @param idsWithoutRecord the selected IDs that none of those records has
     */
    private List<ReportRow> rowsOfExpiredEvents(
            SinkEvidence evidence, Set<RecordPosition> found, Set<String> idsWithoutRecord) {
        List<ReportRow> rows = new ArrayList<>();
        Set<RecordPosition> described = new HashSet<>(found);
        Set<String> idsLeft = new LinkedHashSet<>(idsWithoutRecord);
        for (Decision decision : evidence.decisions().all()) {
            Optional<RecordPosition> position = decision.position();
            // REJECTED means that the CLI wrote the record, and the sink rejected it.
            if (position.isEmpty() || decision.kind() == Decision.Kind.REJECTED) {
                continue;
            }
            boolean isSelected = search.recordPositions().contains(position.get())
                    || decision.eventId().filter(idsLeft::contains).isPresent();
            if (isSelected && described.add(position.get())) {
                evidence.expired(decision.recordFingerprint(), decision.eventId())
                        .ifPresent(record -> rows.add(row(position, record)));
                decision.eventId().ifPresent(idsLeft::remove);
            }
        }
        idsLeft.forEach(id -> evidence.expired(Optional.empty(), Optional.of(id))
                .ifPresent(record -> rows.add(row(Optional.empty(), record))));
        return rows;
    }

    /**
     * Returns the evidence for the selected records, in their order. A claim doesn't say which record has made it. So
     * if any of them has a claim, they are assessed again, together with the related records, which have the same event
     * IDs.
     */
    private List<Assessment> assessWithRelated(
            SinkEvidence evidence, Map<RecordPosition, ConsumerRecord<byte[], byte[]>> selected) {
        List<Assessment> alone = evidence.assess(List.copyOf(selected.values()));
        List<Assessment> claimed = alone.stream().filter(Assessment::isClaimed).toList();
        if (claimed.isEmpty()) {
            return alone;
        }
        Set<String> ids = new HashSet<>();
        claimed.forEach(record -> record.id().ifPresent(ids::add));
        // If a claim is older than --since, the record that has made it may be older too.
        Instant since = claimed.stream().anyMatch(record -> record.evidence().isClaimedBefore(search.since()))
                ? Instant.EPOCH
                : search.since();
        boolean areAllRelatedSelected =
                since.equals(search.since()) && search.ids(sink.records()).containsAll(ids);
        Map<RecordPosition, ConsumerRecord<byte[], byte[]>> related = new TreeMap<>(READING_ORDER);
        if (!areAllRelatedSelected) {
            sink.reader().forEach(sink.reader().ranges(sink.topics(), since), record -> {
                if (related.size() < MAX_RELATED
                        && sink.records().id(record).filter(ids::contains).isPresent()) {
                    search.countInMemory(RecordPosition.bytesOf(record));
                    related.put(RecordPosition.of(record), record);
                }
            });
        }
        related.putAll(selected);
        Map<RecordPosition, Assessment> judged = new HashMap<>();
        evidence.assess(List.copyOf(related.values())).forEach(record -> judged.put(record.position(), record));
        return selected.keySet().stream().map(judged::get).toList();
    }

    /** Returns the row that says why the sink's servers could not be queried. */
    ReportRow failure(String reason) {
        return row(Optional.empty(), RecordState.CANNOT_KNOW)
                .below("id", null)
                .below("at", null)
                .below("why", reason);
    }

    private ReportRow row(Optional<RecordPosition> position, Assessment record) {
        String why = record.why();
        String decisions = record.evidence().decisions().stream()
                .map(Decision::toString)
                .filter(decision -> !why.contains(decision))
                .collect(Collectors.joining("; "));
        return row(position, record.state())
                .below("id", record.id())
                .below("at", record.at())
                .below("why", why)
                .below("decisions", decisions);
    }

    private ReportRow row(Optional<RecordPosition> position, RecordState state) {
        return new ReportRow()
                .cell("connector", sink.name())
                .cell("record", position)
                .cell("outcome", state);
    }
}
