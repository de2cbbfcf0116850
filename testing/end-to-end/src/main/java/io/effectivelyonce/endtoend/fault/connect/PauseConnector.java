package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** A connector is paused for a while. */
public record PauseConnector(Connector connector, Duration length) implements Fault {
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
