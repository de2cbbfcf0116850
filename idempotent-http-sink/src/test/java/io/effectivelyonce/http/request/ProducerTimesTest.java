package io.effectivelyonce.http.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.debezium.time.Date;
import io.debezium.time.IsoDate;
import io.debezium.time.IsoTimestamp;
import io.debezium.time.MicroTime;
import io.debezium.time.MicroTimestamp;
import io.debezium.time.NanoTimestamp;
import io.debezium.time.Timestamp;
import io.debezium.time.ZonedTimestamp;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Templates format the times that the libraries of Jackson and Debezium write, for a reader in Tokyo. */
class ProducerTimesTest {
    private static final JdkFormats US = JdkFormats.of("en-US");
    private static final LocalDateTime LOCAL = LocalDateTime.parse("2026-03-04T20:30:15.123456");
    private static final LocalDate DAY = LOCAL.toLocalDate();
    private static final ZonedDateTime IN_BERLIN = LOCAL.atZone(ZoneId.of("Europe/Berlin"));

    static List<Arguments> javaTimes() {
        return List.of(
                arguments(DAY, "2026-03-04"),
                arguments(LOCAL, "2026-03-04T20:30"),
                arguments(LOCAL.withNano(0), "2026-03-04T20:30"),
                arguments(DAY.atStartOfDay(), "2026-03-04T00:00"),
                arguments(IN_BERLIN, "2026-03-05T04:30"),
                arguments(IN_BERLIN.toOffsetDateTime(), "2026-03-05T04:30"),
                arguments(IN_BERLIN.toInstant(), "2026-03-05T04:30"),
                arguments(GregorianCalendar.from(IN_BERLIN), "2026-03-05T04:30"));
    }

    @ParameterizedTest
    @MethodSource("javaTimes")
    void formatsTimeOfJackson(Object time, String expected) throws IOException {
        for (JsonMapper.Builder mapper : List.of(
                JsonMapper.builder().enable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS),
                JsonMapper.builder().disable(SerializationFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS),
                JsonMapper.builder().disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS),
                JsonMapper.builder()
                        .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                        .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID))) {
            byte[] json = mapper.addModule(new JavaTimeModule()).build().writeValueAsBytes(Map.of("at", time));

            assertThat(render(withoutSchemas(new ExactJsonConverter()), json)).isEqualTo(US.time(expected));
            assertThat(render(withoutSchemas(new JsonConverter()), json)).isEqualTo(US.time(expected));
        }
    }

    /** Debezium sends a timestamp without a zone as if it were in UTC. */
    static List<Arguments> plainColumns() {
        return List.of(
                arguments(IsoDate.schema(), IsoDate.toIsoString(DAY, null), "2026-03-04"),
                arguments(Timestamp.schema(), Timestamp.toEpochMillis(LOCAL, null), "2026-03-05T05:30"),
                arguments(IsoTimestamp.schema(), IsoTimestamp.toIsoString(LOCAL, null), "2026-03-05T05:30"),
                arguments(
                        ZonedTimestamp.schema(),
                        ZonedTimestamp.toIsoString(IN_BERLIN, IN_BERLIN.getZone(), null, null),
                        "2026-03-05T04:30"));
    }

    static List<Arguments> columnsThatNeedSchema() {
        return List.of(
                arguments(Date.schema(), Date.toEpochDay(DAY, null), "2026-03-04"),
                arguments(Timestamp.schema(), Timestamp.toEpochMillis(LocalDate.EPOCH, null), "1970-01-01T09:00"),
                arguments(MicroTimestamp.schema(), MicroTimestamp.toEpochMicros(LOCAL, null), "2026-03-05T05:30"),
                arguments(NanoTimestamp.schema(), NanoTimestamp.toEpochNanos(LOCAL, null), "2026-03-05T05:30"));
    }

    @ParameterizedTest
    @MethodSource("plainColumns")
    void formatsColumnOfDebezium(Schema schema, Object value, String expected) {
        assertThat(render(withSchemas(), schema, value)).isEqualTo(US.time(expected));
        assertThat(render(withoutSchemas(new JsonConverter()), schema, value)).isEqualTo(US.time(expected));
    }

    @ParameterizedTest
    @MethodSource("columnsThatNeedSchema")
    void takesUnitFromSchema(Schema schema, Object value, String expected) {
        assertThat(render(withSchemas(), schema, value)).isEqualTo(US.time(expected));
        assertThatThrownBy(() -> render(withoutSchemas(new JsonConverter()), schema, value))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("a converter with schemas");
    }

    @Test
    void readsTenDigitsByLogicalType() {
        assertThat(render(withSchemas(), Timestamp.schema(), 1772580600L)).isEqualTo(US.time("1970-01-21T21:23"));
        assertThat(render(withSchemas(), Schema.INT64_SCHEMA, 1772580600L)).isEqualTo(US.time("2026-03-04T08:30"));
        assertThatThrownBy(() -> render(withSchemas(), MicroTime.schema(), 1772580600L))
                .isInstanceOf(RecordException.class);
    }

    private static Converter withSchemas() {
        Converter converter = new JsonConverter();
        converter.configure(Map.of("schemas.enable", "true"), false);
        return converter;
    }

    private static Converter withoutSchemas(Converter converter) {
        converter.configure(Map.of("schemas.enable", "false"), false);
        return converter;
    }

    private static String render(Converter converter, Schema schema, Object value) {
        Struct row = new Struct(SchemaBuilder.struct().field("at", schema).build()).put("at", value);
        return render(converter, converter.fromConnectData("orders", row.schema(), row));
    }

    private static String render(Converter converter, byte[] json) {
        return TemplatesTest.body(
                converter.toConnectData("orders", json).value(),
                Map.of(
                        "request.body.format", "string",
                        "request.body", "${template.text}",
                        "template.text", "{{#format.datetime}}{{at}}{{/format.datetime}}",
                        "template.timezone", "Asia/Tokyo"));
    }
}
