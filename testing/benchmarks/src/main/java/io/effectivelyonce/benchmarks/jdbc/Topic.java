package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.jdbc.OrderEvents.Form;

/** A topic with order events. */
record Topic(Form form, int partitions, int events) {
    /** The rate is measured from the first commit on, so it takes a few batches. */
    private static final int FEWEST = 12_000;

    String name() {
        return "orders-" + form.title() + "-" + partitions + "-" + events;
    }

    /** A topic with the first of these events. */
    Topic part(int divisor) {
        return new Topic(form, partitions, Math.min(events, Math.max(FEWEST, events / divisor)));
    }

    void fill(BenchmarkEnvironment environment) {
        environment.stack().kafka().createTopic(name(), partitions);
        OrderEvents.send(environment.stack().kafka().bootstrapServers(), name(), partitions, events, form);
    }
}
