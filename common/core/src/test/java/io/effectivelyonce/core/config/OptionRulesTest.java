package io.effectivelyonce.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.junit.jupiter.api.Test;

class OptionRulesTest {
    private static final ConfigDef DEFINITIONS = new ConfigDef()
            .define("user", ConfigDef.Type.STRING, "", Importance.LOW, "")
            .define("password", ConfigDef.Type.PASSWORD, "", Importance.LOW, "")
            .define("token", ConfigDef.Type.PASSWORD, "", Importance.LOW, "")
            .define("mode", ConfigDef.Type.STRING, "hard", ChoiceValidator.of("hard", "soft"), Importance.LOW, "")
            .define("days", ConfigDef.Type.INT, 7, Importance.LOW, "");

    private static List<String> problems(Map<String, String> config) {
        ValidationResult validated = new ValidationResult(DEFINITIONS.validate(config));
        OptionRules rules = new OptionRules(validated.values(config), validated);
        rules.requireTogether("user", "password");
        rules.ifSet("token").excludes("user");
        rules.ifSet("days").hasNoEffectWithout("mode", "soft");
        return validated.config().configValues().stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    @Test
    void defaultsAndEmptyValuesBreakNoRule() {
        assertThat(problems(Map.of("user", " ", "token", "t"))).isEmpty();
    }

    @Test
    void eachBrokenRuleIsReportedWithItsRemedyAndWithoutSecrets() {
        assertThat(problems(Map.of("user", "u", "token", "s3cret", "days", "1")))
                .containsExactlyInAnyOrder(
                        "password is required with user; set it, or remove user",
                        "token can't be combined with user; remove one of the two",
                        "days has no effect while mode is hard; set mode=soft, or remove this option");
    }

    @Test
    void aValueThatDoesNotParseKeepsItsOwnProblemAndHidesNoOther() {
        assertThat(problems(Map.of("days", "many", "password", "s3cret")))
                .satisfiesExactlyInAnyOrder(
                        problem -> assertThat(problem).contains("days", "Not a number"),
                        problem -> assertThat(problem).startsWith("user is required with password"));
    }
}
