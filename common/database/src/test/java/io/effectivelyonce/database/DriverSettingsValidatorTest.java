package io.effectivelyonce.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql:///shop?socketFactory=com.google.cloud.sql.postgres.SocketFactory&cloudSqlInstance=p:r:i&enableIamAuth=true",
                "jdbc:mysql:///shop?socketFactory=com.google.cloud.sql.mysql.SocketFactory&cloudSqlInstance=p:r:i&ipTypes=PRIVATE",
                "jdbc:postgresql://server/shop?authenticationPluginClassName=com.azure.Plugin&azure.clientId=1",
                "jdbc:mysql://server/shop?defaultAuthenticationPlugin=com.azure.Plugin&authenticationPlugins=com.azure.Plugin&azure.clientId=1",
                "jdbc:mariadb://server/shop?credentialType=AWS-IAM&region=eu-west-1",
                "jdbc:aws-wrapper:postgresql://server/shop?wrapperPlugins=iam&iamRegion=eu-west-1",
                "jdbc:aws-wrapper:mysql://server/shop?wrapperPlugins=awsSecretsManager&secretsManagerSecretId=shop"
            })
    void theUrlsOfTheCloudsAreAccepted(String url) {
        assertThat(validator.urlProblem(url)).isEmpty();
        assertThat(DriverSettingsValidator.database(url, "me")).hasValue("shop");
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:postgresql://server/shop?cloudSqlInstance=Private, name that plugin",
        "jdbc:postgresql://server/shop?socketFactory=a.B&sslMod=Private, sslMod",
        "jdbc:postgresql://server/shop?socketFactory=a.B&autosave=always, autosave",
        "jdbc:postgresql://server/shop?authenticationPluginClassName=a.B&azure.clientSecret=Private, credentials",
        "jdbc:mariadb://server/shop?credentialType=AWS-IAM&secretKey=Private, credentials",
        "jdbc:mariadb://server/shop?credentialType=AWS-IAM&initSql=Private, initSql",
        "jdbc:aws-wrapper:mysql://server/shop?queryInterceptors=Private, queryInterceptors",
        "jdbc:aws-wrapper:mysql://server/shop?autoReconnect=true, autoReconnect"
    })
    void aPluginExcusesOnlyItsOwnProperties(String url, String problem) {
        assertThat(validator.urlProblem(url)).get().asString().contains(problem).doesNotContain("Private");
    }

    @Test
    void aPluginAndItsPropertiesMayBeInDifferentPlaces() {
        assertThat(DatabaseOptions.problems(
                        Map.of(DatabaseOptions.URL, "jdbc:postgresql:///shop?cloudSqlInstance=p:r:i"),
                        Map.of("socketFactory", "a.B", "enableIamAuth", "true")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "mysql://server/shop, MYSQL",
        "jdbc:aws-wrapper:mariadb://server/shop, MYSQL",
        "postgres://server/shop, POSTGRES"
    })
    void eachSpellingOfAUrlNamesItsDatabase(String url, DatabaseKind kind) {
        assertThat(DatabaseOptions.kindOf(Map.of(DatabaseOptions.URL, url))).isEqualTo(kind);
    }
}
