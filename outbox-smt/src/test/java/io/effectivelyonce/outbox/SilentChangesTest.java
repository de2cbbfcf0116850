package io.effectivelyonce.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.outbox.testing.DebeziumRecords;
import io.effectivelyonce.outbox.testing.RoutedEvents;
import io.effectivelyonce.outbox.testing.Routers;
import io.effectivelyonce.sink.testing.LogCapture;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.Transformation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value of a row reaches the event as it is, or the log says that it may not. */
class SilentChangesTest {
    private static final String PLACEMENT = "table.fields.additional.placement";

    private static final Schema WITH_DEFAULT =
            SchemaBuilder.string().optional().defaultValue("default").build();

    @Test
    void keepsNullOfPlacedColumn() {
        SourceRecord event = Routers.route(
                DebeziumRecords.row().with("note", WITH_DEFAULT, null), PLACEMENT, "note:header,note:envelope");

        assertThat(RoutedEvents.headers(event)).contains("note=null");
        assertThat(((Struct) event.value()).getWithoutDefault("note")).isNull();
        assertThat(event.valueSchema().field("note").schema()).isEqualTo(WITH_DEFAULT);
    }

    @Test
    void keepsDefaultOfKeyAndPayload() {
        SourceRecord event = Routers.route(
                DebeziumRecords.row().with("aggregateid", WITH_DEFAULT, null).with("payload", WITH_DEFAULT, null));

        assertThat(event.key()).isEqualTo("default");
        assertThat(event.value()).isEqualTo("default");
    }

    @ParameterizedTest
    @CsvSource({"payload, type:header", "tenant, tenant:header", "tenant, tenant:envelope"})
    void notesBytesOnceWithoutWarning(String column, String placement) {
        DebeziumRecords row = DebeziumRecords.row().with(column, Schema.BYTES_SCHEMA, ByteBuffer.allocate(2));

        assertThat(logOfTwo(row, PLACEMENT, placement))
                .containsOnlyOnce("Column " + column + " of table public.outbox")
                .doesNotContain("WARN");
    }

    @Test
    void takesDecimalWithoutWarning() {
        DebeziumRecords row = DebeziumRecords.row().with("total", Decimal.schema(0), BigDecimal.ONE);

        assertThat(logOfTwo(row, PLACEMENT, "total:header")).doesNotContain("WARN", "has bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.123456789012345678", "[0.5, 9007199254740993.0]", "1e-400", "1.234e-323"})
    void warnsOnceOfRounding(String number) {
        assertThat(logOfExpansion(number))
                .containsOnlyOnce("table.expand.json.payload.form=schemaless")
                .contains(DebeziumRecords.ID)
                .doesNotContain(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"19.90", "-0.0", "0.30000000000000004", "1.500000000000000000", "9007199254740993", "2e23"})
    void expandsExactNumberWithoutWarning(String number) {
        assertThat(logOfExpansion(number)).doesNotContain("WARN");
    }

    private static String logOfExpansion(String number) {
        return logOfTwo(
                DebeziumRecords.row().with("payload", DebeziumRecords.JSON, "{\"amount\": " + number + "}"),
                "table.expand.json.payload",
                "true");
    }

    private static String logOfTwo(DebeziumRecords row, String... options) {
        Transformation<SourceRecord> router = Routers.configured(options);
        return LogCapture.during(() -> {
            router.apply(row.record());
            router.apply(row.record());
        });
    }
}
