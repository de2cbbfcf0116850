package io.effectivelyonce.mysql;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tests of the database module with one server and one driver. The server has unsuitable defaults on purpose.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractMySqlDatabaseIT {
    private static final String TABLES = """
            CREATE TABLE items (id int PRIMARY KEY, name varchar(9) UNIQUE, parent int, amount tinyint NOT NULL DEFAULT 0,
              day date, kind enum('a'), doc json, narrow varchar(9) CHARSET utf8mb3, twice int AS (amount * 2), bytes longblob,
              CONSTRAINT positive CHECK (amount >= 0), CONSTRAINT has_parent FOREIGN KEY (parent) REFERENCES items (id));
            INSERT INTO items (id, name, parent) VALUES (1, 'Private', NULL), (9, NULL, 1);
            CREATE TABLE parts (id int) PARTITION BY LIST (id) (PARTITION one VALUES IN (1));
            CREATE TABLE counted (id int AUTO_INCREMENT PRIMARY KEY);
            INSERT INTO counted VALUES (2147483647);
            CREATE PROCEDURE commits() COMMIT""";

    private final MySqlVersion version;
    private final String scheme;
    private final MySqlExtension replicaWithoutTls = new MySqlExtension(
            MySqlVersion.MARIADB,
            settings -> settings.set("read_only", 1).set("ssl", 0).set("version", "5.5.30-proxy"));
    private MySqlExtension database;
    private TestCertificates certificates;

    AbstractMySqlDatabaseIT(MySqlVersion version, String scheme) {
        this.version = version;
        this.scheme = scheme;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        certificates = new TestCertificates(folder);
        Path store = certificates.signed("server", "dns:localhost");
        Path chain = Files.writeString(folder.resolve("chain.pem"), TestCertificates.chainPem(store, "server"));
        Path key = Files.writeString(folder.resolve("key.pem"), TestCertificates.keyPem(store, "server"));
        database = new MySqlExtension(
                version,
                TABLES,
                settings -> settings.tls(certificates.authorityPem(), chain, key)
                        .set("sql_mode", "NO_BACKSLASH_ESCAPES")
                        .set("default_time_zone", "+08:00")
                        .set("max_allowed_packet", "1M"));
        database.start().newDatabase();
        replicaWithoutTls.start().newDatabase();
    }

    @AfterAll
    void stop() {
        database.close();
        replicaWithoutTls.close();
    }

    private MySqlFixture.Servers servers() {
        return new MySqlFixture.Servers(version, scheme, database, replicaWithoutTls, certificates);
    }

    @Nested
    class Logins extends AbstractMySqlLoginsIT {
        Logins() {
            super(servers());
        }
    }

    @Nested
    class Errors extends AbstractMySqlErrorsIT {
        Errors() {
            super(servers());
        }
    }

    @Nested
    class Sessions extends AbstractMySqlSessionsIT {
        Sessions() {
            super(servers());
        }
    }

    @Nested
    class Tables extends AbstractMySqlTablesIT {
        Tables() {
            super(servers());
        }
    }
}
