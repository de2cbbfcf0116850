package io.effectivelyonce.endtoend.fault.records;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/**
 * Invalid records, one just below the size limit of the sink's dead letter producer and one above it. The producer
 * refuses the dead letter of the larger one, so the task must fail at this record and name the option that the operator
 * has to raise.
 */
public record PublishLargePoison(Connector connector) implements Fault {
    /** Leaves room for the headers of a dead letter. */
    private static final int HEADERS = 100_000;

    private static final int MORE = 500_000;

    @Override
    public String kind() {
        return "invalid records near and above the producer's limit";
    }

    @Override
    public String description() {
        return kind() + ": " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        Sink sink = run.environment().sink(connector);
        run.environment().operator().mustStop(sink, "producer.override.max.request.size");
        Topic topic = connector == Connector.SINK_BUSINESS ? Topic.ORDERS : Topic.PRODUCTS;
        int limit = sink.largestDeadLetter();
        run.poison().publishLarge(topic, limit - HEADERS);
        run.poison().publishLarge(topic, limit);
        boolean stopped =
                new Limit(PATIENCE).reaches(() -> run.environment().operator().hasStopped(sink));
        sink.raiseLargestDeadLetter(limit + MORE);
        run.environment().operator().hasRepaired(sink);
        return stopped;
    }
}
