package io.effectivelyonce.sink.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.apache.kafka.connect.storage.StringConverter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class VersionExtractorTest {
    private static final long HIGHEST = Long.MAX_VALUE - 1;

    static Stream<Arguments> versions() {
        return Stream.of(
                Arguments.of((byte) 0, 0),
                Arguments.of((short) 7, 7),
                Arguments.of(7, 7),
                Arguments.of(HIGHEST, HIGHEST),
                Arguments.of("12", 12),
                Arguments.of("007", 7),
                Arguments.of("9223372036854775806", HIGHEST),
                Arguments.of(BigInteger.TEN, 10),
                Arguments.of(new BigDecimal("12.00"), 12),
                Arguments.of(new BigDecimal("1E+3"), 1000),
                Arguments.of(3.0, 3),
                Arguments.of(3.0f, 3),
                Arguments.of(Date.from(Instant.ofEpochMilli(1_790_822_000_005L)), 1_790_822_000_005L));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aWholeNumberInRangeIsAVersion(Object found, long version) {
        assertThat(read(found, Reaction.REJECT)).isEqualTo(version);
    }

    static List<Object> noVersions() {
        return List.of(
                "12a",
                "",
                " 12",
                "1.0",
                "9223372036854775807",
                "9".repeat(60),
                -3,
                "-3",
                -12.0,
                new BigDecimal("-12.0"),
                new BigDecimal("-0.4"),
                Long.MAX_VALUE,
                new BigDecimal("9223372036854775808"),
                new BigDecimal("1.5"),
                new BigDecimal("1E+999999999"),
                new BigDecimal("1E-999999999"),
                1.5,
                1.5f,
                Double.NaN,
                Double.POSITIVE_INFINITY,
                0x1p53,
                0x1p24f,
                true,
                Map.of(),
                new byte[] {'7'});
    }

    @ParameterizedTest
    @MethodSource("noVersions")
    void anythingElseIsRejectedWithTheSelectorAndWithoutTheValue(Object found) {
        assertThatThrownBy(() -> read(found, Reaction.REJECT))
                .isInstanceOf(RecordException.class)
                .hasMessageContaining("value.version")
                .hasMessageContaining("version.from")
                .hasMessageNotContaining("12a");
    }

    @Test
    void aMissingVersionIsNeverReplacedByAnotherSource() {
        SinkRecord record = new SinkRecord("t", 0, null, "k", null, Map.of("other", 1), 4711);
        assertThatThrownBy(() -> new VersionExtractor(
                                Selector.parse("value.version"), Reaction.FAIL, /* acceptsShadowedFields= */ false)
                        .of(record))
                .isInstanceOfSatisfying(
                        RecordException.class,
                        error -> assertThat(error.reaction()).isEqualTo(Reaction.FAIL))
                .hasMessageContaining("missing");
    }

    @Test
    void offsetAndTimestampAreSourcesToo() {
        SinkRecord record = new SinkRecord(
                "t", 0, null, "k", null, Map.of(), 4711, 99L, org.apache.kafka.common.record.TimestampType.CREATE_TIME);
        assertThat(new VersionExtractor(Selector.parse("offset"), Reaction.REJECT, /* acceptsShadowedFields= */ false)
                        .of(record))
                .isEqualTo(4711);
        assertThat(new VersionExtractor(
                                Selector.parse("timestamp"), Reaction.REJECT, /* acceptsShadowedFields= */ false)
                        .of(record))
                .isEqualTo(99);
    }

    @Test
    void acceptsExplicitRecordTimestampBesideField() {
        SinkRecord record = new SinkRecord(
                "t",
                0,
                null,
                "k",
                null,
                Map.of("timestamp", 5L),
                0,
                99L,
                org.apache.kafka.common.record.TimestampType.CREATE_TIME);
        Selector explicit = Selector.parse("kafkaRecord.timestamp");

        assertThat(new VersionExtractor(explicit, Reaction.REJECT, /* acceptsShadowedFields= */ false).of(record))
                .isEqualTo(99);
    }

    private static long read(Object found, Reaction reaction) {
        SinkRecord record = new SinkRecord("t", 0, null, "k", null, Map.of("version", found), 0);
        return new VersionExtractor(Selector.parse("value.version"), reaction, /* acceptsShadowedFields= */ false)
                .of(record);
    }

    @Test
    void aTimeWithAnOffsetCountsInMicroseconds() {
        VersionExtractor versions =
                new VersionExtractor(Selector.parse("value"), Reaction.REJECT, /* acceptsShadowedFields= */ false);
        SinkRecords records = SinkRecords.topic("orders");

        assertThat(versions.of(records.value("2024-10-04T12:34:56.789012Z"))).isEqualTo(1_728_045_296_789_012L);
        assertThat(versions.of(records.value("2024-10-04T14:34:56+02:00"))).isEqualTo(1_728_045_296_000_000L);
        assertThatThrownBy(() -> versions.of(records.value("2024-10-04T12:34:56")))
                .hasMessageContaining("a timestamp with an offset");
        assertThatThrownBy(() -> versions.of(records.value("+294247-01-10T04:00:25.2Z")))
                .hasMessageContaining("is higher than");
    }

    @ParameterizedTest
    @CsvSource({
        "1728045296790, 1728045296789999, true",
        "1728045297, 1728045296789, true",
        "1728045296790, 1428045296789012345, true",
        "1728045296789, 1728045296789012, false",
        "1728045296789, 1728045296790, false",
        "1728045296789012, 1728045296788, false",
        "1728045296, 5000000000, false",
        "5000000000, 1728045296789012, false",
        "1728045296, 9223372036854775806, false",
        "7, 1000, false"
    })
    void detectsLaterTimestampInCoarserUnit(long version, long stored, boolean isLater) {
        assertThat(VersionUnits.isLowerButLater(version, stored)).isEqualTo(isLater);
    }

    @Test
    void readsTimeFromHeader() {
        assertThat(ofHeader(new StringConverter(), "2024-10-04T12:34:56.789Z")).isEqualTo(1_728_045_296_789_000L);
    }

    @Test
    void refusesMixedUnitsOfDefaultHeaderConverter() {
        for (String time :
                List.of("2024-10-04T12:34:56Z", "2024-10-04T12:34:56.789012Z", "2024-10-04T14:34:56+02:00")) {
            assertThatThrownBy(() -> ofHeader(new SimpleHeaderConverter(), time))
                    .hasMessageContaining("StringConverter");
        }
    }

    @Test
    void namesQuotes() {
        assertThatThrownBy(() -> read("\"7\"", Reaction.REJECT)).hasMessageContaining("quotes");
        assertThatThrownBy(() -> read("\"2024-10-04T12:34:56Z\"", Reaction.REJECT))
                .hasMessageContaining("quotes");
    }

    private static long ofHeader(HeaderConverter converter, String text) {
        SinkRecord record = SinkRecords.topic("orders").value("");
        record.headers()
                .add("time", converter.toConnectHeader("orders", "time", text.getBytes(StandardCharsets.UTF_8)));
        return new VersionExtractor(Selector.parse("header.time"), Reaction.REJECT, /* acceptsShadowedFields= */ false)
                .of(record);
    }
}
