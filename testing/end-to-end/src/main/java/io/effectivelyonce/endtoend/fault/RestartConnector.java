package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Connector;

/** A connector is restarted with its tasks. */
record RestartConnector(Connector connector) implements Fault {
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
