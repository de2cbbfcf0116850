package io.effectivelyonce.endtoend.fault;

import java.time.Duration;

/** A fault that lasts for a while, so that other faults can happen during it. */
public interface Outage extends Fault {
    /** How long it lasts. */
    Duration length();

    /** Begins the outage, and returns whether it had an effect. */
    boolean begin(ShopRun run);

    /** Ends the outage. */
    void end(ShopRun run);

    @Override
    default boolean strike(ShopRun run) {
        try {
            boolean met = begin(run);
            run.keepFor(length());
            return met;
        } finally {
            end(run);
        }
    }

    @Override
    default String description() {
        return kind() + " for " + RandomParameters.text(length());
    }
}
