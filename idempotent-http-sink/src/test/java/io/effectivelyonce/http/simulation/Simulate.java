package io.effectivelyonce.http.simulation;

import io.effectivelyonce.sink.simulation.SimulateCommand;

/** The program of {@code bin/simulate --sink http}. */
public final class Simulate {
    private Simulate() {}

    public static void main(String[] args) throws Exception {
        System.exit(new SimulateCommand<>(Scenario::random, Scenario::parse).execute(args));
    }
}
