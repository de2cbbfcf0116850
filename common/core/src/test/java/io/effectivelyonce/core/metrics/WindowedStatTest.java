package io.effectivelyonce.core.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.DoubleStream;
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

    @Test
    void addsManyValuesAtOnce() {
        WindowedStat recent = new WindowedStat(() -> 0);
        recent.addAll(DoubleStream.empty().summaryStatistics());
        assertThat(recent.max()).isZero();

        recent.add(3);
        recent.addAll(DoubleStream.of(20, 10).summaryStatistics());
        assertThat(recent.average()).isEqualTo(11);
        assertThat(recent.max()).isEqualTo(20);
    }
}
