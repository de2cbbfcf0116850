package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.BareConsumer;
import java.util.Optional;

/** The upper limit of one task that uses Kafka's JSON converter: only that converter, without a database. */
record Conversion(String name, Topic topic) implements Candidate {
    @Override
    public Optional<Topic> source() {
        return Optional.of(topic);
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) {
        return new BareConsumer(
                        environment.stack().kafka().bootstrapServers(),
                        topic.name(),
                        topic.events(),
                        topic.form().withSchema())
                .measure()
                .perSecond();
    }
}
