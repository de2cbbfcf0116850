package io.effectivelyonce.cli.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

class SkipPlannerTest {
    private final RecordPosition failed = RecordPosition.parse("orders:0:41").orElseThrow();
    private final RecordPosition other = RecordPosition.parse("orders:1:41").orElseThrow();

    @Test
    void onlyARecordAtWhichATaskHasFailedIsTaken() {
        assertThat(SkipPlanner.whyNotAmong(List.of(failed, other), other)).isEmpty();
        assertThat(SkipPlanner.whyNotAmong(List.of(failed), other))
                .get()
                .asString()
                .contains("failed at orders:0:41, not at orders:1:41");
    }

    @Test
    void withoutAFailureAnyRecordIsTaken() {
        assertThat(SkipPlanner.whyNotAmong(List.of(), other)).isEmpty();
    }
}
