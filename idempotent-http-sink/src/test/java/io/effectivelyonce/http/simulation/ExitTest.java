package io.effectivelyonce.http.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.simulation.WithoutLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVM's exit waits for the requests in flight, and for nothing else. All times are virtual. */
@ExtendWith(WithoutLog.class)
class ExitTest {
    private final ProgressRun run = new ProgressRun(Long.getLong("seed", 22), Setup.Protection.TABLE, 1, 4);

    @ParameterizedTest
    @CsvSource({"0, 20, 0", "10, 20, 19", "10, 60, 25"})
    void waitsForResponses(int records, int responseSeconds, int exitSeconds) {
        run.latency = Duration.ofSeconds(responseSeconds);
        run.addGood(records);
        run.run(() -> assertThat(secondsToExit()).isEqualTo(exitSeconds));
        assertThat(run.attempts).isEqualTo(Math.min(records, 4));
    }

    @Test
    void waitsForNoClaim() {
        run.database.goDown(Duration.ofHours(1).toNanos());
        run.addGood(10);
        run.run(() -> assertThat(secondsToExit()).isZero());
    }

    @Test
    void removesHookOfStoppedTask() {
        run.run(() -> {
            run.pass(Duration.ofSeconds(1));
            run.replay();
            run.pass(Duration.ofSeconds(1));
            assertThat(run.scheduler.shutdownHooks()).hasSize(1);
        });
    }

    private long secondsToExit() {
        run.pass(Duration.ofSeconds(1));
        run.scheduler.shutdownHooks().forEach(Runnable::run);
        return run.second() - 1;
    }
}
