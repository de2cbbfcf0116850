package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Connector;
import java.time.Duration;

/** A connector is paused for a while. */
record PauseConnector(Connector connector, Duration length) implements Fault {
    @Override
    public String kind() {
        return "connector paused";
    }

    @Override
    public String description() {
        return kind() + " for " + RandomParameters.text(length) + ": " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).pause();
        run.keepFor(length);
        run.environment().sink(connector).resume();
        return true;
    }
}
