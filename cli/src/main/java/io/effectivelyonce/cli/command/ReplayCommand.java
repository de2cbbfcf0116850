package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.ReplayRanges;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.groups.SwitchFromGroup;
import io.effectivelyonce.cli.groups.SwitchToGroup;
import io.effectivelyonce.cli.kafka.ConsumerGroup;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.OffsetMover;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "replay",
        description =
                "Checks whether a sink can read its topics again, and then lets it. Also switches between a sink and an"
                        + " application's consumer group.",
        footer = {
            "  effectively-once replay sink-business --from 6h",
            "  effectively-once replay sink-business --from beginning --execute",
            "  effectively-once replay sink-smtp --from-group notification"
        })
final class ReplayCommand extends AbstractRepairCommand {
    private static final String FORCE_IF_HARMLESS = "only if you have checked that the above does no harm, add --force";

    /** The operator gives exactly one of these options. */
    static final class Position {
        @Option(
                names = "--from",
                paramLabel = "TIME",
                description = "beginning, or a time such as 6h, 3d, 2026-12-01 (UTC) or 2026-12-01T08:00:00Z.")
        Instant from;

        @Option(
                names = "--from-group",
                paramLabel = "GROUP",
                description = "Start the stopped sink at this group's offsets.")
        String fromGroup;

        @Option(
                names = "--to-group",
                paramLabel = "GROUP",
                description = "Stop the sink, and copy its offsets to this group.")
        String toGroup;
    }

    @ArgGroup(multiplicity = "1")
    Position position;

    @Option(names = "--force", description = "Continue although it is not known to be safe.")
    boolean force;

    /** These decisions mark the dead letters and earlier decisions that the replay makes outdated. */
    private final List<Decision> replayed = new ArrayList<>();

    @Override
    boolean stopsConnector() {
        return true;
    }

    @Override
    int repair() {
        if (position.from != null) {
            return replay();
        }
        ConsumerGroup group =
                new ConsumerGroup(sink.admin(), position.fromGroup == null ? position.toGroup : position.fromGroup);
        if (group.name().isBlank() || group.name().equals(sink.group())) {
            throw CommandException.usage(
                    "name the application's group, which must differ from the sink's " + sink.group());
        }
        if (!note.isEmpty()) {
            report.warn("--note is not kept, because a copy of offsets stores no decision");
        }
        Predicate<String> confirms = plan -> execute.confirms(plan, report);
        if (position.fromGroup == null) {
            new SwitchToGroup(sink, group, this::refuseUnlessForced, report).run(confirms);
        } else {
            new SwitchFromGroup(sink, group, this::refuseUnlessForced, report).run(confirms);
        }
        return ExitCodes.OK;
    }

    private void refuseUnlessForced(String risk, String remedy) {
        if (!force) {
            throw CommandException.refused(risk + "; " + remedy + ", or accept the risk with --force");
        }
        report.note("Accepted with --force: " + risk + ".");
    }

    private int replay() {
        SinkEvidence evidence = new SinkEvidence(sink);
        ReplayRanges ranges =
                ReplayRanges.of(evidence.offsets(), sink.ranges(), sink.reader().ranges(sink.topics(), position.from));
        List<OffsetRange> moved = ranges.moved();
        LongSummaryStatistics timestamps = new LongSummaryStatistics();
        Consumer<RecordEvidence> noting = each -> {
            timestamps.accept(each.raw().timestamp());
            if (each.isOutdatedByReplay()) {
                replayed.add(repairs(evidence).replayed(each));
            }
        };
        ReplayPlan plan = evidence.planReading(sink.connector().isStandingStill() ? ranges.toTheEnd() : moved, noting);
        plan.print(report);
        printEdits(evidence, timestamps.getMin());
        printOffsets(moved, evidence.offsets());
        if (!plan.isSafe() && !force) {
            throw CommandException.refused("nothing was changed; " + adviceIfUnsafe(moved));
        }
        if (!execute.confirms(describe(moved, sink.connector().is("PAUSED")), report)) {
            return ExitCodes.OK;
        }
        if (moved.isEmpty()) {
            steps.store(replayed);
        } else {
            sink.connect().requireAccessToOffsets(sink.connector());
            sink.connect().stopFor(sink.connector(), () -> move(moved, noting), () -> true);
        }
        report.note(
                sink.connect().restore(sink.connector())
                        ? "Resumed. Follow it with: effectively-once status " + connector
                        : connector + " stays paused, and reads from there when you resume it.");
        return ExitCodes.OK;
    }

