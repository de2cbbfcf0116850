package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** The offset of a sink in one partition is reset to the beginning, and the others stay. */
public record ResetOnePartition(Connector connector, int partition) implements Fault {
    @Override
    public String kind() {
        return "offset of one partition reset";
    }

    @Override
    public String description() {
        return "offset of partition " + partition + " reset: " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).stop();
        run.environment().sink(connector).resetPartition(partition);
        run.environment().sink(connector).resume();
        return true;
    }
}
