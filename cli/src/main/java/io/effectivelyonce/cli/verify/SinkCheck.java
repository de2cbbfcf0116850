package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.evidence.Judgement;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.RepairAdvice;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.Retention;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.Health;
import io.effectivelyonce.cli.status.RemovedRecords;
import io.effectivelyonce.cli.status.SharedNames;
import io.effectivelyonce.cli.verify.Tally.Outcome;
import io.effectivelyonce.cli.verify.Tally.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Checks the records that a sink got or handled in a period, and all older ones that are still open. The {@link SinkEvidence} judges each. */
final class SinkCheck {
    /** If a followed table has more changed keys than this, all its rows are compared. */
    private static final int MOST_KEYS = 100_000;

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    private final Verification run;
    private final Sink sink;
    private final Tally tally;
    private final Instant since;
    private final SupersededRecords superseded;
    private final Map<String, FollowedTable> followed = new TreeMap<>();
    private final Map<String, Set<String>> changedKeys = new TreeMap<>();

    SinkCheck(Verification run, Sink sink, Tally tally, Instant since) {
        this.run = run;
        this.sink = sink;
        this.tally = tally;
        this.since = since;
        this.superseded = new SupersededRecords(sink, tally);
    }

    /** Returns whether the sink's topics have ever had a record. */
    boolean run(List<Connector> pipeline) {
        SharedNames.of(sink).ifPresent(shared -> tally.fail("the records that another connector takes", shared.text()));
        List<OffsetRange> all = sink.ranges();
        if (sink.topics().isEmpty()) {
            tally.fail("all of it", "No topic matches its topics.regex");
        }
        for (String topic : sink.topics()) {
            OptionalLong end = all.stream()
                    .filter(range -> range.partition().topic().equals(topic))
                    .mapToLong(OffsetRange::until)
                    .max();
            if (end.isEmpty()) {
                tally.fail("the topic " + topic, "The topic " + topic + " doesn't exist");
            } else if (end.getAsLong() == 0) {
                tally.leaveOut("the topic " + topic + ", which has never had a record");
            }
            FollowedTable.withoutClaims(sink, topic, pipeline).ifPresent(table -> followed.put(topic, table));
        }
        new RemovedRecords(sink, all, sink.commits())
                .lost()
                .forEach(gap -> lost(gap, "before the sink had finished it"));
        SinkEvidence evidence = new SinkEvidence(sink, original -> original.timestamp() < since.toEpochMilli());
        evidence.queue().requireWhole();
        List<OffsetRange> ranges = sink.reader().ranges(sink.topics(), since).stream()
                .flatMap(period -> all.stream()
                        .filter(whole -> whole.partition().equals(period.partition()))
                        .map(whole -> widened(period, whole, evidence)))
                .toList();
        evidence.read(ranges, this::count);
        Predicate<RecordPosition> older = position -> ranges.stream().noneMatch(range -> range.contains(position));
        evidence.deadLetters().stream()
                .filter(each -> each.isOpen() && older.test(each.position()))
                .forEach(this::count);
        evidence.openSkips(sink.reader()).stream()
                .filter(older)
                .forEach(skipped -> sink.reader()
                        .find(skipped)
                        .ifPresentOrElse(
                                record -> evidence.assess(List.of(record)).forEach(this::count),
                                () -> lost(skipped.range(), "after it was skipped")));
        superseded.settle(ranges);
        if (sink.inspector().requestsInDoubt().stream()
                .flatMap(requests -> requests.list().stream())
                .anyMatch(request -> request.since().isBefore(since))) {
            tally.fail(
                    "older requests in doubt",
                    "Requests are in doubt; see: effectively-once unknown list " + sink.name());
        }
        followed.values().stream()
                .filter(table -> !changedKeys.containsKey(table.topic()))
                .forEach(table -> tally.leaveOut("the table " + table.source()
                        + ", whose rows without a record in the period only --rows compares"));
        changedKeys.forEach((topic, keys) -> {
            tally.leaveOut("the records of " + topic + ", whose rows were compared instead");
            run.compare(followed.get(topic), Optional.of(keys).filter(few -> few.size() < MOST_KEYS));
        });
        return all.stream().anyMatch(range -> range.until() > 0);
    }