    /** Few people may read the config topic, so only a sink that has nothing but versions gets the warning. */
    private void printEdits(SinkEvidence evidence, long oldestTimestamp) {
        Optional<List<String>> edits = evidence.editsSince(oldestTimestamp);
        edits.ifPresent(lines -> report.lines("changed", lines));
        if (edits.isEmpty()
                && !sink.writesIndex()
                && sink.traits().idTable().isEmpty()
                && sink.traits().hasVersions()) {
            report.warn("the workers' config topic can't be read, so the verdict assumes that version.from hasn't"
                    + " changed since --from; check that yourself, or ask again with the properties and login of a"
                    + " distributed worker");
        }
    }

    private String adviceIfUnsafe(List<OffsetRange> moved) {
        if (sink.inspector().cluster().isPresent()) {
            return "to repair a restored index, replay --from beginning, because a later start can leave writes lost and"
                    + " bring deleted documents back. Only if you accept the above, add --force";
        }
        // A replay moves offsets only backwards, so a later start changes nothing if none is moved.
        return (moved.isEmpty() ? "" : "choose a later --from, or, ") + FORCE_IF_HARMLESS;
    }

    private void move(List<OffsetRange> moved, Consumer<RecordEvidence> noting) {
        new RemovedRecords(sink.cluster().deployedSink(connector)).keep().ifPresent(report::note);
        checkAgain(moved, noting);
        steps.store(replayed);
        OffsetMover.to(moved.stream().map(OffsetRange::first).toList(), sink);
    }

    private void printOffsets(List<OffsetRange> moved, SinkOffsets offsets) {
        List<ReportRow> rows = moved.stream()
                .map(range -> new ReportRow()
                        .cell("partition", range.partition())
                        .cell("committed", offsets.committed().get(range.partition()))
                        .cell("new", range.from()))
                .toList();
        report.summary("offsets", rows, row -> false);
        List<OffsetRange> all = sink.ranges();
        moved.stream()
                .filter(range -> position.from.isAfter(Instant.EPOCH)
                        && range.from() > 0
                        && all.stream().anyMatch(whole -> whole.first().equals(range.first())))
                .flatMap(range -> sink.reader().firstOfEach(List.of(range)).stream())
                .max(Comparator.comparingLong(ConsumerRecord::timestamp))
                .ifPresent(first -> report.note("Kafka has removed the records before " + RecordPosition.of(first)
                        + " of " + Instant.ofEpochMilli(first.timestamp())
                        + ", so the replay begins later than --from."));
        if (sink.connector().isStandingStill() && offsets.committed().isEmpty() && moved.isEmpty()) {
            report.note(
                    connector + " has no committed offsets: it is new, or they have expired. Kafka lets it begin at "
                            + offsets.reset() + " (auto.offset.reset), whatever --from says.");
        }
    }

    private String describe(List<OffsetRange> moved, boolean paused) {
        if (moved.isEmpty()) {
            return (paused ? "leave " + connector + " paused" : "only resume " + connector) + ", and move no offset";
        }
        return "stop " + connector + ", move its offsets back, and " + (paused ? "pause it again" : "resume it");
    }

    /**
     * Checks the records that the tasks have committed since the first check, because the replay reads those again too.
     */
    private void checkAgain(List<OffsetRange> checked, Consumer<RecordEvidence> noting) {
        Map<TopicPartition, Long> committed = sink.offsets().committed();
        List<OffsetRange> later = checked.stream()
                .map(range -> new OffsetRange(
                        range.partition(), range.until(), committed.getOrDefault(range.partition(), 0L)))
                .filter(range -> range.size() > 0)
                .toList();
        if (later.isEmpty()) {
            return;
        }
        ReplayPlan plan = new SinkEvidence(sink).planReading(later, noting);
        if (!plan.isSafe() && !force) {
            plan.print(report);
            throw CommandException.refused("the offsets were not moved, because of what " + connector
                    + " has read since the check; " + FORCE_IF_HARMLESS);
        }
    }
}
