package io.effectivelyonce.sink.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogRateLimiterTest {

    @Test
    void theNumberOfLinesPerMinuteIsLimited() {
        AtomicLong clock = new AtomicLong();
        LogRateLimiter logLimiter = new LogRateLimiter(clock::get);
        assertThat(IntStream.range(0, 1_000)
                        .filter(n -> logLimiter.tryAcquire())
                        .count())
                .isEqualTo(LogRateLimiter.A_MINUTE);
        clock.addAndGet(59_999_999_999L);
        assertThat(logLimiter.tryAcquire()).isFalse();
        clock.addAndGet(1);
        assertThat(logLimiter.tryAcquire()).isTrue();
    }
}
