package io.effectivelyonce.jdbc.offsets;

import static io.effectivelyonce.sink.testing.SinkRecords.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopicChangeRecoveryTest {
    private Instant now = Instant.EPOCH;
    private final TopicChangeRecovery recovery = new TopicChangeRecovery(
            new CheckpointPolicy(CheckpointPolicy.Response.READ_AGAIN, true, Optional.empty()), () -> now);

    @Test
    void scansAgainOnlyAfterADayWithoutSuspicion() {
        assertThat(Stream.of(0, 1, 1).map(this::scansAfterHours)).containsOnly(true);
        assertThat(Stream.of(1, 23, 23, 23).map(this::scansAfterHours)).containsOnly(false);
        assertThat(scansAfterHours(25)).isTrue();
    }

    private boolean scansAfterHours(int hours) {
        now = now.plus(Duration.ofHours(hours));
        return recovery.planScan(PARTITION, StoredCheckpoint.in(Map.of(), PARTITION), 10, false, "a record is newer")
                .isPresent();
    }
}
