package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * A second connector with the same configuration, including the consumer name of its claims, reads the topic from the
 * beginning, so every partition has two owners.
 */
public record SecondOwner(Connector connector, Duration length) implements Fault {
    @Override
    public String kind() {
        return "two owners of every partition";
    }

    @Override
    public String description() {
        return kind() + " for " + RandomParameters.text(length) + ": " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        Sink twin = run.environment().sink(connector).twin();
        twin.register();
        run.environment().awaitRunning();
        // the second connector must first read all deletions of products; if it stopped earlier, a deleted product
        // could remain in the index
        run.environment().awaitPassed(twin);
        run.keepFor(length);
        twin.delete();
        return true;
    }
}
