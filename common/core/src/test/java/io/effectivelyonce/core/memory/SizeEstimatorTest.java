package io.effectivelyonce.core.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares exact sizes, because the sinks' tests of the heap allow too much tolerance to notice one missing part. */
class SizeEstimatorTest {
    private static final Schema PRODUCT = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("name", Schema.STRING_SCHEMA)
            .build();

    private final SizeEstimator counter = new SizeEstimator();

    static Stream<Arguments> values() {
        return Stream.of(
                arguments("null", null, 0, 8),
                arguments("boolean", true, 0, 8),
                arguments("long", 7L, 24, 8),
                arguments("timestamp", Date.from(Instant.EPOCH), 24, 8),
                arguments("decimal", new BigDecimal("12.50"), 100, 6),
                arguments("big integer", BigInteger.TWO.pow(71), 105, 24),
                arguments("text in Latin-1", "äbc", 47, 6),
                arguments("text outside Latin-1", "€bc", 50, 12),
                arguments("bytes", new byte[30], 50, 40),
                arguments("rest of a buffer", ByteBuffer.allocate(40).position(10), 98, 40),
                arguments("bytes that take a whole region", new byte[600_000], 1_048_576, 800_000),
                arguments("empty list", List.of(), 80, 2),
                arguments("list", List.of(1, 2), 140, 18),
                arguments("empty map", Map.of(), 136, 2),
                arguments("map", Map.of("a", 1, "b", 2), 366, 26),
                arguments("list in a map", Map.of(1, List.of("abc")), 339, 18),
                arguments("struct", new Struct(PRODUCT).put("id", 7L).put("name", "abc"), 123, 28));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("values")
    void countsValue(String kind, Object value, long heap, long json) {
        counter.add(null, value);

        assertThat(counter.heap()).as("%s on the heap", kind).isEqualTo(heap);
        assertThat(counter.json()).as("%s as JSON", kind).isEqualTo(json);
    }

    static Stream<Arguments> schemas() {
        return Stream.of(
                arguments(Schema.STRING_SCHEMA, 0, 0),
                arguments(Timestamp.SCHEMA, 200, 60),
                arguments(PRODUCT, 600, 180),
                arguments(SchemaBuilder.array(PRODUCT).build(), 800, 240));
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void countsMemoryOfSchemaOnce(Schema schema, long heap, long json) {
        counter.add(schema, null);
        assertThat(counter.heap()).isEqualTo(heap);

        counter.reset();
        counter.add(schema, null);

        assertThat(counter.heap()).isZero();
        assertThat(counter.schemaJson()).isEqualTo(json);
    }

    @Test
    void countsMemoryOfSharedNameOnce() {
        counter.add(null, Map.of("a", 1));
        assertThat(counter.heap()).isEqualTo(251);

        counter.reset();
        counter.add(null, Map.of("a", 2));

        assertThat(counter.heap()).isEqualTo(206);
        assertThat(counter.json()).isEqualTo(14);
    }

    @Test
    void stopsAtTheMaximumDepth() {
        List<?> nested = List.of();
        for (int depth = 0; depth < 200; depth++) {
            nested = List.of(nested);
        }

        counter.add(null, nested);

        assertThat(counter.heap()).isEqualTo(101 * 86);
    }
}
