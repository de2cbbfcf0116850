package io.effectivelyonce.jdbc.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.VersionExtractor;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.Optional;
import java.util.TimeZone;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.junit.jupiter.api.AfterEach;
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
        "Europe/Berlin, 2020-03-29T02:30:00.000Z, 2",
        "Etc/UTC, 2020-03-29T02:30:00.000Z, 0",
        "Europe/Berlin, 1585449000000, 0"
    })
    void warnsOnceForVersionAndOnceForTime(String zone, String header, int warnings) {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        ConnectHeaders headers = new ConnectHeaders();
        headers.add("at", new SimpleHeaderConverter().toConnectHeader("orders", "at", header.getBytes(UTF_8)));
        SinkRecord record = SinkRecords.record(0, headers, null);
        VersionExtractor versions = new VersionExtractor(Selector.parse("header.at"), Reaction.FAIL);
        EventTimeExtractor times = EventTimeExtractor.parse("header.at");

        String log = LogCapture.during(() -> {
            for (int i = 0; i < 2; i++) {
                versions.of(record);
                times.of(record, Optional.empty());
            }
        });

        assertThat(log.lines())
                .filteredOn(line -> line.contains("instead of UTC"))
                .hasSize(warnings);
    }
}
