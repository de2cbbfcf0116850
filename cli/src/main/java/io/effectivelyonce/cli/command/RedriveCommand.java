package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.deadletters.Resolution;
import io.effectivelyonce.cli.deadletters.Resolutions;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.Redelivery;
import io.effectivelyonce.cli.sink.Risks;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "redrive",
        description = "Gives dead letters to their connector's sink again, under their first id.",
        footer = {
            "  effectively-once dead-letters redrive sink-business --all --execute",
            "  effectively-once dead-letters redrive sink-business --record orders:2:41 --value-file fixed.json"
        })
final class RedriveCommand extends AbstractCommand {
    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Mixin
    DeadLetterChoice choice = new DeadLetterChoice();

    @Option(names = "--value-file", paramLabel = "FILE", description = "The corrected value of a single dead letter.")
    Optional<Path> valueFile = Optional.empty();

    @Option(names = "--force", description = "Accept the risks that the plan names.")
    boolean force;

    @Mixin
    Execution execution = new Execution();

    @Override
    int run(Cluster cluster, Report report) {
        choice.require();
        Sink sink = cluster.sink(connector);
        try (Resolutions resolutions = new Resolutions(sink)) {
            List<Event> originals = choice.of(sink, resolutions, report).stream()
                    .map(DeadLetterQueue.Open::event)
                    .toList();
            if (originals.isEmpty()) {
                report.note("No such dead letter is open.");
                return ExitCodes.OK;
            }
            List<Event> events =
                    valueFile.map(file -> corrected(sink, originals, file)).orElse(originals);
            Risks risks = new Risks(sink, events);
            report.table(
                    "events",
                    events.stream()
                            .map(event -> event.row()
                                    .below("risk", risks.of(event))
                                    .below(
                                            "invalid",
                                            event.finding() == Finding.INVALID
                                                    ? event.evidence().reason()
                                                    : ""))
                            .toList());
            risks.refuseUnless(force);
            if (!execution.follows(
                    valueFile
                                    .map(file -> "write this with the value from " + file)
                                    .orElse("write these") + " as " + sink.name()
                            + " from this machine, after any later events of their keys",
                    report)) {
                return ExitCodes.OK;
            }
            resolutions.prepare();
            try (Redelivery delivery = new Redelivery(sink, force);
                    Outcomes outcomes = new Outcomes(report, events.size())) {
                for (int i = 0; i < events.size(); i++) {
                    if (outcomes.add(events.get(i), delivery.write(events.get(i)))) {
                        resolutions.write(originals.get(i).raw(), Resolution.REDRIVEN);
                    }
                }
                return outcomes.exitCode();
            }
        }
    }

    private static List<Event> corrected(Sink sink, List<Event> originals, Path file) {
        if (originals.size() > 1) {
            throw CommandException.usage(
                    "--value-file corrects one dead letter, and " + originals.size() + " are chosen; use --record");
        }
        Event original = originals.get(0);
        ConsumerRecord<byte[], byte[]> raw = original.raw();
        List<Event> corrected = sink.events()
                .lookUp(List.of(original.place()
                        .record(
                                raw.timestamp(),
                                raw.key(),
                                ConfigFiles.bytes(file),
                                List.of(raw.headers().toArray()))));
        if (original.id().isPresent() && !original.id().equals(corrected.get(0).id())) {
            throw CommandException.refused("the corrected value must keep the event id "
                    + original.id().get() + ", or a replay could apply the event again");
        }
        return corrected;
    }
}
