package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Topic;

/** The batch size of a connector changes while it runs. */
record Reconfigure(Connector connector, int batchSize) implements Fault {
    @Override
    public String kind() {
        return "connector reconfigured";
    }

    @Override
    public String description() {
        return kind() + ": " + connector + " writes batches of " + batchSize;
    }

    @Override
    public boolean strike(ShopRun run) {
        boolean sendsRequests = connector.topic().equals(Topic.EMAILS.title());
        run.environment()
                .sink(connector)
                .set(sendsRequests ? "max.in.flight.requests" : "batch.size", Integer.toString(batchSize));
        return true;
    }
}
