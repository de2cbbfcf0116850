package io.effectivelyonce.sink.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.sink.limit.InFlightLimit.Work;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InFlightLimitTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private long now;

    private InFlightLimit limit(int ceiling) {
        return new InFlightLimit(ceiling, TaskMetrics.detached(), () -> now);
    }

    @Test
    void theFirstTimeOutLowersItToHalfOfWhatWasFinishedMeanwhileAndIsLoggedOnce() {
        InFlightLimit limit = limit(1_000);
        Work first = limit.begin(300);
        Work second = limit.begin(300);
        limit.begin(100).succeeded();

        try (LogCapture log = new LogCapture()) {
            first.timedOut();
            second.timedOut();

            assertThat(limit.current()).isEqualTo(50);
            assertThat(log.text()).containsOnlyOnce("at most 50 records at once instead of 1000");
        }
    }

    @Test
    void aRefusalHalvesWhatWasInFlight() {
        InFlightLimit limit = limit(1_000);
        limit.begin(100).refused();
        assertThat(limit.current()).isEqualTo(50);
    }

    @ParameterizedTest
    @CsvSource({"10, 16", "5000, 1"})
    void aLostConnectionIsATimeOutOnlyAfterAWait(long millis, int expected) {
        InFlightLimit limit = limit(16);
        try (Work work = limit.begin(1)) {
            now += Duration.ofMillis(millis).toNanos();
            work.cut();
        }
        assertThat(limit.current()).isEqualTo(expected);
    }

    @Test
    void threadsThatWaitGetTheRoomInTurn() throws Exception {
        InFlightLimit limit = limit(10);
        Work first = limit.acquire(7);
        assertThat(limit.acquire(7).records()).isEqualTo(3);
        FutureTask<Work> waiting = new FutureTask<>(() -> limit.acquire(5));
        Thread thread = new Thread(waiting);
        thread.start();
        Waiting.await().until(() -> thread.getState() == Thread.State.WAITING);

        first.close();

        assertThat(limit.acquire(7).records()).isEqualTo(2);
        assertThat(waiting.get().records()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({
        // records a second, time-out, records in a request, requests at once, tasks
        "0.4, 30, 1, 16, 1",
        "0.4, 30, 1, 16, 4",
        "100, 60, 2000, 5, 1",
        "30, 60, 2000, 5, 1",
        "30, 60, 2000, 5, 4",
        "20, 2, 2000, 1, 1",
        "20, 5, 2000, 1, 4"
    })
    void aSlowServerDoesMostlyUsefulWorkAndGetsAllAgainWithinAMinute(
            double rate, int timeout, int batch, int requests, int tasks) {
        SlowServer server = new SlowServer(timeout * SECOND, batch, requests, tasks);
        server.run(rate, Duration.ofMinutes(30)); // what was sent before the first time-out is beyond any limit

        assertThat(server.run(rate, Duration.ofHours(2)) / (rate * 7_200)).isGreaterThan(0.8);

        server.run(100.0 * batch, Duration.ofMinutes(1).plusSeconds(timeout));
        assertThat(server.tasks).allMatch(task -> task.limit.current() == batch * requests);
    }

    private static final class Task {
        private final InFlightLimit limit;
        private int requests;
        private int records;

        Task(InFlightLimit limit) {
            this.limit = limit;
        }
    }

    private record Answer(long at, boolean inTime, Task task, Work work) {}

    /** Has one queue and a fixed time for each record, and finishes work after its client has left. */
    private final class SlowServer {
        private final List<Task> tasks = new ArrayList<>();
        private final PriorityQueue<Answer> answers = new PriorityQueue<>(Comparator.comparingLong(Answer::at));
        private final long timeout;
        private final int batch;
        private final int requests;
        private long busyUntil;

        SlowServer(long timeout, int batch, int requests, int taskCount) {
            this.timeout = timeout;
            this.batch = batch;
            this.requests = requests;
            for (int i = 0; i < taskCount; i++) {
                tasks.add(new Task(limit(batch * requests)));
            }
        }

        /** Returns the records that were answered in time. */
        double run(double rate, Duration time) {
            long confirmed = 0;
            for (long until = now + time.toNanos(); now < until; ) {
                tasks.forEach(task -> send(task, rate));
                Answer answer = answers.remove();
                now = answer.at();
                answer.task().requests--;
                answer.task().records -= answer.work().records();
                if (answer.inTime()) {
                    confirmed += answer.work().records();
                    answer.work().succeeded();
                } else {
                    answer.work().timedOut();
                }
            }
            return (double) confirmed;
        }

        private void send(Task task, double rate) {
            while (task.requests < requests && task.records < task.limit.current()) {
                Work work = task.limit.begin(Math.min(batch, task.limit.current() - task.records));
                task.requests++;
                task.records += work.records();
                busyUntil = Math.max(busyUntil, now) + (long) ((double) work.records() * SECOND / rate);
                answers.add(new Answer(Math.min(busyUntil, now + timeout), busyUntil <= now + timeout, task, work));
            }
        }
    }
}
