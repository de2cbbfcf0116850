package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Assessor;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.ReplayRanges;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.Verdict;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.repair.LiveRepairSteps;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.OffsetMove;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        description = "Checks whether a sink can read its topics again, and then lets it.",
        footer = {
            "  effectively-once replay sink-business --from 6h",
            "  effectively-once replay sink-business --from beginning --execute"
        })
final class ReplayCommand extends AbstractRepairCommand {
    @Parameters(paramLabel = "CONNECTOR", description = "A connector's name.")
    String connector;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "TIME",
            description = "beginning, or a time such as 6h, 3d, 2026-12-01 (UTC) or 2026-12-01T08:00:00Z.")
    Instant from;

    @Option(names = "--force", description = "Replay although it is not known to be safe.")
    boolean force;

    @Override
    int run(Cluster cluster, Report report) {
        Sink sink = cluster.deployedSink(connector);
        SinkEvidence evidence = new SinkEvidence(sink);
        Assessor assessor = evidence.assessor();
        ReplayRanges rewind =
                ReplayRanges.of(assessor.offsets(), sink.ranges(), sink.reader().ranges(sink.topics(), from));
        try (LiveRepairSteps steps = new LiveRepairSteps(sink, report)) {
            Repairs repairs = repairs(steps, evidence.queue().ends());
            List<Decision> replayed = new ArrayList<>();
            Consumer<Assessment> noting = each -> {
                if (each.isOutdatedByReplay()) {
                    replayed.add(repairs.replayed(each));
                }
            };
            ReplayPlan plan =
                    assessor.ifRead(sink.connector().isStandingStill() ? rewind.toTheEnd() : rewind.moved(), noting);
            print(plan, rewind, sink, assessor.offsets(), report);
            if (plan.verdict() != Verdict.SAFE && !force) {
                throw CommandException.refused(
                        "nothing was changed; choose a later --from, or accept the above with --force");
            }
            if (!execution.follows(steps(rewind, sink.connector().is("PAUSED")), report)) {
                return ExitCodes.OK;
            }
            if (!rewind.moved().isEmpty()) {
                cluster.connect().stop(connector);
                new RemovedRecords(cluster.deployedSink(connector)).keep().ifPresent(report::note);
                checkAgain(cluster.connect(), sink, rewind.moved(), noting, report);
            }
            repairs.store(replayed);
        }
        if (!rewind.moved().isEmpty()) {
            OffsetMove.to(rewind.moved().stream().map(OffsetRange::first).toList(), sink, cluster.connect());
        }
        report.note(
                cluster.connect().restore(sink.connector())
                        ? "Resumed. Follow it with: effectively-once status " + connector
                        : connector + " stays paused, and reads from there when you resume it.");
        return ExitCodes.OK;
    }

    private void print(ReplayPlan plan, ReplayRanges rewind, Sink sink, SinkOffsets offsets, Report report) {
        plan.print(report);
        report.summary(
                "offsets",
                rewind.moved().stream()
                        .map(range -> new Row()
                                .cell("partition", range.partition())
                                .cell("committed", offsets.committed().get(range.partition()))
                                .cell("new", range.from()))
                        .toList(),
                row -> false);
        List<OffsetRange> all = sink.ranges();
        rewind.moved().stream()
                .filter(range -> from.isAfter(Instant.EPOCH)
                        && range.from() > 0
                        && all.stream().anyMatch(whole -> whole.first().equals(range.first())))
                .flatMap(range -> sink.reader().firstOfEach(List.of(range)).stream())
                .max(Comparator.comparingLong(ConsumerRecord::timestamp))
                .ifPresent(first -> report.note("Kafka has removed the records before " + RecordPosition.of(first)
                        + " of " + Instant.ofEpochMilli(first.timestamp())
                        + ", so the replay begins later than --from."));
        if (sink.connector().isStandingStill()
                && offsets.committed().isEmpty()
                && rewind.moved().isEmpty()) {
            report.note(
                    connector + " has no committed offsets: it is new, or they have expired. Kafka lets it begin at "
                            + offsets.reset() + " (auto.offset.reset), whatever --from says.");
        }
    }

    private String steps(ReplayRanges rewind, boolean paused) {
        if (rewind.moved().isEmpty()) {
            return (paused ? "leave " + connector + " paused" : "only resume " + connector) + ", and move no offset";
        }
        return "stop " + connector + ", move its offsets back, and " + (paused ? "pause it again" : "resume it");
    }

    /** What the tasks have committed during the check and at their stop would be read again too. */
    private void checkAgain(
            ConnectClient connect, Sink sink, List<OffsetRange> checked, Consumer<Assessment> noting, Report report) {
        Map<TopicPartition, Long> committed = sink.offsets().committed();
        List<OffsetRange> later = checked.stream()
                .map(range -> new OffsetRange(
                        range.partition(), range.until(), committed.getOrDefault(range.partition(), 0L)))
                .filter(range -> range.size() > 0)
                .toList();
        if (later.isEmpty()) {
            return;
        }
        ReplayPlan plan = new SinkEvidence(sink).assessor().ifRead(later, noting);
        if (plan.verdict() != Verdict.SAFE && !force) {
            connect.restore(sink.connector());
            plan.print(report);
            throw CommandException.refused("the offsets were not moved, because of what " + connector
                    + " has read since the check; it goes on as before. Accept the above with --force");
        }
    }
}
