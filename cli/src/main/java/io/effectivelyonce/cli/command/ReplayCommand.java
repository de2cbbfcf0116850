package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.OffsetMove;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        description = "Checks whether a sink can read its topics again, and then lets it.",
        footer = {
            "  effectively-once replay sink-business --from 6h",
            "  effectively-once replay sink-business --from beginning --execute"
        })
final class ReplayCommand extends AbstractCommand {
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

    @Mixin
    Execution execution = new Execution();

    @Override
    int run(Cluster cluster, Report report) {
        Sink sink = cluster.deployedSink(connector);
        ToLongFunction<TopicPartition> committed = sink.committed();
        // offsets only move back, so nothing that is unread is passed
        List<OffsetRange> ranges = sink.reader().ranges(sink.topics(), from).stream()
                .map(range -> range.before(committed.applyAsLong(range.partition())))
                .filter(range -> range.size() > 0)
                .toList();
        ReplayCheck check = new ReplayCheck(sink, ranges, from);
        report.field("verdict", check.verdict());
        report.table("records", check.rows());
        report.table(
                "offsets",
                ranges.stream()
                        .map(range -> new Row()
                                .cell("partition", range.partition())
                                .cell("committed", range.until())
                                .cell("new", range.from()))
                        .toList());
        if (check.verdict() != ReplayCheck.Verdict.SAFE && !force) {
            throw CommandException.refused(
                    "nothing was changed; choose a later --from, or accept the above with --force");
        }
        if (execution.follows(
                ranges.isEmpty()
                        ? "only resume " + connector + ", which has committed nothing since then"
                        : "stop " + connector + ", move its offsets back, and resume it",
                report)) {
            if (!ranges.isEmpty()) {
                cluster.connect().stop(connector);
                requireSafeSinceCheck(cluster.connect(), sink, ranges, report);
                OffsetMove.to(
                        ranges.stream()
                                .map(range -> new Place(range.partition(), range.from()))
                                .toList(),
                        sink,
                        cluster.connect());
            }
            cluster.connect().resume(connector);
            report.note("Resumed. Follow it with: effectively-once status " + connector);
        }
        return ExitCodes.OK;
    }

    /** What the tasks have committed during the check and at their stop would be read again too. */
    private void requireSafeSinceCheck(ConnectClient connect, Sink sink, List<OffsetRange> checked, Report report) {
        ToLongFunction<TopicPartition> committed = sink.committed();
        List<OffsetRange> later = checked.stream()
                .map(range ->
                        new OffsetRange(range.partition(), range.until(), committed.applyAsLong(range.partition())))
                .filter(range -> range.size() > 0)
                .toList();
        if (force || later.isEmpty()) {
            return;
        }
        ReplayCheck check = new ReplayCheck(sink, later, from);
        if (check.verdict() != ReplayCheck.Verdict.SAFE) {
            connect.resume(connector);
            report.field("verdict", check.verdict());
            report.table("records", check.rows());
            throw CommandException.refused("the offsets were not moved, because of what " + connector
                    + " has read since the check; it is resumed. Accept the above with --force");
        }
    }
}
