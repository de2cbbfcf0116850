package io.effectivelyonce.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.testing.DebeziumRecords;
import io.effectivelyonce.outbox.testing.RoutedEvents;
import io.effectivelyonce.outbox.testing.Routers;
import io.effectivelyonce.sink.testing.LogCapture;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The event of a quarantined row can be rebuilt from its record. */
class QuarantineHandlerTest {
    private final DebeziumRecords invalid = DebeziumRecords.row().with("aggregatetype", Schema.STRING_SCHEMA, "a/b");

    @Test
    void writesBinaryKeyAsText() {
        invalid.with("aggregateid", Schema.BYTES_SCHEMA, ByteBuffer.wrap(new byte[] {0, -1}));

        assertThat(quarantine("binary.id.handling.mode", "text").key()).isEqualTo("00ff");
    }

    @Test
    void acceptsKeyWhoseTextIsTooLarge() {
        invalid.with("aggregateid", Schema.BYTES_SCHEMA, new byte[600]);

        assertThat(quarantine("binary.id.handling.mode", "text", "event.max.bytes", "1000")
                        .key())
                .isEqualTo(new byte[600]);
    }

    @Test
    void keepsColumnsOfEvent() {
        invalid.with("meta", Schema.STRING_SCHEMA, "{}")
                .with("version", Schema.INT64_SCHEMA, 7L)
                .with("at", Schema.STRING_SCHEMA, "2026-01-02T03:04:05Z")
                .with("tenant", Schema.BYTES_SCHEMA, new byte[] {1, 2})
                .with("tags", SchemaBuilder.array(Schema.STRING_SCHEMA).build(), List.of("a, b"))
                .with(
                        "discount",
                        SchemaBuilder.int32().optional().defaultValue(10).build(),
                        null)
                .with("headers", Schema.STRING_SCHEMA, "[]")
                .with("trace", Schema.STRING_SCHEMA, "00-1")
                .with("secret", Schema.STRING_SCHEMA, "not for Kafka");

        SourceRecord record = quarantine(
                "table.field.event.key", "meta.order",
                "table.field.event.version", "version",
                "table.field.event.timestamp", "at",
                "table.fields.additional.placement", "tenant:header,tags:envelope,discount:header,absent:header",
                "event.headers.json.field", "headers",
                "tracing.span.context.field", "trace");

        assertThat(RoutedEvents.headers(record))
                .filteredOn(header -> header.startsWith("outbox.row."))
                .map(header -> header.substring("outbox.row.".length()))
                .containsExactlyInAnyOrder(
                        "id=" + DebeziumRecords.ID,
                        "meta={}",
                        "type=OrderPaid",
                        "aggregatetype=a/b",
                        "version=7",
                        "at=2026-01-02T03:04:05Z",
                        "tenant=0102",
                        "tags=[\"a, b\"]",
                        "discount=null",
                        "headers=[]",
                        "trace=00-1");
    }

    @ParameterizedTest
    @CsvSource({"10, 1100000", "900000, 200000"})
    void stopsInsteadOfOmittingColumn(int payload, int note) {
        invalid.with("payload", Schema.STRING_SCHEMA, "x".repeat(payload))
                .with("note", Schema.STRING_SCHEMA, "x".repeat(note));

        assertThatThrownBy(() -> quarantine("table.fields.additional.placement", "note:header"))
                .isInstanceOf(InvalidRowException.class);
    }

    @Test
    void omitsColumnThatExceedsLimit() {
        invalid.with("note", Schema.STRING_SCHEMA, "x".repeat(1900));

        assertThat(RoutedEvents.headers(
                        quarantine("event.max.bytes", "2000", "table.fields.additional.placement", "note:header")))
                .contains("outbox.row.type=OrderPaid", "outbox.fault.omitted.columns=note")
                .noneMatch(header -> header.startsWith("outbox.row.note"));
    }

    @ParameterizedTest
    @CsvSource({"2000, 1000, 200", "2000, 2000, 200", "-1, 4096, 8", "-1, 100000, 8", "-1, 1048000, 8"})
    void keepsSizeOfLargeRecord(String maxBytes, int payload, int maxNote) {
        long faultHeaders = sizeOfHeaders(quarantine(), "outbox.fault.");
        invalid.with("payload", Schema.STRING_SCHEMA, "x".repeat(payload)).with("version", Schema.INT64_SCHEMA, 7L);

        for (int length = 0; length < maxNote; length += 7) {
            invalid.with("note", Schema.STRING_SCHEMA, "x".repeat(length));
            SourceRecord record = quarantine(
                    "event.max.bytes", maxBytes,
                    "table.field.event.version", "version",
                    "table.fields.additional.placement", "note:header");

            assertThat(sizeOfHeaders(record, "outbox.")).isLessThanOrEqualTo(faultHeaders);
            assertThat(RoutedEvents.headers(record))
                    .contains("outbox.row.type=OrderPaid", "outbox.row.aggregatetype=a/b", "outbox.row.version=7");
        }
    }

    @Test
    void shortensReasonOfLargeRecord() {
        invalid.with("payload", Schema.STRING_SCHEMA, "x".repeat(5000));

        try (LogCapture log = new LogCapture()) {
            assertThat(RoutedEvents.header(quarantine(), "outbox.fault.reason"))
                    .asString()
                    .startsWith("should be a value that results in a valid topic name");
            assertThat(log.text()).doesNotContain("lacks");
        }
    }

    @Test
    void omitsColumnOnlyUnderLowLimit() {
        invalid.with("note", Schema.STRING_SCHEMA, "x".repeat(5000));
        String placement = "table.fields.additional.placement";

        assertThat(LogCapture.during(() -> quarantine(placement, "note:header", "event.max.bytes", "8000")))
                .contains("lacks the columns [note]", "event.max.bytes");
        assertThat(RoutedEvents.header(quarantine(placement, "note:header"), "outbox.row.note"))
                .isEqualTo("x".repeat(5000));
        assertThat(RoutedEvents.header(
                        quarantine(placement, "note:header", "event.max.bytes", "20000"), "outbox.row.note"))
                .isEqualTo("x".repeat(5000));
    }

    /** The size in Kafka, where a short header needs two bytes for its lengths. */
    private static long sizeOfHeaders(SourceRecord record, String prefix) {
        return RoutedEvents.headers(record).stream()
                .filter(header -> header.startsWith(prefix))
                .mapToLong(header -> header.length() + (header.length() - header.indexOf('=') > 64 ? 2 : 1))
                .sum();
    }

    private SourceRecord quarantine(String... options) {
        return Routers.route(
                invalid,
                Stream.concat(
                                Stream.of("behavior.on.invalid.row", "quarantine", "quarantine.topic", "invalid"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }
}
