package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.sink.Sink;
import java.util.List;

/** Advises how to replace a sink's DLQ, and lists the other connectors whose dead letters would be lost with it. */
final class SharedQueue {
    private static final String QUEUE = "errors.deadletterqueue.topic.name";

    private SharedQueue() {}

    /** Returns advice on replacing the sink's DLQ with an empty one, including what would be lost. */
    static String replacement(Sink sink) {
        return "stop the sink, check that no new one has arrived, delete the DLQ, whose records are then lost, and"
                + " create it with retention.ms=-1 and message.timestamp.type=CreateTime" + precaution(sink);
    }

    /** Returns an empty text if no other connector shares the DLQ. */
    private static String precaution(Sink sink) {
        String queue = sink.settings().comparable(QUEUE);
        List<String> others = sink.cluster().deployed().stream()
                .filter(other -> !other.name().equals(sink.name()))
                .filter(other ->
                        new Settings(other, sink.worker()).comparable(QUEUE).equals(queue))
                .map(Connector::name)
                .sorted()
                .toList();
        return others.isEmpty()
                ? ""
                : ". The DLQ also has the dead letters of " + String.join(" and ", others)
                        + ", so redrive or dismiss those too before you delete it";
    }
}
