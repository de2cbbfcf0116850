package io.effectivelyonce.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.advice.CopiedSinkCheck;
import io.effectivelyonce.cli.advice.RefusedOptions;
import io.effectivelyonce.cli.advice.TopicAdvice;
import io.effectivelyonce.cli.advice.UnsafeSettings;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.deadletters.DroppedRecords;
import io.effectivelyonce.cli.edits.Replacement;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.CollidingTopics;
import io.effectivelyonce.cli.sink.Preview;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.RecordException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "preview",
        description =
                "Shows the SQL, document, request or mail that a record becomes, and the harmful edits in a connector's file. Writes and sends nothing.",
        footer = {
            "  effectively-once preview sink-business --record outbox.event.order:2:41",
            "  effectively-once preview payments.json --value-file paid.json \\%n    --header eventType=OrderPaid"
        })
final class PreviewCommand extends AbstractCommand {
    /** The newest record is sought in this many last offsets, because transaction markers take up offsets too. */
    private static final int TAIL = 100;

    @Parameters(paramLabel = "CONNECTOR", description = NAME_OR_FILE)
    String connector;

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description =
                    "The record at TOPIC:PARTITION:OFFSET, or the position to assume for a file. Default: the newest.")
    Optional<RecordPosition> position = Optional.empty();

    @Option(
            names = "--value-file",
            paramLabel = "FILE",
            description = "Preview a record whose value is this file's content.")
    Optional<Path> valueFile = Optional.empty();

    @Option(names = "--key", paramLabel = "TEXT", description = "The key of that record.")
    Optional<String> key = Optional.empty();

    @Option(names = "--header", paramLabel = "NAME=TEXT", description = "A header of that record. Repeatable.")
    Map<String, String> headers = new LinkedHashMap<>();

    @Override
    int run(Cluster cluster, Report report) {
        if (valueFile.isEmpty() && (key.isPresent() || !headers.isEmpty())) {
            throw CommandException.usage("--key and --header need --value-file; trace finds the records of a key");
        }
        Connector chosen = cluster.connectors(List.of(connector)).get(0);
        Connector inUse = chosen;
        // This stays empty unless the file was compared, so that a script can't mistake an outage for no edits.
        Optional<List<String>> changed = Optional.empty();
        try {
            Sink sink = cluster.requireSink(chosen);
            List<String> refused = List.of();
            if (chosen.isFromFile()) {
                Optional<List<Connector>> deployed = deployed(cluster, report);
                if (deployed.isPresent()) {
                    warnOfTakenEvents(sink, deployed.get(), report);
                    Optional<Replacement> replacement = Replacement.by(sink, deployed.get());
                    inUse = replacement.map(Replacement::deployed).orElse(chosen);
                    changed = Optional.of(replacement.map(this::harmfulEdits).orElse(List.of()));
                }
                refused = validate(sink, report);
            }
            boolean collides = reportCollisions(sink, refused, report);
            int exitCode = preview(sink, report);
            return refused.isEmpty() && !collides ? exitCode : ExitCodes.ATTENTION;
        } finally {
            changed.ifPresent(lines -> report.lines("changed", lines));
            if (chosen.kind().sink().isPresent()) {
                report.sentences(
                        "dropped", DroppedRecords.warning(chosen).stream().toList());
            }
            // The advice needs no record, and the topic of a new pipeline has none.
            List<String> advice = new ArrayList<>();
            // Whoever previews two files without Connect works offline, and must not wait for Kafka as well.
            if (valueFile.isEmpty() || chosen.isDeployed() || changed.isPresent()) {
                cluster.asSink(chosen).map(TopicAdvice::of).ifPresent(advice::addAll);
            }
            advice.addAll(UnsafeSettings.of(chosen, inUse, cluster.worker()));
            report.sentences("advice", advice);
        }
    }

    private List<String> harmfulEdits(Replacement replacement) {
        // The preview itself reports a value that can't be read.
        return replacement.harmfulEdits(CommandException.valueOr(
                () -> valueFile.map(value -> fromFile(replacement.file(), value)).stream()
                        .toList(),
                List.of()));
    }

    /** Prints and returns the reasons for which Connect would refuse the file. */
    private static List<String> validate(Sink file, Report report) {
        List<String> refused = RefusedOptions.of(file);
        report.sentences("refused", refused);
        if (!refused.isEmpty() && CommandException.fails(file::inspector)) {
            throw new CommandException("no record can be previewed with these options; make the edits that the lines"
                    + " 'refused' name, and preview again");
        }
        return refused;
    }

    /** Returns whether a collision is urgent, and prints each finding that validation hasn't already printed. */
    private static boolean reportCollisions(Sink sink, List<String> refused, Report report) {
        CollidingTopics colliding = CollidingTopics.of(sink);
        colliding.doubt().ifPresent(report::warn);
        report.sentences(
                "collision",
                colliding.findings().stream()
                        .filter(finding -> !refused.contains(finding))
                        .toList());
        return colliding.urgent();
    }

    /** A preview of a file works without Connect, but must not seem to have compared the file with other sinks. */
    private static Optional<List<Connector>> deployed(Cluster cluster, Report report) {
        try {
            return Optional.of(cluster.connect().connectors());
        } catch (CommandException | KafkaException e) {
            report.warn("can't check whether this file would take a running sink's events, or has harmful edits,"
                    + " because Connect wasn't reached; check --connect and its login");
            return Optional.empty();
        }
    }

    private static void warnOfTakenEvents(Sink file, List<Connector> deployed, Report report) {
        List<String> warnings = CopiedSinkCheck.warnings(file, deployed);
        warnings.forEach(report::warn);
        if (!warnings.isEmpty()) {
            report.json("shared", String.join(". ", warnings));
        }
    }

    private int preview(Sink sink, Report report) {
        ConsumerRecord<byte[], byte[]> record = valueFile
                .map(file -> fromFile(sink, file))
                .or(() -> position.map(sink.reader()::at))
                .orElseGet(() -> newest(sink));
        // Validation logs the warnings about the configuration.
        sink.problems(false);
        report.field("record", RecordPosition.of(record));
        report.field("id", sink.records().id(record));
        try {
            Optional<List<ReportRow>> effects = new Preview(sink, true).of(record);
            report.field("outcome", effects.isPresent() ? "accepted" : "filtered");
            report.table("effects", effects.orElse(List.of()));
            if (effects.isEmpty()) {
                report.field("why", whyFiltered(sink, record));
                List<Header> all = List.of(record.headers().toArray());
                report.table("headers", all.stream().map(PreviewCommand::row).toList());
            }
            return ExitCodes.OK;
        } catch (RecordException e) {
            report.field("outcome", "invalid");
            report.field("why", sink.secrets().mask(e.getMessage()));
            if (valueFile.isPresent() && (key.isEmpty() || headers.isEmpty())) {
                report.note(
                        "The file is only the value. If the sink needs more, add --key TEXT or --header NAME=TEXT.");
            }
            return ExitCodes.ATTENTION;
        }
    }

    @Override
    boolean showsWarningsOfSinks() {
        return true;
    }

    private static String whyFiltered(Sink sink, ConsumerRecord<byte[], byte[]> record) {
        return sink.records().decode(record).map(sink.inspector()::whyFiltered).orElse("a transform drops it");
    }

    private static ReportRow row(Header header) {
        return new ReportRow().cell("header", header.key()).cell("value", Texts.of(header.value()));
    }

    private ConsumerRecord<byte[], byte[]> fromFile(Sink sink, Path file) {
        RecordPosition assumed = position.or(
                        () -> sink.topics().stream().findFirst().flatMap(topic -> RecordPosition.parse(topic + ":0:0")))
                .orElseThrow(
                        () -> CommandException.usage("the connector has no topic; give one with --record TOPIC:0:0"));
        byte[] keyBytes = key.map(text -> text.getBytes(UTF_8)).orElse(null);
        ConsumerRecord<byte[], byte[]> record =
                assumed.record(System.currentTimeMillis(), keyBytes, ConfigFiles.bytes(file), List.of());
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
        sink.records().requireFormatOfTopic(file.toString(), record, false);
        return record;
    }

    private static ConsumerRecord<byte[], byte[]> newest(Sink sink) {
        List<ConsumerRecord<byte[], byte[]>> last = new ArrayList<>();
        List<OffsetRange> tails = sink.ranges().stream()
                .map(range -> range.notBefore(range.until() - TAIL))
                .toList();
        sink.reader().read(tails, batch -> last.add(batch.get(batch.size() - 1)));
        return last.stream()
                .max(Comparator.comparingLong(ConsumerRecord::timestamp))
                .orElseThrow(() ->
                        new CommandException(sink.topics() + " has no recent record; give --record or --value-file"));
    }
}
