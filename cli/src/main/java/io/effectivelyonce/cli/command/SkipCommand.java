package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Assessor;
import io.effectivelyonce.cli.evidence.Plan;
import io.effectivelyonce.cli.evidence.ReplayEffect;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.evidence.State;
import io.effectivelyonce.cli.evidence.Verdict;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.repair.SinkSteps;
import io.effectivelyonce.cli.repair.Steps;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.OffsetMove;
import io.effectivelyonce.cli.sink.Positions;
import io.effectivelyonce.cli.sink.Positions.Position;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "skip",
        description = "Passes the record that has stopped a task, and no other.",
        footer = {
            "  effectively-once skip payments",
            "  effectively-once skip payments --record payments:0:41 --execute"
        })
final class SkipCommand extends AbstractRepairCommand {
    /** How far behind the committed offset a converter's failure is looked for. */
    private static final int SEARCHED = 100_000;

    private static final int WRITTEN_AT_ONCE = 500;

    @Parameters(paramLabel = "CONNECTOR", description = "A connector's name.")
    String connector;

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description =
                    "TOPIC:PARTITION:OFFSET. Required with --execute, so that a second run skips no second record.")
    Optional<Place> given = Optional.empty();

    @Option(names = "--force", description = "Skip although reading the other records is not known to be safe.")
    boolean force;

    @Override
    int run(Cluster cluster, Report report) {
        Sink sink = cluster.deployedSink(connector);
        SinkEvidence evidence = new SinkEvidence(sink);
        Positions positions = evidence.assessor().positions();
        List<OffsetRange> all = sink.ranges();
        List<Place> culprits = culprits(sink, positions, all);
        Place place = given.or(() -> culprits.stream().findFirst())
                .orElseThrow(() -> new CommandException(
                        "no task of " + connector + " has stopped at a record; see status, or give --record"));
        if (!sink.topics().contains(place.partition().topic())) {
            throw new CommandException(connector + " doesn't read " + place + "; its topics are " + sink.topics());
        }
        Assessment record =
                evidence.assessor().assess(List.of(sink.reader().at(place))).get(0);
        report.field("record", place);
        report.field("id", record.id());
        boolean passed = positions.of(place) == Position.PASSED;
        if (!passed) {
            requireAmong(culprits, place);
        }
        OffsetRange own = all.stream()
                .filter(range -> range.partition().equals(place.partition()))
                .findAny()
                .orElseThrow();
        if (!passed && positions.resets(own)) {
            positions = withoutOffset(sink, positions, own, place, culprits.contains(place), report);
        }
        Plan plan = evidence.assessor(positions)
                .ifRead(
                        passed && !sink.connector().isStandingStill() ? List.of() : around(place, positions, all),
                        each -> {});
        plan.print(report);
        boolean unsafe = plan.verdict() != Verdict.SAFE && !force;
        if (given.isEmpty()) {
            report.note("Nothing was changed. To pass it" + (unsafe ? ", and accept the above" : "")
                    + ": effectively-once skip " + connector + " --record " + place
                    + (plan.verdict() == Verdict.SAFE ? "" : " --force") + " --execute");
            return execution.execute ? ExitCodes.USAGE : ExitCodes.okIf(!unsafe);
        }
        if (unsafe) {
            throw CommandException.refused(
                    "nothing was changed, because the sink would also read the records above; accept that with --force");
        }
        if (execution.follows(
                passed
                        ? "only resume " + connector + ", which is past it"
                        : "stop " + connector
                                + ", write the uncommitted records before it from this machine, and resume after it",
                report)) {
            new RemovedRecords(sink).keep().ifPresent(report::note);
            if (!passed) {
                pass(cluster.connect(), sink, record, own, report);
            }
            report.note((cluster.connect().restore(sink.connector()) ? "Resumed" : "Paused") + " after " + place
                    + ". A replay would meet the record again.");
        }
        return ExitCodes.OK;
    }

    /** Where a task without an offset has begun follows from {@code auto.offset.reset}. Unless that is the beginning, it is unknown. */
    private Positions withoutOffset(
            Sink sink, Positions positions, OffsetRange own, Place place, boolean failedThere, Report report) {
        if (sink.offsetReset().isEmpty()) {
            throw CommandException.usage(connector + " has no offset in " + place.partition()
                    + ", so the worker's auto.offset.reset says where it begins; give --worker-config");
        }
        if (!positions.jumps(own)) {
            return positions;
        }
        String situation = connector + " has no offset in " + place.partition() + ", and auto.offset.reset is "
                + positions.reset();
        if (!failedThere && !force) {
            throw CommandException.refused("nothing was changed: " + situation
                    + ", so it may never read this record. To let it read all that follow, add --force");
        }
        report.note(situation + ", so no earlier record is written. For those that came since its start, use replay.");
        return positions.committedAt(place);
    }

    /** All that is read from where Kafka will start, without the record itself. */
    private static List<OffsetRange> around(Place place, Positions positions, List<OffsetRange> all) {
        return all.stream()
                .map(range -> range.notBefore(positions.start(range)))
                .flatMap(range -> range.partition().equals(place.partition())
                        ? Stream.of(range.before(place.offset()), range.notBefore(place.offset() + 1))
                        : Stream.of(range))
                .toList();
    }

    /** A mistyped place would lose a valid record. If no task has failed at a record, only the operator knows the place. */
    static void requireAmong(List<Place> culprits, Place place) {
        if (!culprits.isEmpty() && !culprits.contains(place)) {
            throw CommandException.refused("nothing was changed: a task has stopped at " + culprits.get(0) + ", not at "
                    + place + "; correct --record, or stop the connector first to pass another record");
        }
    }

    /** A failed task also drops the records that came in the same batch, and the new offset would pass them. */
    private void pass(ConnectClient connect, Sink sink, Assessment record, OffsetRange own, Report report) {
        Place place = record.place();
        try (SinkSteps steps = new SinkSteps(sink, report)) {
            steps.startTask(false);
            connect.stop(connector);
            SinkEvidence evidence = new SinkEvidence(sink);
            Assessor assessor = evidence.assessor();
            Positions positions = assessor.positions();
            if (positions.of(place) == Position.PASSED) {
                return;
            }
            long first = positions.jumps(own) ? place.offset() : positions.start(own);
            for (long from = first; from < place.offset(); from += WRITTEN_AT_ONCE) {
                List<ConsumerRecord<byte[], byte[]>> earlier = new ArrayList<>();
                OffsetRange part = own.notBefore(from).before(Math.min(from + WRITTEN_AT_ONCE, place.offset()));
                sink.reader().read(List.of(part), earlier::addAll);
                assessor.assess(earlier).forEach(each -> write(steps, sink, assessor, each));
            }
            repairs(steps, evidence.queue().ends())
                    .skip(
                            record,
                            () -> OffsetMove.to(
                                    List.of(new Place(place.partition(), place.offset() + 1)), sink, connect));
        }
    }

    private void write(Steps steps, Sink sink, Assessor assessor, Assessment record) {
        if (record.facts().rejection().isPresent() || record.state().isDone() || record.state() == State.DISMISSED) {
            return;
        }
        boolean mayBePassed = switch (assessor.ifRead(record)) {
            case PASSED ->
                record.ifWritten() == ReplayEffect.PASSED
                        || sink.option(TooOldBehavior.OPTION).equalsIgnoreCase("skip");
            case INVALID, STOP -> false;
            default -> steps.write(record.corrected(), Optional.empty()).outcome() != Outcome.REJECTED;
        };
        if (!mayBePassed) {
            throw CommandException.refused("the earlier record " + record.place()
                    + " can't be written either; skip that first. " + connector + " stays stopped");
        }
    }

    private static List<Place> culprits(Sink sink, Positions positions, List<OffsetRange> all) {
        List<Place> found = new ArrayList<>(sink.connector().stoppedAt().keySet());
        if (!found.isEmpty() || !sink.connector().failedBeforeTheSink()) {
            return found;
        }
        for (OffsetRange range : all) {
            // a task that began at the end has not met the older unreadable records
            boolean last = positions.jumps(range);
            long from = last ? range.until() - SEARCHED : positions.start(range);
            List<Place> unreadable = new ArrayList<>();
            sink.reader()
                    .read(
                            List.of(range.notBefore(from).before(from + SEARCHED)),
                            batch -> batch.stream()
                                    .filter(raw -> (last || unreadable.isEmpty())
                                            && !sink.events().isReadable(raw))
                                    .forEachOrdered(raw -> unreadable.add(Place.of(raw))));
            Collections.reverse(unreadable);
            found.addAll(unreadable);
        }
        return found;
    }
}
