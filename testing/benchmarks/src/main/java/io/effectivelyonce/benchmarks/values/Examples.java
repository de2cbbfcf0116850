package io.effectivelyonce.benchmarks.values;

import io.effectivelyonce.sink.json.ExactJsonConverter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Makes records that fit into Kafka's default limit, but could stop a task or keep it computing for minutes. */
final class Examples {
    static final String TOPIC = "orders";

    private static final int DIGITS = 900_000;
    private static final String DEEP = "{\"a\":".repeat(5_000) + "1" + "}".repeat(5_000);

    private Examples() {}

    /** Returns what makes each example at an offset. Each record needs a new decimal, because that caches its text. */
    static Map<String, LongFunction<SinkRecord>> forSinks() {
        BigInteger longNumber = BigInteger.TEN.pow(DIGITS - 1);
        Map<String, LongFunction<SinkRecord>> all = new LinkedHashMap<>();
        all.put("ordinary", at -> order(at, "note", json("1")));
        all.put("JSON null", at -> order(at, "note", json("null")));
        all.put("compact time", at -> order(at, "paid", text("20260324T100000+0100")));
        all.put("time of a mail", at -> order(at, "paid", text("Tue, 24 Mar 2026 10:00:00 +0100")));
        all.put("amount 10e2147483647", at -> order(at, "amount", decimal(new BigDecimal("10e2147483647"))));
        all.put("key 10e2147483647", at -> order(at, "id", decimal(new BigDecimal("10e2147483647"))));
        all.put("version 1e-9999999", at -> order(at, "version", decimal(new BigDecimal("1e-9999999"))));
        all.put("long key as text", at -> order(at, "id", text("7".repeat(DIGITS))));
        all.put("long key as decimal", at -> order(at, "id", decimal(new BigDecimal(longNumber))));
        all.put("NUL in a name", at -> order(at, "a\0b", text("a")));
        all.put("5,000 levels", at -> order(at, "note", json(DEEP)));
        all.put("text of 900 kB", at -> order(at, "note", json("\"" + "x".repeat(900_000) + "\"")));
        for (int count : List.of(4_000, 40_000)) {
            Map<String, SchemaAndValue> fields = new LinkedHashMap<>();
            IntStream.range(0, count).forEach(n -> fields.put("f" + n, text("a")));
            String members =
                    IntStream.range(0, count).mapToObj(n -> "\"f" + n + "\":1").collect(Collectors.joining(","));
            String name = String.format(Locale.ROOT, "%,d fields", count);
            all.put(name, at -> order(at, "note", struct("Note", fields)));
            all.put(name + " as JSON", at -> parsed(at, members));
        }
        return all;
    }

    /** Returns an order without a schema, with these further members of its JSON. */
    static SinkRecord parsed(long offset, String members) {
        ExactJsonConverter converter = new ExactJsonConverter();
        converter.configure(Map.of(), /* isKey= */ false);
        String json = "{\"id\":" + offset + ",\"version\":" + offset + "," + members + "}";
        return record(offset, converter.toConnectData(TOPIC, json.getBytes(StandardCharsets.UTF_8)));
    }

    static Map<String, SourceRecord> forOutbox() {
        Map<String, SourceRecord> all = new LinkedHashMap<>();
        all.put("ordinary", outboxRow("{\"amount\":1}"));
        all.put("amount 1e2147483648", outboxRow("{\"amount\":1e2147483648}"));
        all.put("1,000 objects", outboxRow(differentObjects(1_000)));
        all.put("60,000 objects", outboxRow(differentObjects(60_000)));
        all.put("5,000 levels", outboxRow(DEEP));
        return all;
    }

    private static String differentObjects(int count) {
        return IntStream.range(0, count).mapToObj(n -> "{\"f" + n + "\":1}").collect(Collectors.joining(",", "[", "]"));
    }

    private static SinkRecord order(long offset, String field, SchemaAndValue value) {
        Map<String, SchemaAndValue> fields = new LinkedHashMap<>();
        fields.put("id", new SchemaAndValue(Schema.INT64_SCHEMA, offset));
        fields.put("version", new SchemaAndValue(Schema.INT64_SCHEMA, offset));
        fields.put(field, value);
        return record(offset, struct("Order", fields));
    }

    private static SinkRecord record(long offset, SchemaAndValue order) {
        SinkRecord record = new SinkRecord(TOPIC, 0, null, null, order.schema(), order.value(), offset);
        record.headers().addString("id", UUID.randomUUID().toString());
        return record;
    }

    private static SourceRecord outboxRow(String payload) {
        SchemaAndValue row = struct(
                "shop.public.outbox.Value",
                Map.of(
                        "id", text(UUID.randomUUID().toString()),
                        "aggregatetype", text("Order"),
                        "aggregateid", text("1"),
                        "type", text("Paid"),
                        "payload", json(payload)));
        SchemaAndValue change = struct(
                "shop.public.outbox.Envelope",
                Map.of("op", text("c"), "after", row, "ts_ms", new SchemaAndValue(Schema.INT64_SCHEMA, 0L)));
        return new SourceRecord(Map.of(), Map.of(), "shop.public.outbox", change.schema(), change.value());
    }

    private static SchemaAndValue struct(String name, Map<String, SchemaAndValue> fields) {
        SchemaBuilder schema = SchemaBuilder.struct().name(name);
        fields.forEach((field, value) -> schema.field(field, value.schema()));
        Struct struct = new Struct(schema.build());
        fields.forEach((field, value) -> struct.put(field, value.value()));
        return new SchemaAndValue(struct.schema(), struct);
    }

    private static SchemaAndValue text(String text) {
        return new SchemaAndValue(Schema.OPTIONAL_STRING_SCHEMA, text);
    }

    private static SchemaAndValue json(String text) {
        return new SchemaAndValue(
                SchemaBuilder.string().name("io.debezium.data.Json").build(), text);
    }

    private static SchemaAndValue decimal(BigDecimal number) {
        return new SchemaAndValue(Decimal.schema(number.scale()), number);
    }
}
