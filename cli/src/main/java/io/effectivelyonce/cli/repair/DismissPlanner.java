package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.repair.ChosenRecords.Purpose;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Plans to close the chosen dead letters without applying them, and then to apply the records that waited for them. */
public record DismissPlanner(RepairRequest request, DeadLetterSelection selection) implements Planner {

    @Override
    public Plan plan(Supplier<ReportTable> events) {
        ChosenRecords chosen = ChosenRecords.of(request.sink(), selection, Purpose.DISMISS);
        return chosen.planIfDecisionsAreKnown(() -> plan(chosen, events));
    }

    private Plan plan(ChosenRecords chosen, Supplier<ReportTable> events) {
        Sink sink = request.sink();
        SinkEvidence evidence = chosen.evidence();
        List<Assessment> named = withoutDeadLetter(evidence);
        Set<HeldRecord> rows = chosen.withoutUnnamedWaiting(sink);
        OpenRecords records = new OpenRecords(
                evidence,
                sink.reader(),
                chosen.sequences(),
                chosen.deadLetters(),
                named.stream()
                        .filter(each ->
                                Purpose.DISMISS.isDue(each) && each.hold().isEmpty())
                        .toList(),
                chosen.sequences().all().stream().filter(rows::contains).toList());
        try (ReportTable table = events.get()) {
            records.read()
                    .forEach(item -> table.add(item.record()
                            .map(record -> row(record.evidence()))
                            .orElseGet(
                                    () -> item.reportRow().cell("afterwards", "it is lost, as Kafka has removed it"))));
        }
        BlockedKeys keys = new BlockedKeys(request, chosen);
        int waitingRecords =
                chosen.sequences().without(rows).readyAmong(keys.keys()).size();
        if (records.size() == 0 && waitingRecords == 0) {
            return keys.finishAfter(noneIsOpen(chosen, named));
        }
        List<Step> steps = new ArrayList<>(List.of(new Step.RequireDecisions()));
        if (keys.keys().isEmpty()) {
            steps.add(new Step.Dismiss(records));
            if (keys.summary().isPresent()) {
                // The JSON of a dismissal that may stop or resume the connector always has this member.
                steps.add(new Step.Print(report -> report.json("outcomes", List.of())));
            }
        } else {
            steps.add(new Step.StartTask(TaskPurpose.REPAIR, /* appliesTooOld= */ false));
            steps.add(new Step.Dismiss(records));
            steps.add(keys.writeBacklog());
        }
        steps.addAll(keys.finish());
        return Plan.of(List.of(), summary(records.size(), waitingRecords, keys), steps);
    }

    /** A record that is named with --record can be dismissed without a dead letter, for example if it was skipped. */
    private List<Assessment> withoutDeadLetter(SinkEvidence evidence) {
        List<RecordPosition> named = new ArrayList<>(selection.search().recordPositions());
        evidence.queue().wanted().forEach(each -> named.remove(each.original()));
        return named.stream()
                .filter(position ->
                        request.sink().topics().contains(position.partition().topic()))
                .flatMap(position -> request.sink().reader().find(position).stream())
                .flatMap(record -> evidence.assess(List.of(record)).stream())
                .toList();
    }

    /** A run that has dismissed a blocking record has also applied the records that waited for it. */
    private Plan noneIsOpen(ChosenRecords chosen, List<Assessment> named) {
        Map<RecordState, Long> states = new TreeMap<>(chosen.states());
        named.forEach(each -> states.merge(each.state(), 1L, Long::sum));
        Predicate<RecordState> isLeftByEarlierRun = state -> state == RecordState.DISMISSED
                || (state.isDone()
                        && request.sink().inspector().preservesKeyOrder()
                        && states.containsKey(RecordState.DISMISSED));
        return chosen.noneIsOpen(states, isLeftByEarlierRun);
    }

    private static String summary(int count, int waitingRecords, BlockedKeys keys) {
        List<String> parts = new ArrayList<>();
        if (count > 0) {
            parts.add("close " + (count == 1 ? "this record" : "these " + count + " records")
                    + " without applying or undoing anything");
        }
        if (waitingRecords > 0) {
            parts.add("apply "
                    + (waitingRecords == 1 ? "the waiting record" : "the " + waitingRecords + " waiting records")
                    + " from this machine");
        }
        keys.summary().ifPresent(parts::add);
        return String.join(", then ", parts);
    }

    private ReportRow row(RecordEvidence record) {
        boolean recorded = record.consumerName().isPresent();
        String again = request.sink().inspector().table().isPresent()
                ? "tries it again, because it has no event ID by which the sink could identify it"
                : "tries it again, because this sink stores no event IDs";
        return request.rowOf(record, selection.search())
                .cell("afterwards", "a replay " + (recorded ? "skips it" : again))
                .field("replay", recorded ? "passes it" : again);
    }
}
