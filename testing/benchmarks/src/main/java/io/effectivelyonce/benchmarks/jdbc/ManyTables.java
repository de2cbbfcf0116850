package io.effectivelyonce.benchmarks.jdbc;

import io.effectivelyonce.benchmarks.jdbc.OrderEvents.Form;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** New orders in 30 topics, each of which has a table of the same name. */
record ManyTables() implements EventFormat {
    /** Has a row for each row of the tables, with the transaction that has written it. */
    static final String VIEW = "orders_of_all_shops";

    private static final List<String> NAMES =
            IntStream.range(0, 30).mapToObj(shop -> "orders_of_shop_" + shop).toList();

    static void createTables(BenchmarkEnvironment environment) throws SQLException {
        environment.execute("drop table if exists " + String.join(", ", NAMES) + " cascade");
        for (String table : NAMES) {
            environment.execute("create table " + table + " (like orders including all)");
        }
        environment.execute("create view " + VIEW + " as "
                + NAMES.stream().map(table -> "select xmin from " + table).collect(Collectors.joining(" union all ")));
    }

    @Override
    public String title() {
        return "orders-of-shops";
    }

    @Override
    public boolean withSchema() {
        return true;
    }

    @Override
    public List<String> topics(String name) {
        return NAMES;
    }

    @Override
    public IntFunction<ProducerRecord<String, String>> records(String topic, int partitions) {
        IntFunction<ProducerRecord<String, String>> orders = Form.SCHEMA.records(topic, partitions);
        return number -> {
            ProducerRecord<String, String> order = orders.apply(number);
            return new ProducerRecord<>(
                    NAMES.get(number % NAMES.size()), order.partition(), order.key(), order.value(), order.headers());
        };
    }
}
