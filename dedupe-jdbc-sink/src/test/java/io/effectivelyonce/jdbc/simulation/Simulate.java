package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.sink.simulation.SimulateCommand;
import java.util.List;

/** The program of {@code bin/simulate} for the JDBC sink. */
public final class Simulate {
    private Simulate() {}

    public static void main(String[] args) throws Exception {
        // The settings of the tests turn these logs on, and many runs would write to them.
        for (String log : List.of(
                "jdbc.offsets.LostCommitDetector",
                "jdbc.statement.ExplanationLog",
                "jdbc.table.TableRestrictions",
                "sink.filter")) {
            System.setProperty("org.slf4j.simpleLogger.log.io.effectivelyonce." + log, "off");
        }
        System.exit(new SimulateCommand<>(Scenario::random, Scenario::parse).execute(args));
    }
}
