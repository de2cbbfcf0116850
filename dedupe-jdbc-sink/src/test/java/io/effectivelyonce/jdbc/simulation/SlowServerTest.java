package io.effectivelyonce.jdbc.simulation;

import static io.effectivelyonce.jdbc.simulation.MemoryDatabase.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backlog meets a server that needs a fixed time for each row, and that ends what takes longer than its limit. */
@ExtendWith(WithoutLog.class)
class SlowServerTest {
    private static Life backlog(int tasks, int writers, int records) {
        Life life = Life.of(new Scenario(
                1,
                new Setup(Setup.Mode.STATEMENTS, tasks, writers, 5_000, 0, true, false, true, true, 0),
                IntStream.rangeClosed(1, records)
                        .mapToObj(n -> new Event(n, n % tasks, n, Event.Kind.VALID, 0, 0))
                        .toList(),
                List.of()));
        life.mostInPoll = 500;
        return life;
    }

    /** Returns when all rows are committed. */
    private static double secondsToWrite(Life life, int records) {
        life.scheduler.await(() -> life.checks.applied() == records, 2_000 * SECOND);
        return (double) life.scheduler.now() / SECOND;
    }

    @ParameterizedTest(name = "{0} tasks with {1} writers, {2} rows of {3} ms, {5} after {4} s")
    @CsvSource({
        "1, 1, 2000,  50,  2, a time-out",
        "1, 1, 2000,  50,  5, a time-out",
        "1, 1, 2000,  50,  5, a lost connection",
        "1, 1, 1000, 500, 90, a lost connection",
        "4, 1, 2000,  50,  2, a time-out",
        "4, 1, 2000,  50,  5, a lost connection",
        "1, 4, 2000,  50,  2, a time-out",
    })
    void mostOfTheServersTimeGoesIntoWorkThatIsCommitted(
            int tasks, int writers, int records, int millis, int limit, String end) {
        Life life = backlog(tasks, writers, records);
        life.table.timePerRow = millis * SECOND / 1_000;
        life.table.timeLimit = limit * SECOND;
        life.table.atTimeLimit = end.equals("a time-out") ? MemoryDatabase.TIMEOUT : MemoryDatabase.LOST;
        life.database.lockWait = 10 * SECOND;

        life.scheduler.run(() -> {
            life.begin();
            double goodput = records * millis / 1_000.0 / secondsToWrite(life, records);
            assertThat(goodput).isBetween(0.8, 1.0);
        });
    }

    @Test
    void batchesGrowAgainWhenTheServerIsFast() {
        Life life = backlog(1, 1, 3_000);
        life.table.slowUntil = 10 * SECOND;

        life.scheduler.run(() -> {
            life.begin();
            life.scheduler.sleep(10 * SECOND);
            int before = life.history.lines().size();
            secondsToWrite(life, 3_000);
            assertThat(life.history.lines().stream().skip(before).filter(line -> line.endsWith("commits")))
                    .hasSizeBetween(1, 40);
        });
    }
}
