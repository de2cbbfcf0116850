package io.effectivelyonce.jdbc.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeEncoderTest {

    @ParameterizedTest
    @CsvSource({
        "2024-02-29, 2024-02-29",
        "0001-01-01, 0001-01-01",
        "0000-12-31, 0001-12-31 BC",
        "-0043-03-15, 0044-03-15 BC",
        "+10000-01-01, 10000-01-01"
    })
    void datesOutsideTheYearsOfIso8601AreInPostgresFormat(String day, String text) {
        assertThat(TimeEncoder.date(LocalDate.parse(day))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "2146033979, infinity",
        "-2147472692, infinity",
        "-2147472691, -infinity",
        "-622191234, infinity",
        "-622191233, infinity",
        "-625821272, -infinity",
        "-625821271, -infinity"
    })
    void infiniteDatesOfChangesAndSnapshotsAreRecognised(long days, String text) {
        assertThat(encode("Date", days)).isEqualTo(text);
    }

    @Test
    void timestampsHaveTheOffsetOfUtc() {
        assertThat(TimeEncoder.moment(Instant.parse("2024-02-29T12:00:00.123456Z")))
                .isEqualTo("2024-02-29T12:00:00.123456Z");
        assertThat(TimeEncoder.moment(Instant.parse("-0043-03-15T12:00:01Z"))).isEqualTo("0044-03-15 12:00:01+00 BC");
    }

    @Test
    void theLimitsOfNanosecondsMeanInfinity() {
        assertThat(encode("NanoTimestamp", Long.MAX_VALUE)).isEqualTo("infinity");
        assertThat(encode("NanoTimestamp", Long.MIN_VALUE)).isEqualTo("-infinity");
        assertThat(encode("NanoTimestamp", 1)).isEqualTo("1970-01-01T00:00:00.000000001Z");
    }

    @Test
    void theEndOfADayIsTwentyFourHours() {
        assertThat(TimeEncoder.timeOfDay(86_400_000_000_000L)).isEqualTo("24:00:00");
        assertThat(TimeEncoder.of(Time.SCHEMA, Date.from(Instant.EPOCH.plusSeconds(86_400))))
                .isEqualTo("24:00:00");
        assertThat(TimeEncoder.timeOfDay(0)).isEqualTo("00:00");
    }

    @ParameterizedTest
    @CsvSource({"0, 0:0:0.000000", "-1, -0:0:0.000001", "90061000001, 25:1:1.000001", "-3600000000, -1:0:0.000000"})
    void durationsMayBeNegativeAndLongerThanADay(long micros, String text) {
        assertThat(encode("MicroDuration", micros)).isEqualTo(text);
    }

    private static String encode(String type, long count) {
        return TimeEncoder.of(
                SchemaBuilder.int64().name("io.debezium.time." + type).build(), count);
    }

    @Test
    void writesNanosecondsWithoutExponent() {
        assertThat(encode("NanoDuration", 5_400_000_000_000L)).isEqualTo("1:30:0.000000000");
        assertThat(encode("NanoDuration", 1)).isEqualTo("0:0:0.000000001");
    }
}
