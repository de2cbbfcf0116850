package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Server;
import java.time.Duration;

/** A server is shut down normally and started again. */
record StopServer(Server server, Duration length) implements Outage {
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
