package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** A worker is killed with SIGKILL and started again. */
public record KillWorker(int worker, Duration down) implements Fault {
    @Override
    public String kind() {
        return "worker killed";
    }

    @Override
    public String description() {
        return "worker " + (worker + 1) + " killed (SIGKILL), and down for " + RandomParameters.text(down);
    }

    @Override
    public boolean strike(ShopRun run) {
        return run.environment().workers().without(worker, () -> {
            run.environment().workers().get(worker).kill();
            run.keepFor(down);
            run.environment().workers().get(worker).start();
            return true;
        });
    }
}
