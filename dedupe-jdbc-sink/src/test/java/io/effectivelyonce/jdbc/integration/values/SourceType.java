package io.effectivelyonce.jdbc.integration.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/**
 * A source type, as its connector describes it, and the column type for it.
 *
 * @param column the SQL name of the column type
 * @param schema the schema of its values in a record
 * @param any creates a random value
 */
record SourceType(String column, Schema schema, Function<Random, SourceType.Value> any) {
    private static final String DATA = "io.debezium.data.";

    /** Each of these is misread by some parser. */
    private static final String[] CHARACTERS = {
        "a", "\"", "\\", "'", "{", "}", ",", "\t", "\n", "\r", "☃", "\uD83D\uDE00", " ", "$1", "?", "N"
    };

    private static final Schema VARIABLE = SchemaBuilder.struct()
            .name(DATA + "VariableScaleDecimal")
            .field("scale", Schema.INT32_SCHEMA)
            .field("value", Schema.BYTES_SCHEMA)
            .build();

    /**
     * A value.
     *
     * @param connect the value in a record
     * @param text the value in SQL
     */
    record Value(Object connect, String text) {}

    static List<SourceType> all() {
        return Stream.of(numbers(), SourceTimes.all(), others(), lists())
                .flatMap(List::stream)
                .toList();
    }

    static SourceType of(String column, Schema schema, Function<Random, Object> any, Function<Object, String> text) {
        return new SourceType(column, schema, random -> {
            Object value = any.apply(random);
            return new Value(value, text.apply(value));
        });
    }

    static SourceType of(String column, Schema schema, Function<Random, Object> any) {
        return of(column, schema, any, Object::toString);
    }

    static SchemaBuilder text(String name) {
        return SchemaBuilder.string().name(name);
    }

    static BigDecimal decimal(Random random, int scale) {
        return new BigDecimal(new BigInteger(random.nextInt(120), random), scale)
                .multiply(BigDecimal.valueOf(random.nextBoolean() ? 1 : -1));
    }

    private static List<SourceType> numbers() {
        return List.of(
                of("smallint", Schema.INT16_SCHEMA, random -> (short) random.nextInt()),
                of("int", Schema.INT32_SCHEMA, Random::nextInt),
                of("bigint", Schema.INT64_SCHEMA, Random::nextLong),
                of("text", Schema.INT64_SCHEMA, Random::nextLong),
                of("real", Schema.FLOAT32_SCHEMA, random -> random.nextFloat() * 1e9f),
                of(
                        "double precision",
                        Schema.FLOAT64_SCHEMA,
                        random -> random.nextGaussian() * Math.pow(10, random.nextInt(600) - 300)),
                of(
                        "numeric",
                        Schema.FLOAT64_SCHEMA,
                        random -> random.nextGaussian() * Math.pow(10, random.nextInt(60) - 30)),
                of(
                        "text",
                        Schema.FLOAT64_SCHEMA,
                        random -> random.nextInt(1 << 20) / 1024.0 * Math.pow(2, random.nextInt(60)),
                        value -> new BigDecimal(value.toString()).toPlainString()),
                of("numeric", Decimal.schema(18), random -> decimal(random, 18), SourceType::plain),
                of("text", Decimal.schema(30), random -> decimal(random, 30), SourceType::plain),
                of(
                        "numeric",
                        text(null),
                        random -> decimal(random, random.nextInt(40)).toPlainString()),
                new SourceType("numeric", VARIABLE, random -> {
                    BigDecimal number = decimal(random, random.nextInt(60) - 20);
                    Struct struct = new Struct(VARIABLE)
                            .put("scale", number.scale())
                            .put("value", number.unscaledValue().toByteArray());
                    return new Value(struct, number.toPlainString());
                }));
    }

    private static String plain(Object decimal) {
        return ((BigDecimal) decimal).toPlainString();
    }

    static String words(Random random) {
        StringBuilder words = new StringBuilder();
        random.ints(random.nextInt(12), 0, CHARACTERS.length).forEach(one -> words.append(CHARACTERS[one]));
        return words.toString();
    }

