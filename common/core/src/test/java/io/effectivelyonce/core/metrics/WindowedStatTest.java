package io.effectivelyonce.core.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WindowedStatTest {
    @Test
    void valuesExpireAfterAMinute() {
        AtomicLong clock = new AtomicLong();
        WindowedStat recent = new WindowedStat(clock::get);
        recent.add(10);
        recent.add(20);
        clock.addAndGet(31_000_000_000L);
        recent.add(3);
        assertThat(recent.average()).isEqualTo(11);
        assertThat(recent.max()).isEqualTo(20);
        clock.addAndGet(30_000_000_000L);
        assertThat(recent.max()).isEqualTo(3);
        clock.addAndGet(90_000_000_000L);
        assertThat(recent.max()).isZero();
        assertThat(recent.average()).isZero();
    }
}
