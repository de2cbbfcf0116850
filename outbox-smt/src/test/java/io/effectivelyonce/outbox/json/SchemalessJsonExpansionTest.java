package io.effectivelyonce.outbox.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.outbox.testing.DebeziumRecords;
import io.effectivelyonce.outbox.testing.RandomJson;
import io.effectivelyonce.outbox.testing.Routers;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the expanded payload for converters that don't write schemas. */
class SchemalessJsonExpansionTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void objectsBecomeMapsAndArraysBecomeListsWithoutLoss() {
        SourceRecord event = route("{\"a\":[1,\"x\",null,[]],\"e\":{},\"big\":9223372036854775807,\"f\":0.1}");

        assertThat(event.valueSchema()).isNull();
        assertThat(event.value())
                .isEqualTo(Map.of(
                        "a", Arrays.asList(1L, "x", null, List.of()), "e", Map.of(), "big", Long.MAX_VALUE, "f", 0.1));
        assertThat(route("{\"n\":null}").value()).isEqualTo(Collections.singletonMap("n", null));
        assertThat(route("[]").value()).isEqualTo(List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a\":9223372036854775808}",
                "{\"a\":0.1234567890123456789012345}",
                "{\"a\":1e400}",
                "{\"a\":1,\"a\":2}",
                "{} x",
                " {}",
                "text",
            })
    void textThatCantBeExpandedWithoutLossStaysText(String text) {
        SourceRecord event = route(text);

        assertThat(event.value()).isEqualTo(text);
        assertThat(event.valueSchema()).isEqualTo(DebeziumRecords.JSON);
    }

    @Property(tries = 700, seed = "22")
    void jsonConverterWritesTheOriginalDocument(@ForAll("documents") String document) throws IOException {
        SourceRecord event = route(document);
        JsonConverter converter = new JsonConverter();
        converter.configure(Map.of("schemas.enable", "false"), false);

        JsonNode written = JSON.readTree(converter.fromConnectData("t", event.valueSchema(), event.value()));

        if (event.valueSchema() == null) {
            assertThat(written).isEqualTo(JSON.readTree(document));
        } else {
            assertThat(written.textValue()).isEqualTo(document);
        }
    }

    @Provide
    Arbitrary<String> documents() {
        return Arbitraries.randomValue(random -> RandomJson.draw(random).toString());
    }

    private static SourceRecord route(String payload) {
        return Routers.route(
                DebeziumRecords.row().with("payload", DebeziumRecords.JSON, payload),
                "table.expand.json.payload",
                "true",
                "table.expand.json.payload.form",
                "schemaless");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[100e2147483647]", "[1e99999999999]", "[1e-2147483648]"})
    void refusesHugeExponent(String text) {
        assertThatThrownBy(() -> new SchemalessJsonExpansion().expand("payload", text))
                .isInstanceOf(UnusableJsonException.class);
    }
}
