package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** A worker is shut down normally, so its tasks commit their offsets, and started again. */
public record StopWorker(int worker, Duration down) implements Fault {
    @Override
    public String kind() {
        return "worker stopped";
    }

    @Override
    public String description() {
        return "worker " + (worker + 1) + " stopped, and down for " + RandomParameters.text(down);
    }

    @Override
    public boolean strike(ShopRun run) {
        return run.environment().workers().without(worker, () -> {
            run.environment().workers().get(worker).stop();
            run.keepFor(down);
            run.environment().workers().get(worker).start();
            return true;
        });
    }
}
