package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.FirstRecordSearch;
import io.effectivelyonce.cli.evidence.HeldRecordReader;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.SharedVersionComparison;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.EmptyTopics;
import io.effectivelyonce.cli.status.Health;
import io.effectivelyonce.cli.status.RemovedRecords;
import io.effectivelyonce.cli.status.SharedConsumerCheck;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks the records that a sink has received or handled in a period, and all older records that have no final outcome.
 *
 * <p>This class reads the records, and {@link RecordCounter} grades each of them. {@code tally.fail} and the grades
 * WRONG and UNKNOWN fail the run, whereas {@code tally.leaveOut} only reports what wasn't checked.
 */
final class SinkCheck {
    private final Verification verification;
    private final Sink sink;
    private final Tally tally;
    private final Instant since;
    private final CopiedTables copiedTables;

    SinkCheck(Verification verification, Sink sink, Tally tally, Instant since) {
        this.verification = verification;
        this.sink = sink;
        this.tally = tally;
        this.since = since;
        this.copiedTables = new CopiedTables(verification, sink, tally);
    }

    /** Returns whether a topic of the sink has had a record, or waits for the first one of a known source. */
    boolean run() {
        SharedConsumerCheck.conflict(sink)
                .ifPresent(why -> tally.fail("the records that another connector reads", why));
        List<OffsetRange> all = sink.ranges();
        EmptyTopics empty =
                new EmptyTopics(sink, all, () -> CapturedTables.topicsOf(verification.pipeline, verification.cluster));
        checkTopics(empty);
        new RemovedRecords(sink)
                .lost()
                .forEach(gap -> lost(gap, "before the sink had finished it" + RemovedRecords.OTHER_CAUSE));

        SinkEvidence evidence = readEvidence();
        List<OffsetRange> ranges = new RangesToCheck(sink, evidence, tally, since).within(all);
        List<RequestsInDoubt.Request> inDoubt =
                sink.inspector().requestsInDoubt().map(RequestsInDoubt::list).orElse(List.of());
        Set<String> idsInDoubt =
                inDoubt.stream().map(RequestsInDoubt.Request::eventId).collect(Collectors.toSet());

        RecordCounter counter = new RecordCounter(sink, tally, since, copiedTables, idsInDoubt);
        Consumer<Assessment> count = record -> {
            verification.rate.acquire(1);
            counter.count(record);
        };
        checkPeriod(ranges, evidence, count);
        checkOlderRecords(ranges, evidence, count);
        counter.finish(ranges);

        reportOlderRequests(inDoubt);
        // For a table that is copied without event IDs, the counter has only collected the keys of the records.
        copiedTables.compareChangedRows();
        return all.stream().anyMatch(range -> range.until() > 0)
                || empty.names().stream().anyMatch(empty::hasSource);
    }

    /** Reports missing and empty topics, and looks up the source table of each topic. */
    private void checkTopics(EmptyTopics empty) {
        if (sink.topics().isEmpty()) {
            tally.fail("all of it", "No topic matches its topics.regex");
        }
        empty.problemIfLeftToSource(empty::hasSource).ifPresent(tally::addProblem);
        empty.names().forEach(topic -> tally.leaveOut("the topic " + topic + ", which has never had a record"));
        sink.topics().forEach(copiedTables::lookUpSourceTable);
    }

    /**
     * The evidence notes the dead letters whose records the period may not contain, so that they can be checked. These
     * are the older ones, and the restamped ones, whose timestamp may be that of the dead letter queue.
     */
    private SinkEvidence readEvidence() {
        SinkEvidence evidence = new SinkEvidence(
                sink, original -> original.timestamp() < since.toEpochMilli() || RecordPosition.isRestamped(original));
        evidence.queue().requireWhole();
        evidence.decisions().uncheckedSkips().ifPresent(tally::leaveOut);
        return evidence;
    }

    /**
     * Counts the records of the ranges. Three further checks watch them for updates that were dropped as stale: because
     * the producer's versions have begun again ({@code stale}), because {@code version.from} has changed
     * ({@code source}), or because a deleted key is used again ({@code recreated}).
     */
    private void checkPeriod(List<OffsetRange> ranges, SinkEvidence evidence, Consumer<Assessment> count) {
        SharedVersionComparison versions = new SharedVersionComparison(sink, evidence);
        versions.readBefore(ranges, verification.rate::acquire);
        StalePeriodCheck stale = new StalePeriodCheck(sink, versions);
        Optional<VersionSourceCheck> source = VersionSourceCheck.of(sink, evidence);
        Optional<RecreatedKeyCheck> recreated = RecreatedKeyCheck.of(verification, sink, evidence);
        new FirstRecordSearch(sink, evidence, since).read(ranges, assessed -> {
            Assessment record = versions.compare(assessed);
            stale.add(record);
            source.ifPresent(check -> check.add(record));
            recreated.ifPresent(check -> check.add(record));
            count.accept(record);
        });
        stale.finish(ranges, tally);
        source.ifPresent(check -> check.finish(since, tally));
        recreated.ifPresent(check -> check.finish(ranges, tally));
    }

    /** Counts the open dead letters, the held records and the pending skips that lie outside of the checked ranges. */
    private void checkOlderRecords(List<OffsetRange> ranges, SinkEvidence evidence, Consumer<Assessment> count) {
        Predicate<RecordPosition> older = position -> ranges.stream().noneMatch(range -> range.contains(position));
        new DeadLetterEvidence(evidence, sink.reader()).assess(each -> {
            if (each.isOpen() && older.test(each.position())) {
                count.accept(each);
            }
        });
        new HeldRecordReader(evidence, sink.reader()).withoutDeadLetter().forEach(held -> {
            RecordPosition position = Holds.positionOf(held.row());
            if (held.record().isEmpty()) {
                lostWhileHeld(position, Holds.dismissalOf(held.row(), sink).toString());
            } else if (older.test(position)) {
                count.accept(held.record().get());
            }
        });
        evidence.pendingSkips(sink.reader()).stream()
                .filter(older)
                .forEach(skipped -> sink.reader()
                        .find(skipped)
                        .ifPresentOrElse(
                                record -> evidence.assess(List.of(record)).forEach(count),
                                () -> lost(skipped.range(), "after it was skipped")));
    }

    private void reportOlderRequests(List<RequestsInDoubt.Request> inDoubt) {
        if (inDoubt.stream().anyMatch(request -> request.since().isBefore(since))) {
            tally.fail(
                    "older " + sink.deliveryKind().pluralInDoubt(),
                    (sink.deliveryKind() == DeliveryKind.MAIL ? "Emails" : "Requests") + " are in doubt; see: "
                            + PrintedCommand.of("unknown list", sink.name()));
        }
    }

    private void lostWhileHeld(RecordPosition position, String fix) {
        String why = "it blocks its key, and Kafka has removed both the record and its dead letter";
        String first = "if its producer can't republish the event with the same ID, discard the event";
        tally.add(Grade.WRONG, Health.State.LOST, 1, new Example(position.toString(), "", why, first, fix));
    }

    private void lost(OffsetRange gap, String when) {
        String why = "Kafka removed this " + when + ". If an event is missing, no command can repair this";
        String fix = PrintedCommand.of("acknowledge", sink.name()).toString();
        Example example = new Example(gap.text(), "", why, RemovedRecords.FIX, fix);
        tally.add(Grade.WRONG, Health.State.LOST, gap.size(), example);
    }
}
