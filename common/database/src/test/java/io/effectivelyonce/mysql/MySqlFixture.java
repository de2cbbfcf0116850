package io.effectivelyonce.mysql;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;

/** Connects to the servers of {@link AbstractMySqlDatabaseIT}. Each test has a user who has never logged in. */
abstract class MySqlFixture {
    static final String PASSWORD = "Private password";
    private static final AtomicInteger USERS = new AtomicInteger();

    record Servers(
            MySqlVersion version,
            String scheme,
            MySqlExtension database,
            MySqlExtension replicaWithoutTls,
            TestCertificates certificates) {}

    final MySqlVersion version;
    final String scheme;
    final MySqlExtension database;
    final MySqlExtension replicaWithoutTls;
    final TestCertificates certificates;
    private String user;

    MySqlFixture(Servers servers) {
        this.version = servers.version();
        this.scheme = servers.scheme();
        this.database = servers.database();
        this.replicaWithoutTls = servers.replicaWithoutTls();
        this.certificates = servers.certificates();
    }

    @BeforeEach
    void createUser() {
        chooseNewUserName();
        String create = "CREATE USER " + user() + " IDENTIFIED BY '" + PASSWORD + "'; ";
        database.run(create + "GRANT ALL ON " + database.name() + ".* TO " + user()
                + "; GRANT SELECT ON test_missing.* TO " + user());
        replicaWithoutTls.run(create + "GRANT ALL ON *.* TO " + user());
    }

    final void chooseNewUserName() {
        user = "user" + USERS.incrementAndGet();
    }

    final String user() {
        return user;
    }

    static String host(MySqlExtension server) {
        return "127.0.0.1:" + server.server().port();
    }

    final ConnectionConfig config(String hosts, String options) {
        return new ConnectionConfig(
                scheme + "//" + hosts + "/" + database.name() + "?" + options,
                Optional.of(user()),
                Optional.of(new Password(PASSWORD)),
                Map.of(),
                "sink: a, b");
    }

    final Connection connect() throws SQLException {
        return ConnectionFactory.connect(config(host(database), ""));
    }

    static Map<String, String> problems(ConnectionConfig config) {
        return new DatabaseCheck(config, Duration.ofMinutes(2)).problems(connection -> {});
    }

    static DatabaseException failure(Executable work) {
        return SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, "writing", assertThrows(SQLException.class, work));
    }

    static DatabaseException failure(Connection connection, String statements) {
        return failure(() -> {
            for (String sql : statements.split(";", -1)) {
                Sql.run(connection, sql);
            }
        });
    }

    static boolean isEncrypted(ConnectionConfig config) throws SQLException {
        try (Connection connection = ConnectionFactory.connect(config)) {
            return Sql.text(connection, "SHOW STATUS WHERE variable_name = 'Ssl_cipher' AND value <> ''")
                    .isPresent();
        }
    }

    static DatabaseException loginFailure(ConnectionConfig config) {
        return SqlStateClassifier.beforeAnyRecord(
                DatabaseKind.MYSQL,
                "connecting",
                assertThrows(SQLException.class, () -> ConnectionFactory.connect(config)));
    }
}
