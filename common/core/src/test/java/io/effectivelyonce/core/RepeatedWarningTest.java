package io.effectivelyonce.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RepeatedWarningTest {
    private Instant now = Instant.parse("2026-01-01T10:00:00Z");
    private final RepeatedWarning warning = new RepeatedWarning(() -> now);

    private boolean after(int seconds, String reason) {
        now = now.plusSeconds(seconds);
        return warning.isDue(reason);
    }

    @Test
    void theSameReasonIsLoggedAtOnceAndThenOnceAMinute() {
        assertThat(after(0, "gone")).isTrue();
        assertThat(after(59, "gone")).isFalse();
        assertThat(after(1, "gone")).isTrue();
        assertThat(after(1, "gone")).isFalse();
    }

    @Test
    void anotherReasonIsLoggedEarlierButNotEachTime() {
        assertThat(after(0, "gone")).isTrue();
        assertThat(after(9, "full")).isFalse();
        assertThat(after(1, "full")).isTrue();
        assertThat(after(1, "gone")).isFalse();
    }

    @Test
    void aNewProblemIsLoggedAtOnce() {
        assertThat(after(0, "gone")).isTrue();
        warning.over();
        assertThat(after(0, "gone")).isTrue();
    }
}
