package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.OffsetMove;
import io.effectivelyonce.cli.sink.Redelivery;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "skip",
        description = "Passes the record that has stopped a task, and no other.",
        footer = {
            "  effectively-once skip payments",
            "  effectively-once skip payments --record payments:0:41 --execute"
        })
final class SkipCommand extends AbstractCommand {
    /** How far behind the committed offset a converter's failure is looked for. */
    private static final int SEARCHED = 100_000;

    @Parameters(paramLabel = "CONNECTOR", description = "A connector's name.")
    String connector;

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description =
                    "TOPIC:PARTITION:OFFSET. Required with --execute, so that a second run skips no second record.")
    Optional<Place> given = Optional.empty();

    @Mixin
    Execution execution = new Execution();

    @Override
    int run(Cluster cluster, Report report) {
        Sink sink = cluster.deployedSink(connector);
        Place place = given.or(() -> culprits(sink).stream().findFirst())
                .orElseThrow(() -> new CommandException(
                        "no task of " + connector + " has stopped at a record; see status, or give --record"));
        if (!sink.topics().contains(place.partition().topic())) {
            throw new CommandException(connector + " doesn't read " + place + "; its topics are " + sink.topics());
        }
        report.field("record", place);
        report.field("id", sink.events().id(sink.reader().at(place)));
        if (given.isEmpty()) {
            report.note("Nothing was changed. To pass it: effectively-once skip " + connector + " --record " + place
                    + " --execute");
            return execution.execute ? ExitCodes.USAGE : ExitCodes.OK;
        }
        boolean passed = isPassed(sink, place);
        if (!passed) {
            requireAmong(culprits(sink), place);
        }
        if (execution.follows(
                passed
                        ? "only resume " + connector + ", which is past it"
                        : "stop " + connector
                                + ", write the uncommitted records before it from this machine, and resume after it",
                report)) {
            if (!passed) {
                pass(cluster.connect(), sink, place);
            }
            cluster.connect().resume(connector);
            report.note("Resumed after " + place + ". A replay would meet the record again.");
        }
        return ExitCodes.OK;
    }

    /** A mistyped place would lose a valid record. If no task has failed at a record, only the operator knows the place. */
    static void requireAmong(List<Place> culprits, Place place) {
        if (!culprits.isEmpty() && !culprits.contains(place)) {
            throw CommandException.refused("nothing was changed: a task has stopped at " + culprits.get(0) + ", not at "
                    + place + "; correct --record, or stop the connector first to pass another record");
        }
    }

    private static boolean isPassed(Sink sink, Place place) {
        return sink.committed().applyAsLong(place.partition()) > place.offset();
    }

    /** A failed task also drops the records that came in the same batch, and the new offset would pass them. */
    private void pass(ConnectClient connect, Sink sink, Place place) {
        try (Redelivery delivery = new Redelivery(sink, false)) {
            connect.stop(connector);
            DeadLetterQueue queue = new DeadLetterQueue(
                    sink,
                    Instant.EPOCH,
                    original -> Place.of(original).partition().equals(place.partition()));
            List<OffsetRange> before = uncommitted(sink)
                    .filter(range -> range.partition().equals(place.partition()))
                    .map(range -> range.before(place.offset()))
                    .toList();
            sink.reader()
                    .read(
                            before,
                            batch -> sink.events().lookUp(batch).stream()
                                    .filter(event -> queue.of(event.raw()).isEmpty())
                                    .forEach(event -> write(delivery, sink, event)));
        }
        if (!isPassed(sink, place)) {
            OffsetMove.to(List.of(new Place(place.partition(), place.offset() + 1)), sink, connect);
        }
    }

    private void write(Redelivery delivery, Sink sink, Event event) {
        boolean mayBePassed = switch (event.finding()) {
            case APPLIED, SUPERSEDED, FILTERED -> true;
            case TOO_OLD -> sink.option(TooOldBehavior.OPTION).equalsIgnoreCase("skip");
            case STOPS_TASK -> false;
            default -> delivery.write(event).outcome() != Outcome.REJECTED;
        };
        if (!mayBePassed) {
            throw CommandException.refused("the earlier record " + event.place()
                    + " can't be written either; skip that first. " + connector + " stays stopped");
        }
    }

    private static Stream<OffsetRange> uncommitted(Sink sink) {
        ToLongFunction<TopicPartition> committed = sink.committed();
        return sink.reader().ranges(sink.topics()).stream()
                .map(range -> range.notBefore(committed.applyAsLong(range.partition())));
    }

    private static List<Place> culprits(Sink sink) {
        List<Place> found = new ArrayList<>(sink.connector().stoppedAt());
        if (found.isEmpty() && sink.connector().failedBeforeTheSink()) {
            sink.reader()
                    .read(
                            uncommitted(sink)
                                    .map(range -> range.before(range.from() + SEARCHED))
                                    .toList(),
                            batch -> sink.events().lookUp(batch).stream()
                                    .filter(event -> event.finding() == Finding.INVALID)
                                    .limit(1)
                                    .map(Event::place)
                                    .forEach(found::add));
        }
        return found;
    }
}
