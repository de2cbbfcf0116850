package io.effectivelyonce.jdbc.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.Unions;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventTimeExtractorTest {
    private static final Instant NOW = Instant.parse("2026-11-30T10:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.NANOS, ChronoUnit.MICROS, ChronoUnit.MILLIS, ChronoUnit.SECONDS, ChronoUnit.MINUTES);

    private static Instant at(Object value) {
        return at(null, value);
    }

    private static Instant at(Schema schema, Object value) {
        Object whole = value == null ? Map.of() : Map.of("at", value);
        Schema wholeSchema = null;
        if (schema != null) {
            wholeSchema = SchemaBuilder.struct().field("at", schema).build();
            whole = new Struct(wholeSchema).put("at", value);
        }
        SinkRecord record = new SinkRecord("t", 0, null, null, wholeSchema, whole, 0, 5L, TimestampType.CREATE_TIME);
        return EventTimeExtractor.parse("value.at", /* isDaily= */ true, CLOCK).of(record, Optional.empty());
    }

    @Test
    void aTimeIsReadAccordingToItsType() {
        assertThat(at(1_700_000_000_000L)).isEqualTo(Instant.ofEpochMilli(1_700_000_000_000L));
        assertThat(at("1700000000000")).isEqualTo(Instant.ofEpochMilli(1_700_000_000_000L));
        assertThat(at("2026-11-30T01:00:00.123456+02:00")).isEqualTo(Instant.parse("2026-11-29T23:00:00.123456Z"));
        assertThat(at(Timestamp.SCHEMA, Date.from(NOW))).isEqualTo(NOW);
        assertThat(at(named("io.debezium.time.MicroTimestamp", Schema.Type.INT64), 1_700_000_000_000_001L))
                .isEqualTo(Instant.parse("2023-11-14T22:13:20.000001Z"));
        assertThat(at(named("io.debezium.time.NanoTimestamp", Schema.Type.INT64), 1_700_000_000_000_000_000L))
                .isEqualTo(Instant.parse("2023-11-14T22:13:20Z"));
        assertThat(at(named("io.debezium.time.Date", Schema.Type.INT32), 20_000))
                .isEqualTo(Instant.parse("2024-10-04T00:00:00Z"));
    }

    @Test
    void aStringIsReadAsJavaReadsIt() {
        String characters = "0123456789T:.-+Zz ";
        Random random = new Random(Long.getLong("seed", 22));
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder(
                    NOW.minusNanos(random.nextLong(1L << 60)).truncatedTo(UNITS.get(i % UNITS.size())) + "");
            for (int change = random.nextInt(3); change > 0; change--) {
                text.setCharAt(random.nextInt(text.length()), characters.charAt(random.nextInt(characters.length())));
            }
            assertThat(moment(() -> at(text.toString())))
                    .as(text.toString())
                    .isEqualTo(moment(() -> OffsetDateTime.parse(text).toInstant()));
        }
    }

    /** Empty if the time is refused or implausible for an event. */
    private static Optional<Instant> moment(Supplier<Instant> read) {
        try {
            return Optional.of(read.get())
                    .filter(time -> time.isBefore(NOW) && time.isAfter(Instant.parse("0001-01-01T00:00:00Z")));
        } catch (RecordException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Schema named(String name, Schema.Type type) {
        return SchemaBuilder.type(type).name(name).build();
    }

    @ParameterizedTest
    @CsvSource({"2026-11-30T10:00:00", "2026-11-30", "yesterday", "99999999999999999999", "''"})
    void anAmbiguousStringIsInvalid(String text) {
        assertThatThrownBy(() -> at(text)).isInstanceOf(RecordException.class).hasMessageContaining("offset");
    }

    @Test
    void aMissingTimeOrAnotherTypeIsInvalid() {
        assertThatThrownBy(() -> at(null)).isInstanceOf(RecordException.class).hasMessageContaining("missing");
        assertThatThrownBy(() -> at(1.5))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("not a valid event time");
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MAX_VALUE, Long.MIN_VALUE, 1_900_000_000_000L, 1_764_500_000_000_000L})
    void anImplausibleTimeIsInvalid(long millis) {
        assertThatThrownBy(() -> at(millis)).isInstanceOf(RecordException.class);
    }

    @Test
    void clocksMayBeWrongByDays() {
        assertThat(at("2026-12-05T00:00:00Z")).isEqualTo(Instant.parse("2026-12-05T00:00:00Z"));
    }

    @Test
    void idsOfVersionSevenContainATime() {
        EventTimeExtractor inside = EventTimeExtractor.parse("uuidv7", /* isDaily= */ true, CLOCK);
        SinkRecord record = new SinkRecord("t", 0, null, null, null, null, 0);
        assertThat(inside.of(record, Optional.of(UUID.fromString("018bcfe5-6800-7abc-8def-0123456789ab"))))
                .isEqualTo(Instant.ofEpochMilli(1_700_000_000_000L));
        assertThatThrownBy(
                        () -> inside.of(record, Optional.of(UUID.fromString("018bcfe5-6800-4abc-8def-0123456789ab"))))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("version 7");
    }

    @Test
    void readsTimeFromUnion() {
        assertThat(at(Unions.textOrNumber(NOW.toString()))).isEqualTo(NOW);
        assertThat(at(Unions.textOrNumber(NOW.toEpochMilli()))).isEqualTo(NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "1772611200.123456000, 2026-03-04T08:00:00.123456Z",
        "1772611200.000000000, 2026-03-04T08:00:00Z",
        "1772668799.999999000, 2026-03-04T23:59:59.999999Z",
        "1000000000.0, 2001-09-09T01:46:40Z"
    })
    void readsSecondsWithDecimalPlaces(String seconds, Instant expected) {
        assertThat(List.of(at(new BigDecimal(seconds)), at(Double.valueOf(seconds)), at(seconds)))
                .containsOnly(expected);
    }

    private static Instant ofTimestamp(Long timestamp) {
        SinkRecord record = new SinkRecord("t", 0, null, null, null, "", 0, timestamp, TimestampType.CREATE_TIME);
        return EventTimeExtractor.parse("timestamp", /* isDaily= */ true, CLOCK).of(record, Optional.empty());
    }

    @Test
    void readsTimestampUpToAWeekAhead() {
        Instant limit = NOW.plus(7, ChronoUnit.DAYS);

        assertThat(ofTimestamp(limit.toEpochMilli())).isEqualTo(limit);
        assertThatThrownBy(() -> ofTimestamp(limit.toEpochMilli() + 1)).hasMessageContaining("in the future");
    }

    @Test
    void stopsAtRecordWithoutTimestamp() {
        assertThatThrownBy(() -> ofTimestamp(null))
                .hasMessageContaining("has no timestamp")
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(RecordException.Reaction.FAIL));
    }

    /** Existing claims of such events are stored under this day. */
    @Test
    void keepsSmallIntegersAsMilliseconds() {
        assertThat(List.of(at(1_772_611_200), at(1_772_611_200L), at("1772611200")))
                .containsOnly(Instant.parse("1970-01-21T12:23:31.200Z"));
    }

    @Test
    void refusesOtherDecimals() {
        assertThat(List.of(
                        999_999_999.9,
                        100_000_000_000.1,
                        1_772_611_200_000.0,
                        Double.NaN,
                        1.7e9f,
                        new BigDecimal("1772611200"),
                        new BigDecimal("1e-999999999")))
                .allSatisfy(
                        number -> assertThatThrownBy(() -> at(number)).hasMessageContaining("not a valid event time"));
    }
}
