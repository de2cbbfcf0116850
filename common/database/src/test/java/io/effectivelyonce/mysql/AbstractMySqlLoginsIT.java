package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logging in: passwords, TLS, and the choice of the writable host. */
abstract class AbstractMySqlLoginsIT extends MySqlFixture {
    AbstractMySqlLoginsIT(Servers servers) {
        super(servers);
    }

    @Test
    void theFirstLoginWorksWithAFreshArchiveWhoseDriverLogsNoValue() throws Exception {
        String url = "jdbc:mysql://" + host(database) + "/" + database.name();

        assertThat(new ShippedDriverProbe(url, user(), PASSWORD).output())
                .contains("1062")
                .doesNotContain("Private");
    }

    /** Only MariaDB's driver follows redirects, and its URL lists the options that are in effect. */
    @Test
    void followsRedirectsOnlyIfAsked() throws SQLException {
        Map<String, String> inEffect = Map.of("", "permitRedirect=false", "permitRedirect=true", "permitRedirect=true");
        for (Map.Entry<String, String> each : inEffect.entrySet()) {
            String url = "jdbc:mariadb://" + host(database) + "/" + database.name() + "?" + each.getKey();
            ConnectionConfig config =
                    new ConnectionConfig(url, Optional.of(user()), Optional.of(new Password(PASSWORD)), Map.of(), "");
            try (Connection connection = ConnectionFactory.connect(config)) {
                assertThat(connection.getMetaData().getURL()).contains(each.getValue());
            }
        }
    }

