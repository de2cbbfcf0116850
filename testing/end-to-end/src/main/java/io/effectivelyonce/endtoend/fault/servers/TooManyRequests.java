package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** The search server answers every request with 429. */
public record TooManyRequests(Duration length) implements Outage {
    @Override
    public String kind() {
        return "search server answers 429";
    }

    @Override
    public boolean begin(ShopRun run) {
        return run.faultPoints().searchProxy().refuse(PATIENCE);
    }

    @Override
    public void end(ShopRun run) {
        run.faultPoints().searchProxy().acceptAgain();
    }
}
