package io.effectivelyonce.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DriverSettingsValidatorTest {
    private final DriverSettingsValidator validator =
            new DriverSettingsValidator(new ConnectionOptionNames("db.url", "db.user", "db.password", "db."));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://me:Private@server/shop",
                "jdbc:postgresql://server/shop?user=me",
                "jdbc:postgresql://server/shop?password=Private",
                "jdbc:postgresql://server/shop?sslpassword=Private"
            })
    void credentialsInTheUrlAreRefusedWithoutRepeatingThem(String url) {
        assertThat(validator.urlProblem(url))
                .hasValueSatisfying(problem -> assertThat(problem)
                        .startsWith("db.url contains credentials")
                        .contains("db.user and db.password")
                        .doesNotContain("Private"));
    }

    @ParameterizedTest
    @CsvSource({"autosave, always", "defaultRowFetchSize, 10", "preferQueryMode, simple", "noSuchProperty, 1"})
    void settingsThatWouldBreakATransactionAreRefusedInTheUrlAndAsAProperty(String property, String value) {
        assertThat(validator.propertyProblem("jdbc:postgresql://server/shop", property, value))
                .hasValueSatisfying(problem -> assertThat(problem).startsWith("db." + property + " is refused: "));
        assertThat(validator.urlProblem("jdbc:postgresql://server/shop?" + property + "=" + value))
                .hasValueSatisfying(problem -> assertThat(problem).contains("sets " + property));
    }

    @Test
    void allOtherSettingsAreLeftToTheDriver() {
        assertThat(validator.urlProblem("jdbc:postgresql://one,two:5433/shop?targetServerType=primary&ssl=true"))
                .isEmpty();
        assertThat(validator.propertyProblem("jdbc:postgresql://server/shop", "prepareThreshold", "0"))
                .isEmpty();
    }
}
