package io.effectivelyonce.localstack;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest {
    @Test
    void aMissingProgramFailsTheTestInCi() {
        assertThatThrownBy(() -> Prerequisites.require(false, "npm is not installed", Map.of("CI", "true")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("npm is not installed");
    }

    @Test
    void aMissingProgramSkipsTheTestElsewhere() {
        assertThatThrownBy(() -> Prerequisites.require(false, "npm is not installed", Map.of()))
                .isInstanceOf(TestAbortedException.class);
    }
}
