package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.WorkerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeartbeatsTest {
    @ParameterizedTest
    @ValueSource(strings = {"source-outbox", "source-email-outbox", "source-tables"})
    void judgesSamplesWithinFourMinutes(String sample) {
        assertThat(of(sample, Map.of()).orElseThrow().maxOffsetAge()).isLessThan(Duration.ofMinutes(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"heartbeat.interval.ms", "poll.interval.ms", "transaction.boundary.interval.ms"})
    void allowsForLongIntervals(String option) {
        assertThat(of("source-outbox", Map.of(option, "3600000")).orElseThrow().maxOffsetAge())
                .isGreaterThan(Duration.ofHours(2));
    }

    @ParameterizedTest
    @CsvSource({"custom, resume_at_slot, true", "custom, other, false", "initial_only, resume_at_slot, false"})
    void knowsResumeAtSlot(String mode, String name, boolean streams) {
        Map<String, String> options = Map.of("snapshot.mode", mode, "snapshot.mode.custom.name", name);

        assertThat(of("source-outbox", options).isPresent()).isEqualTo(streams);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            heartbeat.interval.ms  | 0
            heartbeat.action.query | update unpublished set at = now()
            heartbeat.action.query | select pg_logical_emit_message(false, 'heartbeat', '')
            heartbeat.action.query | select 1
            snapshot.mode          | initial_only
            transforms.outbox.type | org.apache.kafka.connect.transforms.Filter
            transforms.outbox.type | com.example.Unknown""")
    void ignoresOffsetsThatNeedNotMove(String option, String value) {
        assertThat(of("source-outbox", Map.of(option, value))).isEmpty();
    }

    private static Optional<Heartbeats> of(String sample, Map<String, String> changes) {
        Path file = Path.of(System.getProperty("project.root"), "connect-configs", sample + ".json");
        Map<String, String> options = new HashMap<>(ConfigFiles.connector(file));
        options.putAll(changes);
        return Heartbeats.of(options, new WorkerConfig(Optional.empty(), Map.of(), List.of()));
    }
}
