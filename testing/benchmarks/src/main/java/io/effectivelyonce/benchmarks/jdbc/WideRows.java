package io.effectivelyonce.benchmarks.jdbc;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** New rows of 80 columns: a key, and numbers and short texts in turns. */
record WideRows() implements EventFormat {
    static final String TABLE = "wide_rows";
    private static final int COLUMNS = 80;

    private static final String VALUE = """
            {"schema":{"type":"struct","optional":false,"fields":[\
            {"field":"id","type":"string","optional":false,"name":"io.debezium.data.Uuid","version":1},%s]},\
            "payload":{"id":"%s",%s}}""";

    static void createTable(BenchmarkEnvironment environment) throws SQLException {
        String columns = besidesKey(column -> "c" + column + (isText(column) ? " text" : " bigint"));
        environment.execute("drop table if exists " + TABLE);
        environment.execute("create table " + TABLE + " (id uuid primary key, " + columns + ")");
    }

    @Override
    public String title() {
        return "wide-rows";
    }

    @Override
    public boolean withSchema() {
        return true;
    }

    @Override
    public IntFunction<ProducerRecord<String, String>> records(String topic, int partitions) {
        Random random = new Random(OrderEvents.SEED);
        String fields = besidesKey(column -> "{\"field\":\"c%d\",\"type\":\"%s\",\"optional\":true}"
                .formatted(column, isText(column) ? "string" : "int64"));
        return number -> {
            UUID id = new UUID(random.nextLong(), random.nextLong());
            String values = besidesKey(column -> {
                int value = random.nextInt(100_000);
                return "\"c" + column + "\":" + (isText(column) ? "\"text " + value + "\"" : Integer.toString(value));
            });
            ProducerRecord<String, String> record = new ProducerRecord<>(
                    topic, number % partitions, id.toString(), VALUE.formatted(fields, id, values));
            record.headers().add("id", id.toString().getBytes(StandardCharsets.UTF_8));
            return record;
        };
    }

    private static boolean isText(int column) {
        return column % 2 == 0;
    }

    private static String besidesKey(IntFunction<String> column) {
        return IntStream.range(1, COLUMNS).mapToObj(column).collect(Collectors.joining(","));
    }
}
