package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.DeliveryKind;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "Lists requests and emails that the server may or may not have accepted. --values adds request"
                + " bodies, or recipients and Message-IDs.",
        footer = "  effectively-once unknown list sink-emails --values")
final class ListUnknownCommand extends AbstractQueryCommand {

    @Override
    int run(Cluster cluster, Report report) {
        Map<Sink, List<RequestsInDoubt.Request>> bySink = new LinkedHashMap<>();
        for (Sink sink : cluster.sinks(connectors)) {
            if (!connectors.isEmpty() || !sink.option("delivery.table").isEmpty()) {
                bySink.put(sink, sink.requestsInDoubt().list());
            }
        }
        int count = bySink.values().stream().mapToInt(List::size).sum();
        report.field("unknown", count);
        try (ReportTable table = report.beginTable("requests")) {
            bySink.forEach((sink, requests) -> requests.forEach(request -> table.add(row(sink, request))));
        }
        return ExitCodes.okIf(count == 0);
    }

    private ReportRow row(Sink sink, RequestsInDoubt.Request request) {
        ReportRow row = new ReportRow()
                .cell("connector", sink.name())
                .cell("id", request.eventId())
                .cell("attempt", request.attempt())
                .cell("since", request.since());
        if (!values) {
            return row;
        }
        // Of an email, the delivery table has only some headers, which aren't made from the templates of its body.
        String body = sink.requestsInDoubt().bodyOf(request);
        return sink.deliveryKind() == DeliveryKind.MAIL
                ? row.below("headers", sink.secrets().mask(body))
                : row.below("body", sink.secrets().maskBody(body));
    }
}
