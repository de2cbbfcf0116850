package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.sink.testing.LogCapture;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackOffWarningTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOCK_TIMEOUT | 0 15 30 45 59                       | 0
            LOCK_TIMEOUT | 0 15 30 45 60                       | 1
            LOCK_TIMEOUT | 0 15 30 55 70 85                    | 0
            LOCK_TIMEOUT | 0 20 40 60 80 200 220 240 260 280   | 1
            DEADLOCK     | 0 15 30 45 60                       | 0
            """)
    void warnsOnceAfterMinute(FailureCause cause, String seconds, int warnings) {
        BackOffWarning warning = new BackOffWarning();

        String log = LogCapture.during(() -> Stream.of(seconds.split(" ", -1))
                .forEach(at -> warning.gaveWay(
                        cause, Duration.ofSeconds(Long.parseLong(at)).toNanos())));

        assertThat(log.lines().filter(line -> line.contains("behavior.on.lock=wait")))
                .hasSize(warnings);
    }
}
