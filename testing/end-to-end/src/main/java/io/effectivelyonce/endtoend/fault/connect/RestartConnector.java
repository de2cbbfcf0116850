package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** A connector is restarted with its tasks. */
public record RestartConnector(Connector connector) implements Fault {
    @Override
    public String kind() {
        return "connector restarted";
    }

    @Override
    public String description() {
        return kind() + ": " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).restart();
        return true;
    }
}
