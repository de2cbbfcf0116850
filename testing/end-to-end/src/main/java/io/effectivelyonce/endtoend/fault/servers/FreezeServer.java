package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Server;
import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * A server is frozen: it accepts connections but answers nothing. Later it continues and processes the old requests.
 */
public record FreezeServer(Server server, Duration length) implements Outage {
    @Override
    public String kind() {
        return server.title() + " frozen";
    }

    @Override
    public boolean begin(ShopRun run) {
        run.environment().server(server).freeze();
        return true;
    }

    @Override
    public void end(ShopRun run) {
        run.environment().server(server).thaw();
    }
}
