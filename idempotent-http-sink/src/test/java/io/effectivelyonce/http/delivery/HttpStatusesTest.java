package io.effectivelyonce.http.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.WaitCause;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpStatusesTest {
    @ParameterizedTest
    @CsvSource({"none, UNAVAILABLE", "reconcile, RECONCILE", "credentials, CREDENTIALS", "200, OTHER", "301, OTHER"})
    void blamesOutageOnlyWithoutResponse(String cause, WaitCause shown) {
        assertThat(new HttpStatuses().waitCause(cause)).isEqualTo(shown);
    }
}
