package io.effectivelyonce.sink.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicVerdictTest {

    private static final long PASSED_AT = 200_000;
    private static final long NOW = 300_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a replay,                              100000,  9, 100000, SameTopic
            the next offset,                       100000, 10, 250000, SameTopic
            a record that was made since,          100000,  9, 250000, NeedsCheck
            a record that may have been skipped,   100000,  9, 200000, Suspected
            a timestamp in the future,             100000,  9, 900000, Suspected
            a clock that has always been ahead,    800000,  9, 900000, NeedsCheck
            a replay with a clock that was ahead,  260000,  9, 250000, SameTopic
            """)
    void judgesRecord(String history, long newest, long offset, long timestamp, String verdict) {
        OffsetCheckpoint mark = OffsetCheckpoint.upTo(new ReadPosition(9, newest), PASSED_AT);

        assertThat(judge(mark, offset, timestamp, NOW)).as(history).isEqualTo(verdict);
    }

    @Test
    void needsNoClockWhereEveryRecordWasSeen() {
        assertThat(judge(OffsetCheckpoint.ofRange(5, 9, 100), 5, 101, 0)).isEqualTo("AnotherTopic");
        assertThat(judge(OffsetCheckpoint.ofRange(5, 9, 100), 4, 101, NOW)).isEqualTo("Suspected");
        assertThat(judge(OffsetCheckpoint.ofRecord(5, 100, 0), 5, 99, 0)).isEqualTo("AnotherTopic");
    }

    @Test
    void onlySuspectsWithoutTimestamps() {
        OffsetCheckpoint mark = OffsetCheckpoint.withoutTimestamps(9, PASSED_AT);

        assertThat(judge(mark, 9, PASSED_AT + 5_000, NOW)).isEqualTo("SameTopic");
        assertThat(judge(mark, 9, NOW, NOW)).isEqualTo("Suspected");
    }

    private static String judge(OffsetCheckpoint mark, long offset, long timestamp, long now) {
        PendingRecords<String> records = new PendingRecords<>("event");
        records.assign(SinkRecords.PARTITION);
        SinkRecord record = SinkRecords.timestamped(
                timestamp, SinkRecords.topic("orders").offset(offset).value("a"));
        return TopicVerdict.of(records.deliver(record), List.of(mark), now)
                .getClass()
                .getSimpleName();
    }
}
