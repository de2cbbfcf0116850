package io.effectivelyonce.core.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class ChoiceValidatorTest {

    @Test
    void theCaseIsIgnoredUnlessItMustBeExact() {
        assertThatCode(() -> ChoiceValidator.of("hard", "soft").ensureValid("mode", "SOFT"))
                .doesNotThrowAnyException();
        assertThatCode(() -> ChoiceValidator.exactly("hard", "soft").ensureValid("mode", "soft"))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ChoiceValidator.exactly("hard", "soft").ensureValid("mode", "SOFT"))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith("must be one of [hard, soft]");
    }

    @Test
    void theErrorForAnotherWordListsTheValidOnes() {
        assertThatThrownBy(() -> ChoiceValidator.of("hard", "soft").ensureValid("mode", "firm"))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith("must be one of hard, soft");
    }
}
