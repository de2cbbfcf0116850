package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.DeadLetterRetention;
import io.effectivelyonce.cli.status.Notice;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = "Counts the open dead letters by reason, and lists the chosen ones.",
        footer = {
            "  effectively-once dead-letters list",
            "  effectively-once dead-letters list sink-business --reason 23514 --values"
        })
final class ListDeadLettersCommand extends AbstractCommand {
    private record Open(DeadLetter deadLetter, RecordEvidence record) {

        /** Returns the reason of the last rejection, which may have been that of a re-drive. */
        String reason() {
            return record.rejection().orElseThrow().reason();
        }
    }

    @Parameters(paramLabel = "CONNECTOR", description = ALL_BY_DEFAULT)
    List<String> connectors = new ArrayList<>();

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Option(names = "--values", description = VALUES)
    boolean values;

    @Override
    int run(Cluster cluster, Report report) {
        List<Open> open = new ArrayList<>();
        boolean known = true;
        for (Sink sink : cluster.sinks(connectors)) {
            SinkEvidence evidence = selection.read(sink, report);
            List<RecordEvidence> chosen = selection.of(evidence);
            if (evidence.decisions().readError().isPresent() && !chosen.isEmpty()) {
                known = false;
                report.note("cannot-know which dead letters of " + sink.name() + " are open, so all are counted: "
                        + evidence.decisions().readError().get() + ".");
            }
            // With false, the notice is urgent only if Kafka has already removed dead letters.
            Optional<Notice> removed = DeadLetterRetention.of(sink, false).filter(Notice::urgent);
            removed.ifPresent(notice -> report.note(notice.text() + "."));
            known &= removed.isEmpty();
            chosen.stream()
                    .filter(RecordEvidence::isOpen)
                    .map(each -> new Open(evidence.queue().of(each.raw()).orElseThrow(), each))
                    .forEach(open::add);
        }
        report.field("open", open.size());
        Map<List<String>, List<Open>> groups = new LinkedHashMap<>();
        open.forEach(each -> groups.computeIfAbsent(
                        List.of(each.deadLetter().connector(), each.reason()), absent -> new ArrayList<>())
                .add(each));
        List<ReportRow> reasons = groups.values().stream()
                .sorted(Comparator.comparingInt(group -> -group.size()))
                .map(ListDeadLettersCommand::summary)
                .toList();
        report.table("reasons", reasons);
        if (selection.isGiven() || values) {
            report.table("events", open.stream().map(this::row).toList());
        }
        return ExitCodes.okIf(open.isEmpty() && known && !selection.wasIncomplete());
    }

    private static ReportRow summary(List<Open> group) {
        DeadLetter oldest = group.stream()
                .map(Open::deadLetter)
                .min(Comparator.comparingLong(
                        deadLetter -> deadLetter.original().timestamp()))
                .orElseThrow();
        return new ReportRow()
                .cell("connector", oldest.connector())
                .cell("open", group.size())
                .cell("oldest", RecordPosition.of(oldest.original()))
                .cell("time", Instant.ofEpochMilli(oldest.original().timestamp()))
                .below("why", group.get(0).reason());
    }

    private ReportRow row(Open open) {

        ReportRow row = open.record()
                .row()
                .cell("connector", open.deadLetter().connector())
                .cell("outcome", open.record().state())
                .below("why", values ? open.deadLetter().message() : open.reason());
        return values ? open.record().inspected().addValuesTo(row) : row;
    }
}
