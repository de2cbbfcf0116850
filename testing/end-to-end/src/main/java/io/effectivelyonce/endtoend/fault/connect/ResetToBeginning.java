package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** The offsets of a sink are deleted without any check, as when they expire. */
public record ResetToBeginning(Connector connector) implements Fault {
    @Override
    public String kind() {
        return "offsets reset to the beginning";
    }

    @Override
    public String description() {
        return kind() + ": " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).stop();
        run.environment().sink(connector).resetOffsets();
        run.environment().sink(connector).resume();
        return true;
    }
}
