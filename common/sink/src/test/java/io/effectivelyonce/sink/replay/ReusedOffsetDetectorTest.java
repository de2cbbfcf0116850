package io.effectivelyonce.sink.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReusedOffsetDetectorTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            made after the rebalance,      1, false, true
            made before the rebalance,    -1, false, false
            written by a later owner too,  1, true,  false
            """)
    void warnsOnlyOfUnreadStaleRecord(String history, int hours, boolean revoked, boolean warns) {
        ReusedOffsetDetector detector =
                new ReusedOffsetDetector(TaskMetrics.detached(), InstantSource.fixed(Instant.EPOCH));
        PendingRecords<String> records = new PendingRecords<>("event");
        records.assign(SinkRecords.PARTITION);
        long timestamp = Instant.now().plus(Duration.ofHours(hours)).toEpochMilli();
        PendingRecord<String> stale = records.deliver(
                SinkRecords.timestamped(timestamp, SinkRecords.topic("orders").value("a")));
        if (revoked) {
            records.revoke(SinkRecords.PARTITION);
        }

        try (LogCapture log = new LogCapture()) {
            detector.checkStaleIfUnread(stale);

            assertThat(log.text().contains("the record is new")).as(history).isEqualTo(warns);
        }
    }

    @Test
    void namesWhatElseTheRemedyForMovedKeyDrops() {
        assertThat(ReusedOffsetDetector.movedKey(Optional.empty()))
                .hasMessageContainingAll(
                        "behavior.on.too.old=skip", "older than the stored event IDs", "recreated topic");
    }
}
