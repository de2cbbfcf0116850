package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Server;
import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** A server is killed with SIGKILL and started again. */
public record KillServer(Server server, Duration length) implements Outage {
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
