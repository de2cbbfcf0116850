package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.jdbc.OrderEvents.Form;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A sink that finds an older row for each event. A random fifth of the events delete it, and the others update it. */
record Deletes(SinkConnector sink) implements Candidate {
    private static final int ONE_IN = 5;

    /** The orders, and tombstones among them. Debezium's sink needs a key with a schema to delete a row by its UUID. */
    record Events() implements EventFormat {
        private static final String KEY = """
                {"schema":{"type":"struct","optional":false,"fields":[\
                {"field":"id","type":"string","optional":false,"name":"io.debezium.data.Uuid","version":1}]},\
                "payload":{"id":"%s"}}""";

        @Override
        public String title() {
            return "orders-with-deletes";
        }

        @Override
        public boolean withSchema() {
            return true;
        }

        @Override
        public IntFunction<ProducerRecord<String, String>> records(String topic, int partitions) {
            IntFunction<ProducerRecord<String, String>> orders = Form.SCHEMA.records(topic, partitions);
            return number -> {
                ProducerRecord<String, String> order = orders.apply(number);
                String value = isDelete(number) ? null : order.value();
                return new ProducerRecord<>(
                        topic, order.partition(), KEY.formatted(order.key()), value, order.headers());
            };
        }
    }

    private static boolean isDelete(int number) {
        return new SplittableRandom(number).nextInt(ONE_IN) == 0;
    }

    @Override
    public String name() {
        return sink.name();
    }

    @Override
    public Optional<SinkConnector> connector() {
        return Optional.of(sink);
    }

    @Override
    public void prepare(BenchmarkEnvironment environment) throws SQLException {
        environment.clear();
        List<String> ids = new ArrayList<>();
        Random random = new Random(OrderEvents.SEED);
        for (int i = 0; i < sink.events(); i++) {
            ids.add(OrderEvents.order(Form.SCHEMA, random, i).id().toString());
        }
        environment.insertOldOrders(sink.table(), ids);
        environment.flush();
    }

    /** Only the updated rows remain. They are spread evenly over the events, so their rate is scaled to all events. */
    @Override
    public double run(BenchmarkEnvironment environment, int round) throws Exception {
        long updated = IntStream.range(0, sink.events())
                .filter(number -> !isDelete(number))
                .count();
        String isWritten = "not exists (select from " + sink.table() + " where status = 'old')";
        return sink.deliver(environment, name() + "-" + round, updated, isWritten) * sink.events() / updated;
    }
}