    private static List<SourceType> others() {
        Function<Random, Object> bytes = random -> {
            byte[] some = new byte[random.nextInt(20)];
            random.nextBytes(some);
            return some;
        };
        return List.of(
                of("text", Schema.STRING_SCHEMA, SourceType::words),
                of("boolean", Schema.BOOLEAN_SCHEMA, Random::nextBoolean),
                of("bit(1)", Schema.BOOLEAN_SCHEMA, Random::nextBoolean, yes -> (Boolean) yes ? "1" : "0"),
                of(
                        "bytea",
                        Schema.BYTES_SCHEMA,
                        bytes,
                        some -> "\\x" + HexFormat.of().formatHex((byte[]) some)),
                bits("bit(70)", 70),
                bits("varbit", Integer.MAX_VALUE),
                of(
                        "uuid",
                        text(DATA + "Uuid").build(),
                        random -> new UUID(random.nextLong(), random.nextLong()).toString()),
                of("jsonb", text(DATA + "Json").build(), random -> "{\"n\": [" + decimal(random, 20) + ", null]}"),
                of("mood", text(DATA + "Enum").build(), random -> random.nextBoolean() ? "it's \"ok\"" : "bad"),
                of(
                        "int8range",
                        Schema.STRING_SCHEMA,
                        random -> "[" + random.nextInt(100) + "," + (100 + random.nextInt(9)) + ")"),
                of("inet", Schema.STRING_SCHEMA, random -> "10.0.0." + random.nextInt(256)),
                new SourceType("hstore", text(DATA + "Json").build(), random -> {
                    String key = words(random);
                    return new Value(
                            "{" + quoted(key) + ":" + quoted("1" + key) + ",\"b\":null}",
                            hstore(key) + "=>" + hstore("1" + key) + ",b=>NULL");
                }),
                new SourceType(
                        "hstore",
                        SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.OPTIONAL_STRING_SCHEMA)
                                .build(),
                        random -> {
                            String key = words(random);
                            Map<String, String> map = new HashMap<>();
                            map.put(key, null);
                            map.put("b" + key, key);
                            return new Value(map, hstore(key) + "=>NULL," + hstore("b" + key) + "=>" + hstore(key));
                        }));
    }

    /**
     * Debezium sends the bytes up to the highest bit that is set. Without a column length, only that bit shows the
     * length.
     */
    private static SourceType bits(String column, int length) {
        Schema schema = SchemaBuilder.bytes()
                .name(DATA + "Bits")
                .parameter("length", Integer.toString(length))
                .build();
        return new SourceType(column, schema, random -> {
            int size = length == Integer.MAX_VALUE ? 1 + random.nextInt(70) : length;
            BitSet set = new BitSet();
            StringBuilder text = new StringBuilder();
            for (int bit = size - 1; bit >= 0; bit--) {
                boolean on = random.nextInt(9) == 0 || (length != size && bit == size - 1);
                set.set(bit, on);
                text.append(on ? '1' : '0');
            }
            return new Value(set.toByteArray(), text.toString());
        });
    }

    private static String quoted(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t")
                + '"';
    }

    private static String hstore(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Arrays of some of the others. */
    private static List<SourceType> lists() {
        return Stream.of(
                        numbers().get(1),
                        numbers().get(8),
                        SourceTimes.days().get(0),
                        SourceTimes.instants().get(2),
                        others().get(0),
                        others().get(6))
                .map(element -> new SourceType(
                        element.column() + "[]",
                        SchemaBuilder.array(element.schema()).build(),
                        random -> {
                            List<Object> items = new ArrayList<>();
                            List<String> texts = new ArrayList<>();
                            for (int n = random.nextInt(4); n > 0; n--) {
                                Value item = element.any().apply(random);
                                items.add(item.connect());
                                texts.add(hstore(item.text()));
                            }
                            return new Value(items, "{" + String.join(",", texts) + "}");
                        }))
                .toList();
    }
}
