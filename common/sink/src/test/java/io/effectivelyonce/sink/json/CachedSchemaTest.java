package io.effectivelyonce.sink.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

/**
 * The converter reads only the payload of a record whose schema it has cached. For any record, the value or the error
 * must be the same as that of a new converter, which parses the whole envelope.
 */
class CachedSchemaTest {
    private static final long SEED = Long.getLong("seed", 22);
    private static final int RECORDS = 6_000;

    private static final List<Type> TYPES = List.of(
            type("'type':'string'", "'abc'", "''", "'a\\'b\\\\c\\/\\n\\b\\u00e9'", "'é€😀'"),
            type("'type':'string','optional':true,'default':'d'", "null", "'x'"),
            type("'type':'int8'", "-128", "-0", "1.0", "300"),
            type("'type':'int32','default':5", "null", "12", "1e3"),
            type("'type':'int64'", "9223372036854775807", "-9223372036854775808", "99999999999999999999"),
            type("'type':'double'", "-0.0", "0.1234567890123456", "1.0E-4", "'NaN'", "1e99999999999"),
            type("'type':'float'", "1.50", "0", "1e99"),
            type("'type':'boolean'", "true", "false"),
            type("'type':'bytes'", "'AQI='"),
            type("'type':'int64','name':'org.apache.kafka.connect.data.Timestamp'", "1700000000000"),
            type(
                    "'type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'}",
                    "'AQI='",
                    "12345678901234567.80"),
            type("'type':'array','items':{'type':'double','optional':true}", "[]", "[1.5,null,2]"),
            type("'type':'array','items':{'type':'struct','fields':[{'field':'x','type':'int8'}]}", "[{'x':1}]"),
            type("'type':'map','keys':{'type':'string'},'values':{'type':'int64'}", "{}", "{'x':1,'y':2}"),
            type("'type':'struct','fields':[]", "{}", "{'x':[1]}"),
            type(
                    "'type':'struct','optional':true,'fields':[{'field':'x','type':'int64'}]",
                    "null",
                    "{'x':1}",
                    "{'x':'invalid','x':2}"));

    /** The first of these values is as deep as the envelope and the payload around it permit. */
    private static final List<String> AT_LIMITS =
            List.of("[".repeat(998) + "]".repeat(998), "[".repeat(999) + "]".repeat(999), "7".repeat(1_001));

    private static final List<String> OTHER_ENDINGS =
            List.of(" }\n", "}}", "} 1", ",'more':1}", ",'payload':{}}", ",'schema':null}", ",}", "");

    private static final byte[] NOISE = "\"\\{}[],:.-+019eE ntu\n\0".getBytes(StandardCharsets.US_ASCII);

    private final Random random = new Random(SEED);

    private record Type(String schema, List<String> values) {}

    private static Type type(String schema, String... values) {
        return new Type(schema, List.of(values));
    }

    @Test
    void aCachedSchemaChangesNoValueAndNoError() {
        List<String> results = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            Type first = oneOf(TYPES);
            Type second = oneOf(TYPES);
            String beginning =
                    "{'schema':{'type':'struct','optional':true,'fields':[{'field':'a',%s},{'field':'b',%s}]},"
                            .formatted(first.schema(), second.schema());
            ExactJsonConverter warm = converter();
            assertThat(read(warm, bytes(beginning + "'payload':null}"))).isEqualTo("null");
            String ending = random.nextInt(10) == 0 ? oneOf(OTHER_ENDINGS) : "}";
            byte[] record =
                    damaged(bytes(beginning + "'payload':" + payload(first, second) + ending), beginning.length());

            String expected = read(converter(), record);
            assertThat(read(warm, record))
                    .as(() -> new String(record, StandardCharsets.UTF_8))
                    .isEqualTo(expected);
            results.add(expected);
        }

        assertThat(results).filteredOn(result -> result.startsWith("[")).hasSizeGreaterThan(RECORDS / 5);
        assertThat(String.join(
                        "\n",
                        results.stream()
                                .filter(result -> result.startsWith("!"))
                                .distinct()
                                .toList()))
                .contains("not valid JSON at line 2", "nesting depth", "Number value length", "exponent")
                .contains("more than one", "exactly the fields", "doesn't fit", "missing or null");
    }

    /** Has its members in any order. Sometimes one of them is missing, repeated, unknown, or of another type. */
    private String payload(Type first, Type second) {
        List<String> members =
                new ArrayList<>(List.of("'a':" + oneOf(first.values()), "'b':" + oneOf(second.values())));
        if (random.nextInt(10) == 0) {
            members.remove(0);
        }
        if (random.nextInt(3) == 0) {
            List<String> values =
                    random.nextInt(20) == 0 ? AT_LIMITS : oneOf(TYPES).values();
            members.add(oneOf(List.of("'a':", "'\\u0062' : ", "'c':")) + oneOf(values));
        }
        Collections.shuffle(members, random);
        return "{" + String.join(",", members) + "}";
    }

    /** Overwrites a byte after the schema in every third record. */
    private byte[] damaged(byte[] record, int from) {
        if (random.nextInt(3) == 0) {
            record[random.nextInt(from, record.length)] =
                    random.nextInt(5) == 0 ? (byte) random.nextInt(256) : NOISE[random.nextInt(NOISE.length)];
        }
        return record;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static ExactJsonConverter converter() {
        ExactJsonConverter converter = new ExactJsonConverter();
        converter.configure(Map.of("schemas.enable", "true"), false);
        return converter;
    }

    private static String read(ExactJsonConverter converter, byte[] record) {
        try {
            return describe(converter.toConnectData("t", record).value());
        } catch (DataException e) {
            return "!" + e.getMessage();
        }
    }

    /** Unlike {@link Struct#equals}, this compares byte arrays by content, and distinguishes a null from a default. */
    private static String describe(Object value) {
        if (value instanceof Struct struct) {
            return describe(struct.schema().fields().stream()
                    .map(field -> struct.getWithoutDefault(field.name()))
                    .toList());
        }
        if (value instanceof List<?> list) {
            return list.stream().map(CachedSchemaTest::describe).toList().toString();
        }
        if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        }
        if (value instanceof Date date) {
            return date.toInstant().toString();
        }
        return value == null ? "null" : value.getClass().getSimpleName() + " " + value;
    }
}
