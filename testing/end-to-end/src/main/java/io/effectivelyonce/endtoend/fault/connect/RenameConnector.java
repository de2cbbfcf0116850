package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/**
 * A connector gets another name, so it reads its topic from the beginning. Its configuration stays the same, including
 * the consumer name of its claims.
 */
public record RenameConnector(Connector connector) implements Fault {
    @Override
    public String kind() {
        return "connector renamed";
    }

    @Override
    public String description() {
        return kind() + ", so that it begins at the beginning: " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).delete();
        run.environment().sink(connector).rename();
        run.environment().sink(connector).register();
        return true;
    }
}
