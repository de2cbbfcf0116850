package io.effectivelyonce.sink.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.effectivelyonce.sink.json.ExactJsonConverter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.connect.runtime.SinkTaskRuntime;
import org.apache.kafka.connect.runtime.SinkTaskRuntime.FetchedRecord;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.Converter;

/** Records that take memory in different ways. Each value has the fields n, note and lines. */
public enum RecordShape {
    NESTED_JSON(150, RecordShape::order),
    NESTED_JSON_OF_KAFKAS_CONVERTER(150, RecordShape::order),
    STRUCTS(150, n -> "{\"schema\":" + RecordShape.SCHEMA + ",\"payload\":" + order(n) + "}"),
    /** The converter recognises a schema only at the beginning of a record. */
    STRUCTS_WITH_OWN_SCHEMAS(
            1_500, n -> "{\"payload\":" + value(n, "", "") + ",\"schema\":" + RecordShape.SCHEMA + "}"),
    MANY_HEADERS(400, n -> value(n, "", "")),
    TINY(3_000, n -> value(n, "", "")),
    LONG_TEXT(100, n -> value(n, "x".repeat(20_000), "")),
    LONG_CHINESE_TEXT(100, n -> value(n, "订单".repeat(5_000), ""));

    private static final String SCHEMA = """
            {"type":"struct","fields":[{"field":"n","type":"int64"},{"field":"note","type":"string"},\
            {"field":"lines","type":"array","items":{"type":"struct","fields":[{"field":"sku","type":"string"},\
            {"field":"quantity","type":"int32"},{"field":"price","type":"double"}]}}]}""";

    private final int count;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final IntFunction<String> json;

    RecordShape(int count, IntFunction<String> json) {
        this.count = count;
        this.json = json;
    }

    /** Returns an order of 2 to 20 kB. */
    private static String order(int n) {
        return value(
                n,
                "order",
                IntStream.range(0, 45 + n * 37 % 400)
                        .mapToObj(line ->
                                "{\"sku\":\"sku-" + line + "\",\"quantity\":" + line + ",\"price\":" + line + ".25}")
                        .collect(joining(",")));
    }

    private static String value(int n, String note, String lines) {
        return "{\"n\":" + n + ",\"note\":\"" + note + "\",\"lines\":[" + lines + "]}";
    }

    /** Returns several megabytes of records as a worker delivers them, each with its bytes from Kafka. */
    List<SinkRecord> records(Converter ofKafka) {
        Converter converter =
                this == NESTED_JSON_OF_KAFKAS_CONVERTER || this == STRUCTS ? ofKafka : new ExactJsonConverter();
        converter.configure(Map.of("schemas.enable", this == STRUCTS || this == STRUCTS_WITH_OWN_SCHEMAS), false);
        List<SinkRecord> records = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            FetchedRecord fetched = new FetchedRecord(
                    SinkRecords.PARTITION,
                    n,
                    ("key-" + n).getBytes(UTF_8),
                    json.apply(n).getBytes(UTF_8));
            addHeader(fetched, "id", SinkRecords.id(n).toString());
            addHeader(fetched, "version", "1");
            for (int header = 0; this == MANY_HEADERS && header < 50; header++) {
                addHeader(fetched, "header-" + header, "value-" + n);
            }
            records.add(SinkTaskRuntime.convert(fetched, converter));
        }
        return records;
    }

    /** A consumer decodes the name of a header anew for each record. */
    private static void addHeader(FetchedRecord fetched, String name, String value) {
        fetched.headers().add(new String(name.getBytes(UTF_8), UTF_8), value.getBytes(UTF_8));
    }
}
