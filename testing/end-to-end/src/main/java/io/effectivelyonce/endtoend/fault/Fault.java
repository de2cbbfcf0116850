package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.setup.ShopDatabase;
import java.time.Duration;
import java.util.Optional;

/**
 * A fault that strikes during a run. All its random parameters are chosen when the schedule is created, so that a
 * schedule can be printed and repeated. Each implementation is a record that holds them.
 */
public interface Fault {
    /**
     * How long a fault waits for its effect. The wait ends with the effect, and the limit is so long that a slow
     * machine doesn't reach it.
     */
    Duration PATIENCE = Duration.ofMinutes(2);

    /** The kind of the fault, for the counts in the summary. */
    String kind();

    /** The kind and the parameters of this fault, for the schedule and the log. */
    String description();

    /** Why the fault can't happen on this machine; empty if it can. */
    default Optional<String> reasonToSkip() {
        return Optional.empty();
    }

    /** Whether the fault belongs in a run with this source and this database. */
    default boolean fits(OutboxSource source, ShopDatabase shop) {
        return true;
    }

    /**
     * Causes the fault. Afterwards all servers are running and all connectors are registered, but they may not have
     * recovered yet.
     *
     * @return whether the fault had an effect; otherwise it proves nothing
     */
    boolean strike(ShopRun run);

    /** Whether the sinks' database loses commits, and with them claims and rows of the delivery table. */
    default boolean losesCommits() {
        return false;
    }
}
