package io.effectivelyonce.cli.outbox;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Plugins;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.source.PollingOutboxSourceConnector;
import java.util.List;
import java.util.Optional;

/** The beginning of a trace: the polled outboxes among the chosen connectors. */
public final class Outboxes {
    private final List<Sink> sinks;
    private final List<OutboxTrace> traces;

    /** Prints what the outboxes know of the events. Without names, all connectors are chosen. */
    public Outboxes(Cluster cluster, List<String> names, EventSearch search, Report report) {
        List<Connector> chosen = cluster.connectors(names);
        this.sinks = names.isEmpty()
                ? cluster.sinks(names)
                : names.stream()
                        .filter(name -> !isPolled(chosen.get(names.indexOf(name))))
                        .map(cluster::sink)
                        .toList();
        // an outbox knows no record by its place
        boolean searchable = !search.ids().isEmpty() || !search.keys().isEmpty();
        this.traces = chosen.stream()
                .filter(connector -> searchable && isPolled(connector))
                .map(connector -> new OutboxTrace(connector, cluster, search))
                .toList();
        if (!traces.isEmpty()) {
            report.table(
                    "outbox",
                    traces.stream().flatMap(trace -> trace.rows().stream()).toList());
        }
    }

    public static boolean isPolled(Connector connector) {
        return Plugins.names(connector.className(), PollingOutboxSourceConnector.class, "Connector");
    }

    /** The other chosen connectors. */
    public List<Sink> sinks() {
        return sinks;
    }

    /** The exit code of a trace for which no sink has a row; empty if the outboxes don't have the event either. */
    public Optional<Integer> exitCode() {
        if (traces.stream().anyMatch(OutboxTrace::hasFound)) {
            return Optional.of(ExitCodes.okIf(true));
        }
        boolean unanswered = traces.stream().anyMatch(trace -> !trace.rows().isEmpty());
        return Optional.of(ExitCodes.FAILED).filter(code -> unanswered && sinks.isEmpty());
    }
}
