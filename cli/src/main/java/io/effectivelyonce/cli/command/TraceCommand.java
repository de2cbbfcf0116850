package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.kafka.KafkaTransactions;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTrace;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.RecordInspector;
import io.effectivelyonce.cli.sink.Sink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "trace",
        description = "Shows what happened to an event in a polled outbox and in each sink that reads it.",
        footer = {
            "  effectively-once trace --key order-17",
            "  effectively-once trace sink-emails \\%n    --id 0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d9e --since 2d"
        })
final class TraceCommand extends AbstractQueryCommand {
    private record TopicToRead(TopicReader reader, String name) {}

    @Mixin
    EventSearch search = new EventSearch();

    private final List<ReportRow> rows = new ArrayList<>();
    private final Set<Sink> failed = new HashSet<>();

    @Override
    int run(Cluster cluster, Report report) {
        search.requireChoice();
        List<Connector> chosen = cluster.connectors(connectors);
        List<Sink> sinks = connectors.isEmpty()
                ? cluster.sinks(connectors)
                : chosen.stream()
                        .filter(each -> each.kind() != ConnectorKind.POLLING_SOURCE)
                        .map(cluster::requireSink)
                        .toList();
        // An outbox can be searched by ID or key, but not by a record's position in Kafka.
        List<OutboxTrace> outboxes = chosen.stream()
                .filter(each -> each.kind() == ConnectorKind.POLLING_SOURCE
                        && !(search.ids().isEmpty() && search.keys().isEmpty()))
                .map(each -> new OutboxTrace(each, cluster, search))
                .toList();
        List<ReportRow> outboxRows =
                outboxes.stream().flatMap(outbox -> outbox.rows().stream()).toList();
        if (!outboxes.isEmpty()) {
            report.table("outbox", outboxRows);
        }
        Map<TopicToRead, List<ConsumerRecord<byte[], byte[]>>> found = searchTopics(sinks);
        for (Sink sink : sinks) {
            ask(
                    sink,
                    () -> rows.addAll(new SinkTrace(sink, search, values)
                            .rows(topicsToRead(sink).stream()
                                    .flatMap(topic -> found.getOrDefault(topic, List.of()).stream())
                                    .toList())));
        }
        report.table("events", rows);
        if (rows.isEmpty() && outboxes.stream().anyMatch(OutboxTrace::hasFound)) {
            return ExitCodes.OK;
        }
        if (sinks.isEmpty() && !outboxRows.isEmpty()) {
            return ExitCodes.FAILED; // The outboxes have found nothing, so their rows say why they could not be asked.
        }
        if (rows.isEmpty()) {
            explainNothingFound(sinks, found.keySet(), report);
        }
        // Each failed sink has exactly one row, so further rows are records that were found.
        return rows.size() > failed.size() || failed.isEmpty() ? ExitCodes.okIf(!rows.isEmpty()) : ExitCodes.FAILED;
    }

    /** Reads each topic once, however many sinks read it, and returns its chosen records. */
    private Map<TopicToRead, List<ConsumerRecord<byte[], byte[]>>> searchTopics(List<Sink> sinks) {
        Map<TopicToRead, List<RecordInspector>> inspectors = new HashMap<>();
        for (Sink sink : sinks) {
            List<TopicToRead> ofSink = topicsToRead(sink);
            ask(
                    sink,
                    () -> ofSink.forEach(topic -> inspectors
                            .computeIfAbsent(topic, absent -> new ArrayList<>())
                            .add(sink.records())));
        }
        Map<TopicToRead, List<ConsumerRecord<byte[], byte[]>>> found = new HashMap<>();
        inspectors.forEach((topic, ofSinks) -> found.put(topic, search.in(topic.name(), topic.reader(), ofSinks)));
        return found;
    }

    private void explainNothingFound(List<Sink> sinks, Set<TopicToRead> searched, Report report) {
        List<String> topics = searched.stream().map(TopicToRead::name).sorted().toList();
        sinks.stream()
                .filter(sink -> !failed.contains(sink))
                .flatMap(sink -> new KafkaTransactions(sink.admin()).open(sink.ranges()).stream())
                .findFirst()
                .ifPresent(open -> report.message("An open transaction in "
                        + open.heldBack().partition().topic() + " may hide the newest records."));
        report.message("No such event is in " + (sinks.isEmpty() ? "the outbox" : topics)
                + ". Its key or ID may be misspelt, it may have expired, or the source may not have"
                + " published it: see status.");
    }

    private static List<TopicToRead> topicsToRead(Sink sink) {
        return sink.topics().stream()
                .map(topic -> new TopicToRead(sink.reader(), topic))
                .toList();
    }

    /**
     * Runs a query for one sink. A failure becomes a row, so that a server that is down doesn't hide the results of
     * other sinks.
     */
    private void ask(Sink sink, Runnable question) {
        try {
            if (!failed.contains(sink)) {
                question.run();
            }
        } catch (CommandException | KafkaException e) {
            fail(sink, e.getMessage());
        } catch (LinkageError e) {
            fail(sink, "a plugin can't be loaded (" + e + "); check --plugin-path");
        }
    }

    private void fail(Sink sink, String why) {
        failed.add(sink);
        rows.add(new SinkTrace(sink, search, values).failure(why));
    }
}
