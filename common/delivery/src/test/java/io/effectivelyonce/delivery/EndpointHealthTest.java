package io.effectivelyonce.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointHealthTest {
    private static final Duration OWN = Duration.ofSeconds(1);

    /** Up to a tenth longer, so that tasks that were refused together don't come back together. */
    @ParameterizedTest
    @CsvSource({"10, 10", "59, 59", "3600, 60"})
    void aPauseIsAsLongAsTheReceiverAsksUpToALimit(int requested, int kept) {
        EndpointHealth health = new EndpointHealth(
                new Backoff(OWN, OWN),
                Duration.ofMinutes(1),
                true,
                null,
                new SplittableRandom(Long.getLong("seed", 22)),
                0);
        health.pause(Optional.of(Duration.ofSeconds(requested)), 0, 7);

        assertThat(Duration.ofNanos(health.pauseLeft(7)))
                .isBetween(Duration.ofSeconds(kept), Duration.ofMillis(kept * 1_100L));
    }
}
