package io.effectivelyonce.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.advice.RefusedOptions;
import io.effectivelyonce.cli.advice.UnsafeSettings;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.preview.ConfigReview;
import io.effectivelyonce.cli.preview.RecordPreview;
import io.effectivelyonce.cli.preview.RecordPreview.Outcome;
import io.effectivelyonce.cli.preview.UpgradeCheck;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.CollidingTopics;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.EmptyTopics;
import io.effectivelyonce.cli.verify.CapturedTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "preview",
        description =
                "Shows the SQL, document, request or email for a record, and checks a connector file for harmful edits."
                        + " Read-only.",
        footer = {
            "  effectively-once preview sink-business --record outbox.event.order:2:41",
            "  effectively-once preview payments.json --value-file paid.json \\%n    --header eventType=OrderPaid"
        })
final class PreviewCommand extends AbstractCommand {

    @Parameters(paramLabel = "CONNECTOR", arity = "0..1", description = NAME_OR_FILE)
    Optional<String> connector = Optional.empty();

    @Option(
            names = "--upgrade",
            description = "List what this version would reject or do differently, and"
                    + " the options that preserve the current behaviour. Checks CONNECTOR, or all deployed connectors.")
    boolean upgrade;

    @Option(
            names = "--record",
            paramLabel = "RECORD",
            description =
                    "The record at TOPIC:PARTITION:OFFSET, or the position to assume for a file. Default: the newest.")
    Optional<RecordPosition> position = Optional.empty();

    @Option(names = "--value-file", paramLabel = "FILE", description = "Preview a record with this file as its value.")
    Optional<Path> valueFile = Optional.empty();

    @Option(names = "--key", paramLabel = "TEXT", description = "Record key for --value-file.")
    Optional<String> key = Optional.empty();

    @Option(names = "--header", paramLabel = "NAME=TEXT", description = "Record header for --value-file. Repeatable.")
    Map<String, String> headers = new LinkedHashMap<>();

    @Override
    int run(Cluster cluster, Report report) {
        if (upgrade) {
            return previewUpgrade(cluster, report);
        }
        if (connector.isEmpty()) {
            throw CommandException.usage("specify a connector name or file, or --upgrade");
        }
        if (valueFile.isEmpty() && (key.isPresent() || !headers.isEmpty())) {
            throw CommandException.usage("--key and --header need --value-file; trace finds the records of a key");
        }
        Connector chosen = cluster.connectors(List.of(connector.get())).get(0);
        if (chosen.kind().sink().isEmpty()) {
            // A source gets its advice before it is refused.
            report.sentences("advice", UnsafeSettings.of(chosen, cluster).lines());
        }
        Sink sink = cluster.requireSink(chosen);
        ConfigReview review = ConfigReview.of(sink, valueFile.map(file -> () -> fromFile(sink, file)));
        review.shared().forEach(report::warn);
        if (!review.shared().isEmpty()) {
            report.json("shared", String.join(". ", review.shared()));
        }
        try {
            return ExitCodes.okIf(preview(sink, report) && review.isHarmless());
        } finally {
            // These findings also hold if no record can be previewed.
            review.changed().ifPresent(lines -> report.lines("changed", lines));
            report.sentences("advice", review.advice());
        }
    }

    private int previewUpgrade(Cluster cluster, Report report) {
        Map<String, Object> results = new LinkedHashMap<>();
        boolean allReady = true;
        for (Connector each : cluster.connectors(connector.stream().toList())) {
            Optional<UpgradeCheck> check = UpgradeCheck.of(each, cluster);
            cluster.closeSinks();
            if (check.isPresent()) {
                check.get().print(each, report);
                results.put(each.name(), check.get().json());
                allReady &= check.get().isReady();
            }
        }
        report.json("connectors", results);
        report.message(
                allReady
                        ? "No connector needs a step before the upgrade."
                        : "Add these options, take the remaining steps, and run this again before the upgrade.");
        return ExitCodes.okIf(allReady);
    }

