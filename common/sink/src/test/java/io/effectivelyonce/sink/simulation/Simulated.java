package io.effectivelyonce.sink.simulation;

import java.util.List;
import java.util.Optional;

/**
 * All that determines a run of a sink's simulation. Its {@code toString} can be read back with {@link ScenarioText}.
 *
 * @param <S> the type of that simulation's scenarios
 */
public interface Simulated<S extends Simulated<S>> {
    /** The seed for the order of threads and for the length of each step. */
    long schedule();

    /** Runs the scenario. Returns the guarantee that was broken; empty if all have held. */
    Optional<AssertionError> run(SimulatedScheduler scheduler, History history);

    /** Scenarios that each lack a part of this one, those that lack most first. */
    List<S> smaller();

    /**
     * The same scenario with another schedule, and with its faults a little earlier or later. Variant 0 is this one.
     */
    S variant(int number);
}