    /** Lets a partition's range also cover the older records that the sink has yet to read, or has handled only in the period. */
    private OffsetRange widened(OffsetRange period, OffsetRange whole, SinkEvidence evidence) {
        String topic = whole.partition().topic();
        if (since.isAfter(Instant.EPOCH)
                && whole.from() > 0
                && period.from() <= whole.from()
                && Retention.of(topic, sink.admin())
                        .filter(retention -> retention.reaches(since))
                        .isEmpty()) {
            tally.fail(
                    "the beginning of the period in " + topic,
                    "Kafka may have removed records of this period from " + topic + "; begin later with --since");
        }
        long from = Math.min(period.from(), evidence.offsets().start(whole));
        for (long step = 1; from > whole.from(); step *= 2) {
            OffsetRange before = whole.notBefore(from - step).before(from);
            for (RecordEvidence probe : evidence.assess(sink.reader().firstOfEach(List.of(before)))) {
                if (!probe.isMissing() && probe.at().filter(since::isBefore).isEmpty()) {
                    return whole.notBefore(probe.position().offset() + 1);
                }
            }
            from = before.from();
        }
        return whole;
    }

    private void lost(OffsetRange gap, String when) {
        tally.add(
                new Outcome(Standing.WRONG, Health.State.LOST, "missing"),
                gap.size(),
                () -> new Tally.Example(
                        gap.text(),
                        Optional.empty(),
                        "Kafka removed this " + when + ", and no command can repair this",
                        Optional.of(RemovedRecords.REMEDY),
                        "effectively-once acknowledge " + sink.name(),
                        Map.of()));
    }

    private void count(RecordEvidence record) {
        run.rate.take(1);
        ConsumerRecord<byte[], byte[]> raw = record.raw();
        Judgement judgement = record.judgement();
        if (judgement.gap() == Judgement.Gap.UNRECORDED && followed.containsKey(raw.topic())) {
            Set<String> keys = changedKeys.computeIfAbsent(raw.topic(), absent -> new HashSet<>());
            if (keys.size() < MOST_KEYS) {
                keys.add(sink.records().key(raw).orElse(""));
            }
            return;
        }
        if (superseded.take(record)) {
            return;
        }
        if (judgement.gap() == Judgement.Gap.UNRECORDED
                && record.isPassed()
                && record.consumer().isPresent()) {
            tally.leaveOut("records from before the rows of its table, which began later or has lost its older rows");
        }
        Outcome outcome = outcome(record, judgement);
        if (outcome.standing() == Standing.WRONG
                || outcome.standing() == Standing.DOUBTFUL
                || outcome.word() == RecordState.REJECTED) {
            Map<String, String> values = new TreeMap<>();
            values.put("key", Texts.of(raw.key()));
            values.put("value", Texts.of(raw.value()));
            tally.add(
                    outcome,
                    1,
                    () -> new Tally.Example(
                            record.position().toString(),
                            record.id(),
                            judgement.why(),
                            new RepairAdvice(record).precaution(sink.name()),
                            new RepairAdvice(record).remedy(sink.name()).orElse(""),
                            values));
        } else {
            tally.add(outcome, 1);
        }
    }

    private Outcome outcome(RecordEvidence record, Judgement judgement) {
        RecordState state = judgement.state();
        boolean overdue = record.raw().timestamp() < since.toEpochMilli();
        if (state == RecordState.APPLIED
                && record.isClaimed()
                && !overdue
                && record.at().filter(since.minus(CLOCK_SKEW)::isAfter).isPresent()) {
            // its claim is that of a record from before the period, with whose value it was not compared
            return new Outcome(Standing.PENDING, RecordState.DUPLICATE, "duplicate");
        }
        return switch (state) {
            case APPLIED, DUPLICATE, SUPERSEDED, FILTERED, DISMISSED ->
                new Outcome(Standing.CORRECT, state, Texts.word(state));
            case REJECTED -> new Outcome(overdue ? Standing.WRONG : Standing.CORRECT, state, "rejected");
            case NOT_READ_YET -> new Outcome(overdue ? Standing.WRONG : Standing.PENDING, state, "waiting");
            case FAILED -> new Outcome(Standing.WRONG, state, "waiting");
            case CONFLICTING -> new Outcome(Standing.WRONG, state, "duplicate");
            case NOT_APPLIED, UNKNOWN, CANNOT_KNOW ->
                switch (judgement.gap()) {
                    case MISSING -> new Outcome(Standing.WRONG, state, "missing");
                    case UNRECORDED ->
                        new Outcome(
                                sink.connector().hasNoLiveTask() && !record.isPassed()
                                        ? Standing.DOUBTFUL
                                        : Standing.UNCHECKABLE,
                                state,
                                "cannot-know");
                    case NONE -> new Outcome(Standing.DOUBTFUL, state, "cannot-know");
                };
        };
    }
}
