package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** The batch size of a connector changes while it runs. */
public record Reconfigure(Connector connector, int batchSize) implements Fault {
    @Override
    public String kind() {
        return "connector reconfigured";
    }

    @Override
    public String description() {
        return kind() + ": " + connector + " writes batches of " + size();
    }

    @Override
    public boolean strike(ShopRun run) {
        boolean sendsRequests = connector.topic().equals(Topic.EMAILS.title());
        run.environment()
                .sink(connector)
                .set(sendsRequests ? "max.in.flight.requests" : "batch.size", Integer.toString(size()));
        return true;
    }

    /** The SMTP sink opens a connection for each mail in flight. */
    private int size() {
        return connector == Connector.SINK_SMTP ? 1 + batchSize % 4 : batchSize;
    }
}
