package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VersionHistoryTest {
    private final VersionHistory history = new VersionHistory("index products");

    @Test
    void versionsMayRiseOrStayTheSame() {
        see(1, 1, 2, 2, 2, 7);

        assertThat(history.violations()).isEmpty();
    }

    @Test
    void aReturnToAnOlderVersionIsFoundOnceEvenIfTheVersionRisesAgain() {
        see(1, 2, 2, 1, 1, 2, 2);

        assertThat(history.violations())
                .containsExactly(new Violation(
                        ViolationKind.STALE_APPLIED, "index products", "sku-1: was at version 2, is at 1"));
    }

    @Test
    void aVersionThatWasFoundOnlyOnceMayDisappear() {
        see(1, 1, 2, 1, 2, 2);

        assertThat(history.violations()).isEmpty();
    }

    private void see(long... versions) {
        for (long version : versions) {
            history.see("sku-1", version);
        }
    }
}
