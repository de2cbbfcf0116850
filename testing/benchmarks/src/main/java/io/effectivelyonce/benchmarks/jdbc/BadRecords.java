package io.effectivelyonce.benchmarks.jdbc;

import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** A sink whose table refuses a random one in so many orders, which become dead letters. */
record BadRecords(SinkConnector sink, int oneIn) implements Candidate {
    static final String TABLE = "orders_checked";
    static final Map<String, String> QUEUE = Map.of(
            "preserve.key.order", "false",
            "errors.tolerance", "all",
            "errors.deadletterqueue.topic.name", "dead-letters",
            "errors.deadletterqueue.topic.replication.factor", "-1",
            "errors.deadletterqueue.context.headers.enable", "true");

    @Override
    public String name() {
        return sink.name();
    }

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(sink);
    }

    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        environment.createCheckedOrders(TABLE, "customer % " + oneIn + " <> 0");
        environment.clear();
        Random random = new Random(OrderEvents.SEED);
        long valid = IntStream.range(0, sink.events())
                .filter(i ->
                        OrderEvents.order(OrderEvents.Form.SCHEMA, random, i).customer() % oneIn != 0)
                .count();
        return sink.deliver(environment, name() + "-" + round, valid);
    }
}
