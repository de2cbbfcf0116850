package io.effectivelyonce.jdbc.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.VersionExtractor;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Instant;
import java.util.Optional;
import java.util.TimeZone;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connect's default header converter reads a time in the worker's zone. */
class HeaderTimesTest {
    private final TimeZone before = TimeZone.getDefault();

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin, 2020-03-29T02:30:00.000Z, 1",
        "Etc/UTC, 2020-03-29T02:30:00.000Z, 0",
        "Europe/Berlin, 1585449000000, 0"
    })
    void failsAtShiftedVersionAndWarnsOnceOfShiftedTime(String zone, String header, int warnings) {
        SinkRecord record = readIn(zone, header);
        VersionExtractor versions =
                new VersionExtractor(Selector.parse("header.at"), Reaction.REJECT, /* acceptsShadowedFields= */ false);
        EventTimeExtractor times = EventTimeExtractor.parse("header.at");

        String log = LogCapture.during(() -> {
            times.of(record, Optional.empty());
            times.of(record, Optional.empty());
        });

        assertThat(log.lines())
                .filteredOn(line -> line.contains("instead of UTC"))
                .hasSize(warnings);
        if (warnings == 0) {
            assertThat(versions.of(record)).isEqualTo(1_585_449_000_000L);
        } else {
            assertThatThrownBy(() -> versions.of(record)).hasMessageContainingAll(zone, "StringConverter");
        }
    }

    /** A claim belongs to the event's day, so the sink wouldn't recognise this event after the change. */
    @Test
    void advisesAgainstReplayAfterChangeOfZone() {
        String header = "2020-07-01T00:30:00.000Z";
        EventTimeExtractor times = EventTimeExtractor.parse("header.at");

        String log = LogCapture.during(() -> assertThat(times.of(readIn("Europe/Berlin", header), Optional.empty()))
                .isEqualTo(Instant.parse("2020-06-30T22:30:00Z")));

        assertThat(times.of(readIn("UTC", header), Optional.empty())).isEqualTo(Instant.parse(header));
        assertThat(log).contains("never replay or re-drive");
    }

    private static SinkRecord readIn(String zone, String header) {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        ConnectHeaders headers = new ConnectHeaders();
        headers.add("at", new SimpleHeaderConverter().toConnectHeader("orders", "at", header.getBytes(UTF_8)));
        return SinkRecords.record(0, headers, null);
    }
}