    /** Java reads a file of host names only when it starts. */
    @Test
    void aHostWithAnUnderscoreIsReachedWithTls(@TempDir Path folder) throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 mysql_db\n");
        String url = scheme + "//mysql_db:" + database.server().port() + "/" + database.name();
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ShippedDriverProbe.class.getName(),
                        url + "?sslMode=REQUIRED",
                        user(),
                        PASSWORD)
                .redirectErrorStream(true)
                .start();
        assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("duplicate key");
    }

    @Test
    void aFirstLoginWithoutTlsWorksOrNamesWhatItNeeds() throws SQLException {
        AtomicBoolean loggedIn = new AtomicBoolean();
        Map<String, String> problems = new DatabaseCheck(config(host(database), "useSSL=false"), Duration.ofMinutes(2))
                .problems(connection -> loggedIn.set(true));

        if (version.isMariaDb()) {
            assertThat(problems).isEmpty();
            assertThat(loggedIn).isTrue();
        } else {
            assertThat(problems).containsOnlyKeys(DatabaseOptions.URL);
            assertThat(problems.get(DatabaseOptions.URL)).contains("allowPublicKeyRetrieval=true");
        }
        assertThat(isEncrypted(config(host(database), "useSSL=false&allowPublicKeyRetrieval=true")))
                .isFalse();
    }

    @Test
    void aWrongPasswordIsAProblemOfItsOptionAlsoBehindAReplica() {
        database.run("ALTER USER " + user() + " IDENTIFIED BY 'another'");
        Map<String, String> problems = problems(config(host(replicaWithoutTls) + "," + host(database), ""));

        assertThat(problems).containsOnlyKeys(DatabaseOptions.USER, DatabaseOptions.PASSWORD);
        assertThat(problems.toString()).contains("1045").doesNotContain(PASSWORD);
    }

    /** Several, because MySQL refuses them in different ways. */
    @Test
    void unknownUsersAreRefusedLogins() {
        for (int i = 0; i < 8; i++) {
            chooseNewUserName();
            assertThat(failure(this::connect)).hasMessageContaining("authentication failed");
        }
    }

    /** The address 0.0.0.0 reaches the test's server without being a loopback address. */
    @Test
    void requiresTlsBeyondLoopback() {
        String host = "0.0.0.0:" + replicaWithoutTls.server().port();

        assertThat(problems(config(host, "")).get(DatabaseOptions.URL))
                .contains("TLS failed", "sslMode=REQUIRED", "sslMode=DISABLED");
        assertThat(problems(config("0.0.0.0:" + database.server().port(), "sslMode=REQUIRED")))
                .isEmpty();
    }

    @Test
    void tlsIsUsedIfOfferedAndCheckedAsFarAsTheUrlAsks() throws SQLException {
        String trust = "&trustCertificateKeyStoreUrl="
                + certificates.trustStore().toUri() + "&trustCertificateKeyStorePassword=" + TestCertificates.PASSWORD;

        assertThat(isEncrypted(config(host(database), ""))).isTrue();
        assertThat(isEncrypted(config(host(database), "sslMode=VERIFY_CA" + trust)))
                .isTrue();
        assertThat(isEncrypted(config("localhost:" + database.server().port(), "sslMode=verify-full" + trust)))
                .isTrue();
        assertThat(List.of(
                        config(host(database), "sslMode=VERIFY_IDENTITY" + trust),
                        config(host(replicaWithoutTls), "sslMode=REQUIRED"),
                        config(host(replicaWithoutTls), "requireSSL=true")))
                .allSatisfy(config -> assertThat(problems(config).get(DatabaseOptions.URL))
                        .contains("TLS failed", "specify its CA", "sslMode=VERIFY_CA"));
    }

    /** The server could only report a wrong password if it had received the answer to its challenge. */
    @Test
    void verifiesCertificateBeforeAuthenticating() {
        List<ConnectionConfig> untrusted = List.of(
                config("0.0.0.0:" + database.server().port(), ""),
                config(host(database), "useSSL=true&verifyServerCertificate=true"));
        for (String password : List.of(PASSWORD, "another")) {
            database.run("ALTER USER " + user() + " IDENTIFIED BY '" + password + "'");

            assertThat(untrusted)
                    .allSatisfy(config -> assertThat(problems(config).get(DatabaseOptions.URL))
                            .contains("TLS failed", "specify its CA"));
        }
    }

    /** MariaDB 11.4 and later prove with the password's hash that a certificate is their own. */
    @Test
    void defersCertificateValidationIfAsked() {
        String url = "jdbc:mariadb://0.0.0.0:" + database.server().port() + "/" + database.name()
                + "?deferCertificateValidation=true";
        Map<String, String> problems = problems(
                new ConnectionConfig(url, Optional.of(user()), Optional.of(new Password(PASSWORD)), Map.of(), ""));

        if (version == MySqlVersion.MARIADB_11_8) {
            assertThat(problems).isEmpty();
        } else {
            assertThat(problems.get(DatabaseOptions.URL)).contains("TLS failed");
        }
    }

    @Test
    void usesFirstWritableHost() throws SQLException {
        try (TcpProxy down = new TcpProxy(database.server().port())) {
            down.disconnect();
            String hosts = host(replicaWithoutTls) + ",127.0.0.1:" + down.port();
            try (Connection connection = ConnectionFactory.connect(config(hosts + "," + host(database), ""))) {
                assertThat(MySqlSessions.value(connection, "@@port"))
                        .isEqualTo(Integer.toString(database.server().port()));
            }
            assertThat(problems(config(hosts, "")).get(DatabaseOptions.URL))
                    .contains("accepts no writes", "to the primary");
        }
    }

    @Test
    void mariaDbIsRecognisedWhateverVersionItGreetsWith() throws SQLException {
        try (Connection connection = replicaWithoutTls.connection()) {
            assertThat(connection.getMetaData().getDatabaseProductVersion()).isEqualTo("5.5.30-proxy");
            assertThat(MySqlSessions.isMariaDb(connection)).isTrue();
        }
    }

    @Test
    void aUserAtTheLimitOfConnectionsWaits() throws SQLException {
        database.run("ALTER USER " + user() + " WITH MAX_CONNECTIONS_PER_HOUR 2");
        connect().close();

        assertThat(failure(this::connect)).hasMessageContaining("1226 (too many connections");
    }
}
