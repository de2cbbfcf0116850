package io.effectivelyonce.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class ChoiceValidatorTest {

    @Test
    void theCaseIsIgnored() {
        ChoiceValidator modes = ChoiceValidator.of("hard", "soft");
        assertThatCode(() -> modes.ensureValid("mode", "SOFT")).doesNotThrowAnyException();
        assertThat(modes.normalize("SOFT")).isEqualTo("soft");
    }

    @Test
    void theErrorForAnotherWordListsTheValidOnes() {
        assertThatThrownBy(() -> ChoiceValidator.of("hard", "soft").ensureValid("mode", "firm"))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith("must be one of hard, soft");
    }
}
