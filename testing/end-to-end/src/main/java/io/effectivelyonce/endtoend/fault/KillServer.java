package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Server;
import java.time.Duration;

/** A server is killed with SIGKILL and started again. */
record KillServer(Server server, Duration length) implements Outage {
    @Override
    public String kind() {
        return server.title() + " killed";
    }

    @Override
    public boolean begin(ShopRun run) {
        run.environment().server(server).kill();
        return true;
    }

    @Override
    public void end(ShopRun run) {
        run.environment().server(server).start();
    }
}
