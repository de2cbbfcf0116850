package io.effectivelyonce.jdbc.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsoTimestampTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-11-30T21:00:59Z",
                "2024-02-29T00:00:00.5Z",
                "1969-12-31T23:59:59.012Z",
                "0001-01-01T00:00:00.000001Z",
                "9999-12-31T23:59:59.999999Z"
            })
    void theUsualFormatGivesTheInstantThatTheJdkReads(String text) {
        assertThat(IsoTimestamp.moment(text)).contains(Instant.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2026-11-30T21:00Z",
                "2026-11-30T21:00:00",
                "2026-11-30 21:00:00Z",
                "2026-11-30T21:00:00+02:00",
                "2026-11-30T21:00:00.Z",
                "2026-11-30T21:00:00,5Z",
                "2026-11-30T21:00:00.1234567Z",
                "2026-11-30T21:00:00.1xZ",
                "2026-02-30T21:00:00Z",
                "2026-11-30T24:00:00Z",
                "2026-11-30T23:59:60Z",
                "0000-01-01T00:00:00Z"
            })
    void anyOtherTextIsLeftToAGeneralParser(String text) {
        assertThat(IsoTimestamp.moment(text)).isEmpty();
    }
}
