package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * A connector is deleted and created again with the same name and configuration, so it continues at its committed
 * offsets.
 */
public record RecreateConnector(Connector connector, Duration gone) implements Fault {
    @Override
    public String kind() {
        return "connector deleted and created again";
    }

    @Override
    public String description() {
        return kind() + " after " + RandomParameters.text(gone) + ": " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).delete();
        run.keepFor(gone);
        run.environment().sink(connector).register();
        return true;
    }
}
