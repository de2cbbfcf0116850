package io.effectivelyonce.jdbc.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.VersionExtractor;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.TimeZone;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connect's default header converter reads a time in the worker's zone. */
class HeaderTimesTest {
    private static final Instant TIME = Instant.parse("2020-03-29T02:30:00Z");

    private final TimeZone before = TimeZone.getDefault();
    private final VersionExtractor versions =
            new VersionExtractor(Selector.parse("header.at"), Reaction.REJECT, /* acceptsShadowedFields= */ false);
    private final EventTimeExtractor daily = EventTimeExtractor.parse("header.at", /* isDaily= */ true);

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource({"Etc/UTC, 2020-03-29T02:30:00.000Z", "Europe/Berlin, 1585449000000"})
    void acceptsTimeThatNoZoneHasShifted(String zone, String header) {
        SinkRecord record = readIn(zone, header);

        assertThat(versions.of(record)).isEqualTo(TIME.toEpochMilli());
        assertThat(daily.of(record, Optional.empty())).isEqualTo(TIME);
    }

    @Test
    void acceptsTimestampThatTransformHasCopiedFromField() {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        ConnectHeaders headers = new ConnectHeaders();
        headers.add("at", Date.from(TIME), Timestamp.builder().build());

        assertThat(versions.of(SinkRecords.record(0, headers, null))).isEqualTo(TIME.toEpochMilli());
    }

    @Test
    void failsAtShiftedTimeOnlyAsVersionOrWithDailyLayout() {
        SinkRecord record = readIn("Europe/Berlin", "2020-07-01T00:30:00.000Z");

        assertThatThrownBy(() -> versions.of(record)).hasMessageContainingAll("Europe/Berlin", "StringConverter");
        assertThatThrownBy(() -> daily.of(record, Optional.empty()))
                .hasMessageContainingAll("Europe/Berlin", "never replay or redrive");
        assertThat(EventTimeExtractor.parse("header.at", /* isDaily= */ false).of(record, Optional.empty()))
                .isEqualTo(Instant.parse("2020-06-30T22:30:00Z"));
    }

    private static SinkRecord readIn(String zone, String header) {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        ConnectHeaders headers = new ConnectHeaders();
        headers.add("at", new SimpleHeaderConverter().toConnectHeader("orders", "at", header.getBytes(UTF_8)));
        return SinkRecords.record(0, headers, null);
    }
}
