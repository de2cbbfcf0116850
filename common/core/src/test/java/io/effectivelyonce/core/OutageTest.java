package io.effectivelyonce.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutageTest {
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
    void eachOutageHasTheWholeRetryTimeout() {
        failAfter(0);
        failAfter(99);
        outage.endAndLogRecovery();
        failAfter(50);
        failAfter(99);
        assertThatThrownBy(() -> failAfter(1))
                .hasMessageContainingAll("100000 ms", "retry.timeout.ms", "the disk is full");
    }

    @Test
    void escapesLineBreakInReason() {
        failAfter(0);
        now = now.plusSeconds(100);

        assertThatThrownBy(() -> outage.failed("", "index a\nb is closed")).hasMessageContaining("index a\\nb is");
    }

    @Test
    void aRestartedTimeoutKeepsTheBeginningOfTheOutage() {
        long began = now.toEpochMilli();
        failAfter(0);
        failAfter(99);
        outage.restartTimeout(Duration.ZERO);
        failAfter(99);
        assertThat(outage.since()).isEqualTo(began);
    }

    @Test
    void pausesGrowUntilThereIsProgress() {
        failAfter(0);
        failAfter(0);
        assertThat(failAfter(0)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        outage.endAndLogRecovery();
        assertThat(outage.since()).isZero();
        assertThat(failAfter(0)).isLessThanOrEqualTo(Duration.ofSeconds(1));
    }
}
