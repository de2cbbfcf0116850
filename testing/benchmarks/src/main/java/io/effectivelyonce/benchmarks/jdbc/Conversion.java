package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.BareConsumer;
import io.effectivelyonce.benchmarks.jdbc.OrderEvents.Form;

/** The upper limit of one task: only the worker's converter, without a database. */
record Conversion(String name, int events, Form form) implements Candidate {
    @Override
    public double run(BenchmarkEnvironment environment, int round) {
        return new BareConsumer(
                        environment.stack().kafka().bootstrapServers(),
                        Candidates.topic(form, 1),
                        events,
                        form.withSchema())
                .measure()
                .perSecond();
    }
}
