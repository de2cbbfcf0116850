package io.effectivelyonce.benchmarks.jdbc;

import java.util.Map;
import java.util.Optional;

/** A program that writes the events to the tables. */
interface Candidate {
    /** The name in the report. */
    String name();

    /** The connector that it runs; empty if it needs no worker. */
    default Optional<SinkConnector> connector() {
        return Optional.empty();
    }

    /** The topic that it reads; empty if it makes its events itself. */
    default Optional<Topic> source() {
        return connector().map(SinkConnector::topic);
    }

    /** The kind of worker that it runs on; empty if it doesn't need one. */
    default Optional<String> worker() {
        return connector().map(sink -> BenchmarkWorkers.kind(sink.config()));
    }

    /** Whether it runs the plugins, and so is measured with each build. */
    default boolean usesBuild() {
        return worker().filter(kind -> !kind.equals(BenchmarkWorkers.PEER)).isPresent();
    }

    /** Does what has to happen before a run, and is not measured. */
    default void prepare(BenchmarkEnvironment environment) throws Exception {}

    /**
     * Writes all events once, and returns the events per second.
     *
     * @param round a number that no other run has, for the names of connectors
     */
    double run(BenchmarkEnvironment environment, int round) throws Exception;

    /** Runs the candidate, and returns all its figures. */
    default Measurement measure(BenchmarkEnvironment environment, int round) throws Exception {
        return new Measurement(run(environment, round), Map.of());
    }
}
