package io.effectivelyonce.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConfigRefresherTest {
    private final ConfigRefresher refresher = new ConfigRefresher();

    @Test
    void theConfigurationIsReadOnceForEachRefusal() {
        assertThat(refresher.readIfRefused(() -> "new")).isEmpty();
        refresher.refused();
        refresher.refused();
        assertThat(refresher.readIfRefused(() -> "new")).contains("new");
        assertThat(refresher.readIfRefused(() -> "newer")).isEmpty();
    }

    @Test
    void aFailingConfigProviderIsTriedAgainAfterTheNextRefusal() {
        refresher.refused();
        assertThat(refresher.readIfRefused(() -> {
                    throw new IllegalStateException("the vault is sealed");
                }))
                .isEmpty();
        refresher.refused();
        assertThat(refresher.readIfRefused(() -> "new")).contains("new");
    }
}
