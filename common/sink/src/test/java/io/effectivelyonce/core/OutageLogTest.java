package io.effectivelyonce.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.testing.LogCapture;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** This test is not in common/core, because it needs the capture of the log. */
class OutageLogTest {
    private Instant now = Instant.parse("2026-01-01T10:00:00Z");
    private final Outage outage = new Outage(
            "Writing",
            new RetryConfig(Duration.ofSeconds(1), Duration.ofSeconds(8), Optional.of(Duration.ofSeconds(100))),
            new RepeatedWarning(() -> now),
            () -> now);

    private Duration failAfter(int seconds) {
        now = now.plusSeconds(seconds);
        return outage.failed("53100", "the disk is full");
    }

    @Test
    void anOutageIsLoggedAtOnceAndThenOnceAMinute() {
        assertThat(LogCapture.during(() -> failAfter(0))).contains("(attempt 1)", "the disk is full");
        assertThat(LogCapture.during(() -> failAfter(59))).isEmpty();
        assertThat(LogCapture.during(() -> failAfter(1))).contains("since 2026-01-01T10:00:00Z (attempt 3)");
    }
}
