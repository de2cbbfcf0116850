package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "dismiss",
        description = "Closes dead letters without applying them, so that no replay applies them either.",
        footer = "  effectively-once dead-letters dismiss sink-business --record orders:2:41 \\%n    --execute")
final class DismissCommand extends AbstractRepairCommand {

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Mixin
    FileTargetOptions fileTarget = new FileTargetOptions();

    @Override
    int repair() {
        fileTarget.check(sink, steps, report);
        SinkEvidence evidence = selection.readToChange(sink, report);
        DeadLetterEvidence deadLetters = new DeadLetterEvidence(evidence, sink.reader());
        List<Rejection> queued = selection.matching(deadLetters, DismissCommand::isDue);
        List<RecordEvidence> named = withoutDeadLetter(evidence).toList();
        named.forEach(each -> selection.states.merge(each.state(), 1L, Long::sum));
        List<RecordEvidence> others =
                named.stream().filter(DismissCommand::isDue).toList();
        Supplier<Stream<RecordEvidence>> due = () -> Stream.concat(deadLetters.withContents(queued), others.stream());
        try (ReportTable table = report.beginSummary("events", row -> false)) {
            due.get().forEach(each -> table.add(row(each)));
        }
        int count = queued.size() + others.size();
        if (count == 0) {
            return selection.noneIsOpen(RecordState.DISMISSED::equals, report);
        }
        String these = count == 1 ? "this record" : "these " + count + " records";
        if (execute.confirms("close " + these + " without applying or undoing anything", report)) {
            sink.requireWorkersPlugins();
            steps.requireDecisions();
            AtomicInteger done = new AtomicInteger();
            due.get().forEach(each -> {
                String problem =
                        "A replay will try " + each.position() + " again, because its event id can't be stored: ";
                repairs(evidence).dismiss(each).ifPresent(why -> report.message(problem + why));
                report.progress("Dismissing", done.incrementAndGet(), count);
            });
            report.field("dismissed", count);
        }
        return ExitCodes.OK;
    }

    private static boolean isDue(RecordEvidence record) {
        return record.isOpen()
                || record.isMissing()
                || (record.state() == RecordState.DISMISSED
                        && record.interruptedDismissal().isPresent());
    }

    /** A record that is named with --record can be dismissed without a dead letter, for example if it was skipped. */
    private Stream<RecordEvidence> withoutDeadLetter(SinkEvidence evidence) {
        List<RecordPosition> named = new ArrayList<>(selection.search.recordPositions());
        evidence.queue().wanted().forEach(queued -> named.remove(queued.original()));
        return named.stream()
                .filter(position -> sink.topics().contains(position.partition().topic()))
                .flatMap(position -> sink.reader().find(position).stream())
                .flatMap(record -> evidence.assess(List.of(record)).stream());
    }

    private ReportRow row(RecordEvidence record) {
        boolean recorded = record.consumerName().isPresent();
        String again = sink.inspector().table().isPresent()
                ? "tries it again, because it has no event id by which the sink could recognise it"
                : "tries it again, because this sink stores no event ids";
        return withKey(record.row(), record, selection.search)
                .cell("afterwards", "a replay " + (recorded ? "skips it" : again))
                .field("replay", recorded ? "passes it" : again);
    }
}
