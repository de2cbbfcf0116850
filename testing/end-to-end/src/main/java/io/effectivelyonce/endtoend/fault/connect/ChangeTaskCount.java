package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** The number of a connector's tasks changes. */
public record ChangeTaskCount(Connector connector, int tasks) implements Fault {
    @Override
    public String kind() {
        return "task count changed";
    }

    @Override
    public String description() {
        return kind() + ": " + connector + " has " + tasks;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).set("tasks.max", Integer.toString(tasks));
        return true;
    }
}
