package io.effectivelyonce.endtoend.fault.connect;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * A worker is frozen for longer than its session timeout. The other worker takes over its tasks. Then the first one
 * continues where it was interrupted, with partitions that it no longer owns.
 */
public record Zombie(int worker, Duration frozen) implements Fault {
    @Override
    public String kind() {
        return "worker frozen beyond its session";
    }

    @Override
    public String description() {
        return "worker " + (worker + 1) + " frozen (SIGSTOP) for " + RandomParameters.text(frozen) + ", then a zombie";
    }

    @Override
    public boolean strike(ShopRun run) {
        String id = run.environment().workers().id(worker);
        boolean busy = run.environment().operator().hasTasksOn(id);
        return run.environment().workers().without(worker, () -> {
            run.environment().workers().get(worker).freeze();
            try {
                run.keepFor(frozen);
                return new Limit(PATIENCE)
                                .reaches(() -> !run.environment().operator().hasTasksOn(id))
                        && busy;
            } finally {
                run.environment().workers().get(worker).thaw();
            }
        });
    }
}
