package io.effectivelyonce.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                "jdbc:postgresql://server/shop?password=Private"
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
    void refusesSettingsThatBreakTransactions(String property, String value) {
        assertThat(validator.propertyProblem("jdbc:postgresql://server/shop", property, value))
                .hasValueSatisfying(problem -> assertThat(problem).startsWith("db." + property + " is not allowed: "));
        assertThat(validator.urlProblem("jdbc:postgresql://server/shop?" + property + "=" + value))
                .hasValueSatisfying(problem -> assertThat(problem).contains("sets " + property));
    }

    @Test
    void namesOptionForPasswordOfKey() {
        String url = "jdbc:postgresql://server/shop?sslpassword=Private";
        DriverSettingsValidator withoutDriverOptions = new DriverSettingsValidator(
                new ConnectionOptionNames("db.url", "db.user", "db.password", "db.url with ?"));

        assertThat(validator.urlProblem(url))
                .contains(
                        "db.url contains credentials in sslpassword, which the REST API would show; use db.sslpassword");
        assertThat(validator.propertyProblem("jdbc:postgresql://server/shop", "sslpassword", "Private"))
                .isEmpty();
        assertThat(withoutDriverOptions.urlProblem(url).orElseThrow())
                .endsWith(
                        "this connection has no option for that secret, so use a key or a store that needs no password");
    }

    @Test
    void namesAllProblemsOfUrl() {
        String url = "jdbc:postgresql://server/shop?user=me&password=Private&autosave=always&preferQueryMode=simple";

        assertThat(validator.urlProblem(url).orElseThrow())
                .contains("sets autosave", "sets preferQueryMode")
                .containsOnlyOnce("contains credentials")
                .doesNotContain("Private");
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
        "jdbc:postgresql://server/shop?cloudSqlInstance=Private, specify that plugin",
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

    @ParameterizedTest
    @CsvSource({
        "mariadb, credentialType, ENV",
        "mariadb, CREDENTIALTYPE, PROPERTY",
        "mariadb, userKey, Private",
        "aws-wrapper:mariadb, pwdKey, Private",
        "mysql, socketFactory, com.mysql.cj.protocol.NamedPipeSocketFactory",
        "aws-wrapper:mysql, protocol, PIPE",
        "aws-wrapper:mysql, path, Private",
        "mysql, idTokenFile, Private",
        "postgresql, service, Private",
        "postgresql, sslfactoryarg, env:Private",
        "aws-wrapper:postgresql, sslfactoryarg, sys:Private",
        "postgresql, cloudSqlGoogleCredentialsPath, Private",
        "aws-wrapper:postgresql, secretsManagerSecretUsernameProperty, Private",
        "aws-wrapper:postgresql, database, shop?Private"
    })
    void refusesOptionsThatLeakWorkerData(String scheme, String option, String value) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertRefused("jdbc:" + scheme + "://127.0.0.1:" + silent.getLocalPort() + "/shop", option, value);
        }
    }

    private void assertRefused(String url, String option, String value) {
        String withOption = url + "?" + option + "=" + URLEncoder.encode(value, UTF_8);

        assertThat(List.of(
                        validator.urlProblem(withOption).orElseThrow(),
                        validator.propertyProblem(url, option, value).orElseThrow(),
                        connectionFailure(withOption, Map.of()),
                        connectionFailure(url, Map.of(option, value))))
                .allSatisfy(problem -> assertThat(problem)
                        .contains(option, "which an error message could show")
                        .doesNotContain("Private"));
    }

    private static String connectionFailure(String url, Map<String, String> properties) {
        ConnectionConfig config = new ConnectionConfig(url, Optional.empty(), Optional.empty(), properties, "test");
        return assertThrows(SQLException.class, () -> ConnectionFactory.connect(config.within(1)))
                .getMessage();
    }

    @Test
    void theNameOfTheDatabaseCannotCarryOptionsIntoTheWrapper() {
        assertThat(validator.urlProblem("jdbc:aws-wrapper:mariadb://server/shop%3FcredentialType%3DENV"))
                .hasValueSatisfying(problem -> assertThat(problem).contains("can't be read"));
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
        assertThat(Database.of(url).kind()).isEqualTo(kind);
    }
}
