package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Server;
import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * The business database shuts down immediately during a request, without a checkpoint, and recovers when it starts
 * again.
 */
public record ShutDownImmediately(Duration length) implements Outage {
    @Override
    public String kind() {
        return "business database shut down immediately during a batch";
    }

    @Override
    public boolean begin(ShopRun run) {
        boolean met = run.faultPoints().databaseProxy().awaitRequest(PATIENCE);
        run.faultPoints().stopDatabaseImmediately();
        return met;
    }

    @Override
    public void end(ShopRun run) {
        run.environment().server(Server.BUSINESS_DATABASE).start();
    }
}
