package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetterPages;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.HeldRecordReader;
import io.effectivelyonce.cli.evidence.Holds;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.repair.DeadLetterSelection;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.DeadLetterRetention;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = "Counts open dead letters by reason, and lists blocked keys and the selected dead letters.",
        footer = {
            "  effectively-once dead-letters list",
            "  effectively-once dead-letters list sink-business --reason 23514 --values"
        })
final class ListDeadLettersCommand extends AbstractQueryCommand {
    /**
     * The dead letters of a connector are counted by the reason of their last rejection, which may have been that of a
     * redrive.
     */
    private record Cause(String connector, String reason) {}

    /**
     * An open dead letter, without its contents.
     *
     * @param waits whether it is a waiting record, which is counted with its blocking record and not by its reason
     */
    private record Open(
            Sink sink, Rejection rejection, Optional<String> id, RecordState state, long timestamp, boolean waits) {
        ReportRow row(String why) {
            return new ReportRow()
                    .cell("record", rejection.original())
                    .cell("id", id)
                    .cell("connector", sink.name())
                    .cell("outcome", state)
                    .below("why", why);
        }
    }

    @Mixin
    DeadLetterSelection selection = new DeadLetterSelection();

    @Override
    int run(Cluster cluster, Report report) {
        Map<Sink, List<Open>> bySink = new LinkedHashMap<>();
        List<ReportRow> held = new ArrayList<>();
        boolean known = true;
        for (Sink sink : cluster.sinks(connectors)) {
            List<Open> open = new ArrayList<>();
            DeadLetterSelection.Queue queue = selection.read(sink);
            queue.notes().forEach(report::message);
            SinkEvidence evidence = queue.evidence();
            DeadLetterSelection.Found found = selection.assess(sink, evidence, each -> {
                if (each.isOpen()) {
                    open.add(new Open(
                            sink,
                            each.rejection().orElseThrow(),
                            each.id(),
                            each.state(),
                            each.raw().timestamp(),
                            each.hold().isPresent() && each.evidence().isWaiting()));
                }
            });
            open.sort(
                    Comparator.comparingLong(each -> each.rejection().original().offset()));
            bySink.put(sink, open);
            if (sink.holdsKeys() || !open.isEmpty()) {
                held.addAll(heldKeys(sink, evidence, selection.rows(sink, evidence, found)));
            }
            if (evidence.decisions().readError().isPresent() && !found.states().isEmpty()) {
                known = false;
                report.message("cannot-know which dead letters of " + sink.name() + " are open, so all are counted: "
                        + evidence.decisions().readError().get() + ".");
            }
            Optional<String> removed = DeadLetterRetention.removed(sink, DeadLetterQueue.ranges(sink));
            removed.ifPresent(text -> report.message(text + "."));
            known &= removed.isEmpty() && evidence.queue().withoutHeaders() == 0;
        }
        List<Open> all = bySink.values().stream().flatMap(List::stream).toList();
        report.field("open", all.size());
        report.table("reasons", reasons(all));
        if (!held.isEmpty()) {
            report.caption("Blocked keys, each with its blocking record (head) and the number of waiting records"
                    + " (followers):");
        }
        report.summary("held", held, row -> false);
        if (values) {
            try (ReportTable events = report.beginTable("events")) {
                bySink.forEach((sink, open) -> addWithValues(sink, open, events));
            }
        } else if (selection.isGiven()) {
            try (ReportTable events = report.beginTable("events")) {
                all.forEach(each -> events.add(each.row(each.rejection().reason())));
            }
        }
        if (!all.isEmpty() && !values) {
            report.message("Add --values to see the records and their full errors. To correct a value, use dead-letters"
                    + " redrive with --value-file; see docs/runbook/dead-letters.md.");
        }
        return ExitCodes.okIf(all.isEmpty() && held.isEmpty() && known);
    }

    /** Returns a row for each blocked key of which a record is selected, the oldest first. */
    private List<ReportRow> heldKeys(Sink sink, SinkEvidence evidence, Set<HeldRecord> selected) {
        Holds holds = evidence.holds();
        List<HeldRecord> heads =
                Holds.keysOf(selected).stream().map(holds::first).toList();
        return new HeldRecordReader(evidence, sink.reader())
                .read(heads)
                .map(head -> new ReportRow()
                        .cell("connector", sink.name())
                        .cell("head", Holds.positionOf(head.row()))
                        .cell("followers", holds.of(head.row().key()).size() - 1)
                        .cell("since", head.row().heldAt())
                        .below(
                                "key",
                                head.record()
                                        .filter(record -> values)
                                        .map(record -> sink.records().printedKey(record.raw())))
                        .below(
                                "why",
                                head.record()
                                        .map(Assessment::why)
                                        .orElse("Kafka has removed the record and its dead letter")))
                .toList();
    }

    private static void addWithValues(Sink sink, List<Open> open, ReportTable events) {
        Map<RecordPosition, Open> byPlace =
                open.stream().collect(Collectors.toMap(each -> each.rejection().queuedAt(), each -> each));
        DeadLetterPages.read(sink.reader(), open.stream().map(Open::rejection).toList())
                .flatMap(List::stream)
                .forEach(read -> events.add(
                        sink.records().addValues(byPlace.get(read.queuedAt()).row(read.message()), read.original())));
    }

    private static List<ReportRow> reasons(List<Open> open) {
        Map<Cause, List<Open>> byCause = open.stream()
                .filter(each -> !each.waits())
                .collect(Collectors.groupingBy(
                        each -> new Cause(each.sink().name(), each.rejection().reason()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byCause.entrySet().stream()
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .map(group -> summary(group.getKey(), group.getValue()))
                .toList();
    }

    private static ReportRow summary(Cause cause, List<Open> records) {
        Open oldest = Collections.min(records, Comparator.comparingLong(Open::timestamp));
        return new ReportRow()
                .cell("connector", cause.connector())
                .cell("open", records.size())
                .cell("oldest", oldest.rejection().original())
                .cell("time", Instant.ofEpochMilli(oldest.timestamp()))
                .below("why", cause.reason());
    }
}
