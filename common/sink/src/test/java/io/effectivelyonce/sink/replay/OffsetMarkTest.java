package io.effectivelyonce.sink.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.ReadPosition;
import io.effectivelyonce.sink.replay.OffsetMark.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetMarkTest {

    private static final long PASSED_AT = 200_000;
    private static final long NOW = 300_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a replay,                              100000,  9, 100000, CONSISTENT
            the next offset,                       100000, 10, 250000, CONSISTENT
            a record that was made since,          100000,  9, 250000, ANOTHER_LOG
            a record that may have been skipped,   100000,  9, 200000, DOUBTFUL
            a timestamp in the future,             100000,  9, 900000, DOUBTFUL
            a clock that has always been ahead,    800000,  9, 900000, ANOTHER_LOG
            a replay with a clock that was ahead,  260000,  9, 250000, CONSISTENT
            """)
    void judgesRecord(String history, long newest, long offset, long timestamp, Verdict verdict) {
        OffsetMark mark = OffsetMark.upTo(new ReadPosition(9, newest), PASSED_AT);

        assertThat(mark.judge(offset, timestamp, NOW)).as(history).isEqualTo(verdict);
    }

    @Test
    void needsNoClockWhereEveryRecordWasSeen() {
        assertThat(OffsetMark.ofRange(5, 9, 100).judge(5, 101, 0)).isEqualTo(Verdict.ANOTHER_LOG);
        assertThat(OffsetMark.ofRange(5, 9, 100).judge(4, 101, NOW)).isEqualTo(Verdict.DOUBTFUL);
        assertThat(OffsetMark.ofRecord(5, 100, 0).judge(5, 99, 0)).isEqualTo(Verdict.ANOTHER_LOG);
    }

    @Test
    void onlyDoubtsWithoutTimestamps() {
        OffsetMark mark = OffsetMark.withoutTimestamps(9, PASSED_AT);

        assertThat(mark.judge(9, PASSED_AT + 5_000, NOW)).isEqualTo(Verdict.CONSISTENT);
        assertThat(mark.judge(9, NOW, NOW)).isEqualTo(Verdict.DOUBTFUL);
    }
}
