package io.effectivelyonce.elasticsearch.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.json.ExactJsonConverter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random schemas and values, written by Kafka's JsonConverter as for Debezium, and read by it and by
 * {@link ExactJsonConverter}.
 */
class SameAsKafkasConverterTest {
    private static final int PLAIN_TYPES = 14;

    private final Random random = new Random(Long.getLong("seed", 22));

    @ParameterizedTest
    @ValueSource(strings = {"base64", "numeric"})
    void bothReadTheSameSchemasAndValues(String decimals) {
        Map<String, String> options =
                Map.of("schemas.enable", "true", "replace.null.with.default", "false", "decimal.format", decimals);
        ExactJsonConverter exact = new ExactJsonConverter();
        exact.configure(options, false);
        try (JsonConverter kafkas = new JsonConverter()) {
            kafkas.configure(options, false);
            for (int schemas = 0; schemas < 200; schemas++) {
                Schema schema = struct(2).build();
                for (int records = 0; records < 3; records++) {
                    byte[] written = kafkas.fromConnectData("t", schema, value(schema));

                    SchemaAndValue read = exact.toConnectData("t", written);

                    assertThat(read).isEqualTo(kafkas.toConnectData("t", written));
                    assertThat(kafkas.fromConnectData("t", read.schema(), read.value()))
                            .hasSameSizeAs(written);
                }
            }
        }
    }

    private SchemaBuilder struct(int depth) {
        SchemaBuilder struct = SchemaBuilder.struct()
                .name("tables.public.orders.Value")
                .version(2)
                .doc("rows");
        for (int field = random.nextInt(8); field > 0; field--) {
            struct.field("\"f" + field, schema(depth));
        }
        return struct;
    }

    /** Bytes are left out of collections, whose equality would compare their arrays by identity. */
    private Schema element(int depth) {
        Schema schema = schema(depth);
        return schema.type() == Schema.Type.BYTES && schema.name() == null ? element(depth) : schema;
    }

    private Schema schema(int depth) {
        int type = random.nextInt(depth == 0 ? PLAIN_TYPES : PLAIN_TYPES + 4);
        SchemaBuilder schema = switch (type) {
            case 0 -> SchemaBuilder.bool();
            case 1 -> SchemaBuilder.int8();
            case 2 -> SchemaBuilder.int16();
            case 3 -> SchemaBuilder.int32();
            case 4 -> SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp");
            case 5 -> SchemaBuilder.float32();
            case 6 -> SchemaBuilder.float64();
            case 7 -> SchemaBuilder.string();
            case 8 -> SchemaBuilder.string().name("io.debezium.data.Enum").parameter("allowed", "a,b");
            case 9 -> SchemaBuilder.bytes();
            case 10 -> Decimal.builder(random.nextInt(6));
            case 11 -> Date.builder();
            case 12 -> Time.builder();
            case 13 -> Timestamp.builder();
            case 14 -> SchemaBuilder.array(element(depth - 1));
            case 15 -> SchemaBuilder.map(Schema.STRING_SCHEMA, element(depth - 1));
            case 16 -> SchemaBuilder.map(Schema.INT32_SCHEMA, element(depth - 1));
            default -> struct(depth - 1);
        };
        if (type < PLAIN_TYPES && random.nextInt(3) == 0) {
            schema.defaultValue(value(schema));
        }
        return (random.nextBoolean() ? schema.optional() : schema).build();
    }

    private Object value(Schema schema) {
        if (schema.isOptional() && random.nextInt(4) == 0) {
            return null;
        }
        return switch (String.valueOf(schema.name())) {
            case Decimal.LOGICAL_NAME ->
                new BigDecimal(
                        new BigInteger(100, random).negate(),
                        Integer.parseInt(schema.parameters().get(Decimal.SCALE_FIELD)));
            case Date.LOGICAL_NAME -> Date.toLogical(schema, random.nextInt(-50_000, 50_000));
            case Time.LOGICAL_NAME -> Time.toLogical(schema, random.nextInt(86_400_000));
            case Timestamp.LOGICAL_NAME -> Timestamp.toLogical(schema, random.nextLong());
            default -> plainValue(schema);
        };
    }

    private Object plainValue(Schema schema) {
        return switch (schema.type()) {
            case BOOLEAN -> random.nextBoolean();
            case INT8 -> (byte) random.nextInt();
            case INT16 -> (short) random.nextInt();
            case INT32 -> random.nextInt();
            case INT64 -> random.nextLong();
            case FLOAT32 -> Math.scalb(random.nextFloat(), random.nextInt(-100, 100));
            case FLOAT64 -> Math.scalb(random.nextDouble(), random.nextInt(-1_000, 1_000));
            case STRING -> "\"},\u00fc\n" + random.nextInt();
            case BYTES -> new BigInteger(random.nextInt(900), random).toByteArray();
            case ARRAY -> {
                List<Object> array = new ArrayList<>();
                random.ints(random.nextInt(3)).forEach(any -> array.add(value(schema.valueSchema())));
                yield array;
            }
            case MAP -> {
                Map<Object, Object> map = new HashMap<>();
                random.ints(random.nextInt(3))
                        .forEach(any -> map.put(value(schema.keySchema()), value(schema.valueSchema())));
                yield map;
            }
            case STRUCT -> {
                Struct struct = new Struct(schema);
                schema.fields().forEach(field -> struct.put(field, value(field.schema())));
                yield struct;
            }
        };
    }
}
