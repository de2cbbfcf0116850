package io.effectivelyonce.cli.command;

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
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = "Counts the open dead letters by reason, and lists the chosen ones.",
        footer = {
            "  effectively-once dead-letters list",
            "  effectively-once dead-letters list sink-business --reason 23514 --values"
        })
final class ListDeadLettersCommand extends AbstractQueryCommand {
    /**
     * The dead letters of a connector are counted by the reason of their last rejection, which may have been that of a
     * re-drive.
     */
    private record Cause(String connector, String reason) {}

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Override
    int run(Cluster cluster, Report report) {
        Map<Cause, List<ConsumerRecord<byte[], byte[]>>> byCause = new LinkedHashMap<>();
        List<ReportRow> events = new ArrayList<>();
        boolean known = true;
        for (Sink sink : cluster.sinks(connectors)) {
            SinkEvidence evidence = selection.read(sink, report);
            List<RecordEvidence> chosen = selection.of(evidence);
            if (evidence.decisions().readError().isPresent() && !chosen.isEmpty()) {
                known = false;
                report.message("cannot-know which dead letters of " + sink.name() + " are open, so all are counted: "
                        + evidence.decisions().readError().get() + ".");
            }
            // Without open dead letters, the notice is urgent only if Kafka has already removed dead letters.
            Optional<Notice> removed = DeadLetterRetention.of(sink, /* hasOpenDeadLetters= */ false)
                    .filter(Notice::urgent);
            removed.ifPresent(notice -> report.message(notice.text() + "."));
            known &= removed.isEmpty() && evidence.queue().withoutHeaders() == 0;
            for (RecordEvidence open :
                    chosen.stream().filter(RecordEvidence::isOpen).toList()) {
                Cause cause =
                        new Cause(sink.name(), open.rejection().orElseThrow().reason());
                byCause.computeIfAbsent(cause, absent -> new ArrayList<>()).add(open.raw());
                String why = values ? evidence.queue().messageOf(open.raw()) : cause.reason();
                ReportRow row = open.row()
                        .cell("connector", sink.name())
                        .cell("outcome", open.state())
                        .below("why", why);
                events.add(values ? sink.records().addValues(row, open.raw()) : row);
            }
        }
        report.field("open", events.size());
        List<ReportRow> reasons = byCause.entrySet().stream()
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .map(group -> summary(group.getKey(), group.getValue()))
                .toList();
        report.table("reasons", reasons);
        if (selection.isGiven() || values) {
            report.table("events", events);
        }
        if (!events.isEmpty() && !values) {
            report.message("Add --values to see the records and their whole errors. If a value is wrong, dead-letters"
                    + " redrive takes the corrected one with --value-file; see docs/runbook/dead-letters.md.");
        }
        return ExitCodes.okIf(events.isEmpty() && known);
    }

    private static ReportRow summary(Cause cause, List<ConsumerRecord<byte[], byte[]>> records) {
        ConsumerRecord<?, ?> oldest = Collections.min(records, Comparator.comparingLong(ConsumerRecord::timestamp));
        return new ReportRow()
                .cell("connector", cause.connector())
                .cell("open", records.size())
                .cell("oldest", RecordPosition.of(oldest))
                .cell("time", Instant.ofEpochMilli(oldest.timestamp()))
                .below("why", cause.reason());
    }
}
