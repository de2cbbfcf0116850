package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.sink.simulation.SimulateCommand;

/** The program of {@code bin/simulate} for the JDBC sink. */
public final class Simulate {
    private Simulate() {}

    public static void main(String[] args) throws Exception {
        // The settings of the tests turn this log on, and many runs would write to it.
        System.setProperty("org.slf4j.simpleLogger.log.io.effectivelyonce.jdbc.offsets.LostCommitDetector", "off");
        System.exit(new SimulateCommand<>(Scenario::random, Scenario::parse).execute(args));
    }
}
