package io.effectivelyonce.sink.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.limit.InFlightLimit.Work;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InFlightLimitTest {
    private long now;

    private InFlightLimit limit(int requests, int requestSize) {
        return new InFlightLimit(requests, requestSize, TaskMetrics.detached(), () -> now);
    }

    private static List<Work> begin(InFlightLimit limit, int requests, int records) {
        return Stream.generate(() -> limit.begin(records)).limit(requests).toList();
    }

    private void passSeconds(int seconds) {
        now += Duration.ofSeconds(seconds).toNanos();
    }

    @Test
    void halvesLimitAfterTimeoutsInARow() {
        InFlightLimit limit = limit(4, 250);
        List<Work> hanging = begin(limit, 3, 250);
        limit.begin(100).succeeded();
        passSeconds(30);

        try (LogCapture log = new LogCapture()) {
            hanging.forEach(Work::timedOut);

            assertThat(limit.current()).isEqualTo(50);
            assertThat(log.text()).containsOnlyOnce("at most 50 records at once instead of 1000");
        }
        assertThat(limit.tryAcquire(250).map(Work::records)).contains(12);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "5, 2", "16, 5"})
    void aMinorityOfTimeOutsChangesNothing(int requests, int timeOuts) {
        InFlightLimit limit = limit(requests, 10);
        limit.begin(10).succeeded();
        List<Work> all = begin(limit, requests, 10);
        passSeconds(30);

        all.subList(0, timeOuts).forEach(Work::timedOut);

        assertThat(limit.current()).isEqualTo(requests * 10);
    }

    @Test
    void refusalsLeaveOneRequestOfTheSizeThatWasAccepted() {
        InFlightLimit limit = limit(5, 100);
        limit.begin(100).succeeded();

        for (int refusals = 0; refusals < 5; refusals++) {
            limit.begin(100).tooBusy();
        }

        assertThat(limit.tryAcquire(100).map(Work::records)).contains(100);
        assertThat(limit.tryAcquire(100)).isEmpty();
    }

    @Test
    void itGoesBackIfRequestsTakeAsLongAsBefore() {
        InFlightLimit limit = limit(16, 1);
        List<Work> first = begin(limit, 16, 1);
        passSeconds(17);
        first.forEach(Work::succeeded);
        List<Work> hanging = begin(limit, 16, 1);
        passSeconds(30);
        hanging.forEach(Work::timedOut);
        assertThat(limit.current()).isEqualTo(1);

        Work alone = limit.begin(1);
        passSeconds(17);
        alone.succeeded();

        assertThat(limit.current()).isEqualTo(16);
    }

    @ParameterizedTest
    @CsvSource({"0, 16", "5, 1"})
    void aLostConnectionIsATimeOutOnlyAfterAWait(int seconds, int expected) {
        InFlightLimit limit = limit(16, 1);
        List<Work> all = begin(limit, 16, 1);
        passSeconds(seconds);

        all.forEach(Work::cut);

        assertThat(limit.current()).isEqualTo(expected);
    }

    @Test
    void aThreadWaitsUntilItsWholeRequestFits() throws Exception {
        InFlightLimit limit = limit(1, 10);
        Work first = limit.acquire(7);
        FutureTask<Work> waiting = new FutureTask<>(() -> limit.acquire(5));
        Thread thread = new Thread(waiting);
        thread.start();
        Waiting.await().until(() -> thread.getState() == Thread.State.WAITING);

        first.close();

        assertThat(waiting.get().records()).isEqualTo(5);
    }
}