    /** Returns whether all is valid. Each result is printed at once, because the next question can fail. */
    private boolean preview(Sink sink, Report report) {
        List<String> refused = sink.connector().isFromFile() ? RefusedOptions.includingHidden(sink) : List.of();
        report.validationErrors("refused", refused);
        if (!refused.isEmpty() && CommandException.fails(sink::inspector)) {
            throw new CommandException(
                    "no record can be previewed with these options; fix the problems in the 'refused'"
                            + " lines, and preview again");
        }
        CollidingTopics colliding = CollidingTopics.of(sink);
        print(colliding, refused, report);
        Optional<ConsumerRecord<byte[], byte[]>> found = valueFile
                .map(file -> fromFile(sink, file))
                .or(() -> position.map(sink.reader()::at))
                .or(() -> RecordPreview.newest(sink));
        // Validation logs the warnings about the configuration.
        sink.problems(/* withServers= */ false);
        boolean isAccepted = refused.isEmpty() && !colliding.urgent();
        if (found.isEmpty()) {
            requireEmptyTopics(sink);
            report.message("The topics are empty, so no record was previewed. Supply one with --value-file.");
            return isAccepted;
        }
        ConsumerRecord<byte[], byte[]> record = found.get();
        report.field("record", RecordPosition.of(record));
        report.field("id", sink.records().id(record));
        RecordPreview preview = RecordPreview.of(sink, record);
        print(preview, List.of(record.headers().toArray()), report);
        return isAccepted && preview.outcome() != Outcome.INVALID;
    }

    private static void requireEmptyTopics(Sink sink) {
        List<OffsetRange> ranges = sink.ranges();
        Cluster cluster = sink.cluster();
        Optional<String> problem =
                new EmptyTopics(sink, ranges, () -> CapturedTables.topicsOf(cluster.deployed(), cluster)).problem();
        if (problem.isPresent() || sink.topics().isEmpty() || ranges.stream().anyMatch(range -> range.size() > 0)) {
            throw new CommandException(problem.orElse(sink.topics() + " has no recent record")
                    + " (to preview a record anyway, specify --record or --value-file)");
        }
    }

    /** Leaves out the findings that validation has already named. */
    private static void print(CollidingTopics colliding, List<String> refused, Report report) {
        colliding.whyUnchecked().ifPresent(report::warn);
        List<String> findings = new ArrayList<>(colliding.findings());
        findings.removeAll(refused);
        report.sentences("collision", findings);
    }

    private void print(RecordPreview preview, List<Header> ofRecord, Report report) {
        report.field("outcome", preview.outcome());
        if (preview.outcome() == Outcome.INVALID) {
            report.field("why", preview.why());
            if (valueFile.isPresent() && (key.isEmpty() || headers.isEmpty())) {
                report.message(
                        "The file supplies only the record value. If the sink needs more, add --key TEXT or --header"
                                + " NAME=TEXT.");
            } else if (valueFile.isEmpty() && position.isEmpty()) {
                report.message("This is the newest record. If the problem is the record itself, choose another with"
                        + " --record or --value-file.");
            }
            return;
        }
        report.table("effects", preview.effects());
        if (preview.outcome() == Outcome.FILTERED) {
            report.field("why", preview.why());
            report.table("headers", ofRecord.stream().map(PreviewCommand::row).toList());
        }
    }

    @Override
    boolean showsWarningsOfSinks() {
        return !upgrade;
    }

    private static ReportRow row(Header header) {
        return new ReportRow().cell("header", header.key()).cell("value", Texts.of(header.value()));
    }

    private ConsumerRecord<byte[], byte[]> fromFile(Sink sink, Path file) {
        RecordPosition assumed = position.or(
                        () -> sink.topics().stream().findFirst().flatMap(topic -> RecordPosition.parse(topic + ":0:0")))
                .orElseThrow(() ->
                        CommandException.usage("the connector has no topic; specify one with --record TOPIC:0:0"));
        byte[] keyBytes = key.map(text -> text.getBytes(UTF_8)).orElse(null);
        ConsumerRecord<byte[], byte[]> record = assumed.record(
                System.currentTimeMillis(), keyBytes, sink.records().valueIn(file), List.of());
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
        sink.records().requireFormatOfTopic(file.toString(), record, /* mayFail= */ false);
        return record;
    }
}
