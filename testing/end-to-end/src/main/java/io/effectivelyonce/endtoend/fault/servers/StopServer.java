package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Server;
import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** A server is shut down normally and started again. */
public record StopServer(Server server, Duration length) implements Outage {
    @Override
    public String kind() {
        return server.title() + " restarted";
    }

    @Override
    public boolean begin(ShopRun run) {
        run.environment().server(server).stop();
        return true;
    }

    @Override
    public void end(ShopRun run) {
        run.environment().server(server).start();
    }
}
