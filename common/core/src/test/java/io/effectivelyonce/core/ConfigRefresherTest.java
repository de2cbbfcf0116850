package io.effectivelyonce.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ConfigRefresherTest {
    private final ConfigRefresher refresher = new ConfigRefresher();
    private final AtomicInteger reads = new AtomicInteger();

    @Test
    void readsConfigurationOnceAfterRefusals() {
        refresher.refreshIfRefused(reads::incrementAndGet);
        assertThat(reads).hasValue(0);

        refresher.refused();
        refresher.refused();
        refresher.refreshIfRefused(reads::incrementAndGet);
        refresher.refreshIfRefused(reads::incrementAndGet);

        assertThat(reads).hasValue(1);
    }

    @Test
    void retriesFailedProviderAfterNextRefusal() {
        refresher.refused();
        refresher.refreshIfRefused(() -> {
            throw new IllegalStateException("the vault is sealed");
        });

        refresher.refused();
        refresher.refreshIfRefused(reads::incrementAndGet);

        assertThat(reads).hasValue(1);
    }

    @Test
    void excusesOnlyAttemptsThatBeganBeforeRefresh() {
        BooleanSupplier earlier = refresher.staleCredentialsCheck();
        assertThat(earlier.getAsBoolean()).isFalse();

        refresher.refused();
        refresher.refreshIfRefused(reads::incrementAndGet);
        BooleanSupplier later = refresher.staleCredentialsCheck();
        refresher.refused();

        assertThat(earlier.getAsBoolean()).isTrue();
        assertThat(later.getAsBoolean()).isFalse();
    }
}
