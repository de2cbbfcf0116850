package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.sink.Sink;
import java.util.List;

/** Finds the other connectors whose dead letters would be lost if a sink's queue were deleted. */
final class SharedQueue {
    private static final String QUEUE = "errors.deadletterqueue.topic.name";

    private SharedQueue() {}

    /** Returns the sentence that must follow the advice to delete the queue, or an empty text if none shares it. */
    static String precaution(Sink sink) {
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
                : ". The queue also has the dead letters of " + String.join(" and ", others)
                        + ", so settle those too before you delete it";
    }
}
