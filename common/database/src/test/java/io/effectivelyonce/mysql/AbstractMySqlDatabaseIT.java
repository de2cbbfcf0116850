package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.localstack.server.TestCertificates;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import io.effectivelyonce.mysql.MySqlTableDescription.IndexPart;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections and errors with one server and one driver. The server has unsuitable defaults, and each test a user who has never logged in. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractMySqlDatabaseIT {
    private static final String PASSWORD = "Private password";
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
    private int users;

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

    @BeforeEach
    void createUser() {
        users++;
        String create = "CREATE USER " + user() + " IDENTIFIED BY '" + PASSWORD + "'; ";
        database.run(create + "GRANT ALL ON " + database.name() + ".* TO " + user()
                + "; GRANT SELECT ON test_missing.* TO " + user());
        replicaWithoutTls.run(create + "GRANT ALL ON *.* TO " + user());
    }

    private String user() {
        return "user" + users;
    }

    private static String host(MySqlExtension server) {
        return "127.0.0.1:" + server.server().port();
    }

    private ConnectionConfig config(String hosts, String options) {
        return new ConnectionConfig(
                scheme + "//" + hosts + "/" + database.name() + "?" + options,
                Optional.of(user()),
                Optional.of(new Password(PASSWORD)),
                Map.of(),
                "sink: a, b");
    }

    private Connection connect() throws SQLException {
        return ConnectionFactory.connect(config(host(database), ""));
    }

    private static Map<String, String> problems(ConnectionConfig config) {
        return new DatabaseCheck(config).problems(connection -> {});
    }

    private static DatabaseException failure(Executable work) {
        return SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, "writing", assertThrows(SQLException.class, work));
    }

    private static DatabaseException failure(Connection connection, String statements) {
        return failure(() -> {
            for (String sql : statements.split(";", -1)) {
                Sql.run(connection, sql);
            }
        });
    }

    private static boolean isEncrypted(ConnectionConfig config) throws SQLException {
        try (Connection connection = ConnectionFactory.connect(config)) {
            return Sql.text(connection, "SHOW STATUS WHERE variable_name = 'Ssl_cipher' AND value <> ''")
                    .isPresent();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            UPDATE items SET amount = NULL | MISSING_VALUE | column amount
            INSERT INTO items (id, name) VALUES (2, 'Private') | DUPLICATE_KEY | constraint name
            UPDATE items SET parent = 5 | MISSING_REFERENCE | constraint has_parent, table test1.items
            DELETE FROM items WHERE id = 1 | MISSING_REFERENCE | 1451
            UPDATE items SET amount = 300 | OUT_OF_RANGE | 1264
            SELECT 9223372036854775807 + id FROM items | OUT_OF_RANGE | 1690
            UPDATE items SET kind = 'Private' | INVALID_DATA | column kind
            UPDATE items SET day = '0000-00-00' | MISREAD_VALUE | 1292
            UPDATE items SET amount = 'x'' for column ''Private'' at row 1' | INVALID_DATA | column amount
            UPDATE items SET day = str_to_date('Private', '%Y') | INVALID_DATA | 1411
            UPDATE items SET name = 'Private and long' | INVALID_DATA | column name
            UPDATE items SET parent = 1 / 0 | INVALID_DATA | 1365
            SELECT (SELECT id FROM items) | TOO_MANY_ROWS | 1242
            UPDATE items SET amount = -1 | INVALID_DATA | constraint positive
            UPDATE items SET doc = 'Private' | INVALID_DATA | error
            UPDATE items SET name = json_extract('{', '$.a') | INVALID_DATA | invalid JSON
            UPDATE items SET narrow = '😀' | INVALID_DATA | column narrow
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'Column ''Private'' cannot be null' | INVALID_DATA | 1644
            SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 30001 | INVALID_DATA | 1644
            SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 50001 | INVALID_DATA | 1644
            SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 9001 | INVALID_DATA | 1644
            SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 1030 | INVALID_DATA | 1644
            SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 3100 | UNAVAILABLE | 3100
            SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 3101 | LASTING_CONFLICT | 3101
            SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 9002 | UNAVAILABLE | 9002
            SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 1213 | DEADLOCK | 1213
            SIGNAL SQLSTATE '45000' SET MYSQL_ERRNO = 1205 | LOCK_TIMEOUT | 1205
            INSERT INTO items (name) VALUES ('a') | NO_DEFAULT | column id
            INSERT INTO parts VALUES (2) | RECORD_OR_TABLE | 1526
            SELECT 'a' COLLATE utf8mb4_bin = 'a' COLLATE utf8mb4_general_ci | RECORD_OR_TABLE | 1267
            INSERT INTO counted VALUES (NULL) | UNAVAILABLE | auto_increment used up
            START TRANSACTION READ ONLY; DELETE FROM parts | UNAVAILABLE | 1792
            SELECT * FROM mysql.user | NO_PRIVILEGE | 1142
            CALL mysql.other() | NO_PRIVILEGE | 1370
            SELECT missing FROM items | MISCONFIGURED | column missing
            SELECT * FROM missing | MISCONFIGURED | table test1.missing
            USE test_missing | MISCONFIGURED | 1049
            CALL missing() | MISCONFIGURED | 1305
            SELEC 'Private' | RECORD_OR_TABLE | 1064
            INSERT INTO parts VALUES (1, 1) | MISCONFIGURED | 1136
            CREATE TABLE wide (id varchar(999) PRIMARY KEY) | MISCONFIGURED | 1071
            CREATE TABLE wide (id text PRIMARY KEY) | MISCONFIGURED | 1170
            UPDATE items SET twice = 1 | MISCONFIGURED | generated column
            SET time_zone = 'Private' | MISCONFIGURED | 1298
            XA START 'a'; CALL commits() | MISCONFIGURED | 1399
            """)
    void eachErrorHasItsCauseAndAMessageWithoutValues(String sql, FailureCause cause, String named)
            throws SQLException {
        try (Connection connection = connect()) {
            DatabaseException failure = failure(connection, sql);

            assertThat(failure.getMessage()).contains(named).doesNotContain("Private");
            assertThat(failure.reason()).as(failure.getMessage()).isEqualTo(cause);
        }
    }

    @Test
    void aSessionHasItsOwnSettingsWhateverTheServerAndTheUrlSay() throws SQLException {
        String options =
                "serverTimezone=Asia/Tokyo&characterEncoding=latin1&allowMultiQueries=true&sessionVariables=div_precision_increment=7";
        try (Connection connection = ConnectionFactory.connect(config(host(database), options))) {
            assertThat(connection.getMetaData().getURL()).startsWith(scheme);
            assertThat(MySqlSessions.isMariaDb(connection)).isEqualTo(version == MySqlVersion.MARIADB);
            assertThat(MySqlSessions.value(
                            connection, "concat_ws(' ', @@time_zone, @@lock_wait_timeout, @@div_precision_increment)"))
                    .isEqualTo("+00:00 10 7");
            assertThat(Sql.text(connection, "SELECT ?", "😀\\'\\n\\")).hasValue("😀\\'\\n\\");
            assertThat(failure(() -> Sql.run(connection, "DO 1; COMMIT")).sqlState())
                    .isEqualTo("1064");

            connection.setAutoCommit(false);
            String before = MySqlSessions.value(connection, "count(*) FROM parts");
            database.run("INSERT INTO parts VALUES (1)");
            assertThat(MySqlSessions.value(connection, "count(*) FROM parts")).isNotEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SET sql_mode = 'NO_BACKSLASH_ESCAPES'", "CALL restores_mode()"})
    void valuesArriveUnchangedWhateverModeTheDriverBelievesIn(String before) throws SQLException {
        database.run("SET sql_mode = 'NO_BACKSLASH_ESCAPES'; DROP PROCEDURE IF EXISTS restores_mode;"
                + " CREATE PROCEDURE restores_mode() SET sql_mode = @@sql_mode");
        String everyAscii =
                IntStream.range(0, 128).mapToObj(Character::toString).collect(Collectors.joining());
        try (Connection connection = connect()) {
            Sql.run(connection, "SET NAMES utf8mb4 COLLATE utf8mb4_unicode_ci");
            Sql.run(connection, before.isEmpty() ? "DO 0" : before);

            for (String text : List.of("C:\\new\\table", "\\'); DO 1; -- ?", "\"~😀\0\n\\", "", everyAscii)) {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                assertThat(Sql.texts(connection, "SELECT hex(?) /* ? */ UNION ALL SELECT hex(?)", text, bytes))
                        .containsOnly(HexFormat.of().withUpperCase().formatHex(bytes));
            }
            assertThat(Sql.text(connection, "SELECT nullif(?, '?')", "a\\b")).hasValue("a\\b");
        }
    }

    @Test
    void theFirstLoginWorksWithAFreshArchiveWhoseDriverLogsNoValue() throws Exception {
        String url = "jdbc:mysql://" + host(database) + "/" + database.name();

        assertThat(new ShippedDriverProbe(url, user(), PASSWORD).output())
                .contains("1062")
                .doesNotContain("Private");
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
        String problem = problems(config(host(database), "useSSL=false")).getOrDefault(DatabaseOptions.URL, "none");

        assertThat(problem).contains(version == MySqlVersion.MARIADB ? "none" : "allowPublicKeyRetrieval=true");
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
            users++;
            assertThat(failure(this::connect)).hasMessageContaining("login refused");
        }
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
                        config(host(database), "useSSL=true&verifyServerCertificate=true"),
                        config(host(replicaWithoutTls), "sslMode=REQUIRED"),
                        config(host(replicaWithoutTls), "requireSSL=true")))
                .allSatisfy(config -> assertThat(problems(config).get(DatabaseOptions.URL))
                        .contains("TLS failed", "name its authority"));
    }

    @Test
    void theFirstWritableHostIsUsedAlthoughTheUserCouldWriteToTheReplica() throws SQLException {
        try (TcpProxy down = new TcpProxy(database.server().port())) {
            down.disconnect();
            String hosts = host(replicaWithoutTls) + ",127.0.0.1:" + down.port();
            try (Connection connection = ConnectionFactory.connect(config(hosts + "," + host(database), ""))) {
                assertThat(MySqlSessions.value(connection, "@@port"))
                        .isEqualTo(Integer.toString(database.server().port()));
            }
            assertThat(problems(config(hosts, "")).get(DatabaseOptions.URL))
                    .contains("accepts no writes", "name the primary");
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
    void aServerInOfflineModeIsAnOutage() {
        if (version == MySqlVersion.MARIADB) {
            return; // it has no such mode
        }
        database.run("SET GLOBAL offline_mode = ON");
        try {
            DatabaseException failure = loginFailure(config(host(database), ""));
            assertThat(failure).hasMessageContaining("offline mode");
            assertThat(failure.reason()).isEqualTo(FailureCause.UNAVAILABLE);
        } finally {
            database.run("SET GLOBAL offline_mode = OFF");
        }
    }

    @Test
    void aServerThatBecomesReadOnlyOrEndsTheSessionIsUnavailable() throws SQLException {
        try (Connection connection = connect();
                PreparedStatement prepared = connection.prepareStatement("DO 1")) {
            database.run("SET GLOBAL read_only = 1");
            assertThat(failure(connection, "DELETE FROM parts").sqlState()).isEqualTo("1290");
            database.run("KILL " + MySqlSessions.value(connection, "connection_id()"));

            assertThat(List.of(
                            failure(connection, "DO 1; DO 1"), failure(connection, "DO 1"), failure(prepared::execute)))
                    .extracting(DatabaseException::reason)
                    .containsOnly(FailureCause.UNAVAILABLE);
        } finally {
            database.run("SET GLOBAL read_only = 0");
        }
    }

    /** MySQL refuses the write if it may use GTIDs; otherwise the rollback warns. */
    @Test
    void aTableWithoutTransactionsHasOneCauseOnBothServers() throws SQLException {
        boolean gtids = version != MySqlVersion.MARIADB;
        database.run(
                "CREATE TABLE old (n int) ENGINE=MyISAM" + (gtids ? "; SET GLOBAL enforce_gtid_consistency = ON" : ""));
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            DatabaseException failure = failure(() -> {
                statement.execute("INSERT INTO parts VALUES (1)");
                statement.execute("INSERT INTO old VALUES (1)");
                statement.execute("ROLLBACK");
                throw statement.getWarnings();
            });

            assertThat(failure.sqlState()).isEqualTo(gtids ? "1785" : "1196");
            assertThat(failure.reason()).isEqualTo(FailureCause.NO_ROLLBACK);
        } finally {
            database.run("DROP TABLE old" + (gtids ? "; SET GLOBAL enforce_gtid_consistency = DEFAULT" : ""));
        }
    }

    /** Routers and proxies answer in place of the server's greeting, and without a SQLSTATE. */
    @ParameterizedTest
    @ValueSource(ints = {2003, 9001, 1129, 7777})
    void anErrorInPlaceOfTheGreetingIsAnOutage(int number) throws Exception {
        try (ServerSocket router = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<DatabaseException> refused =
                    CompletableFuture.supplyAsync(() -> loginFailure(config("127.0.0.1:" + router.getLocalPort(), "")));
            try (Socket client = router.accept()) {
                client.getOutputStream()
                        .write(new byte[] {7, 0, 0, 0, -1, (byte) number, (byte) (number >> 8), 'd', 'o', 'w', 'n'});
                assertThat(refused.join().reason())
                        .as(refused.join().getMessage())
                        .isEqualTo(FailureCause.UNAVAILABLE);
            }
        }
    }

    private static DatabaseException loginFailure(ConnectionConfig config) {
        return SqlStateClassifier.beforeAnyRecord(
                DatabaseKind.MYSQL,
                "connecting",
                assertThrows(SQLException.class, () -> ConnectionFactory.connect(config)));
    }

    @Test
    void aUserAtTheLimitOfConnectionsWaits() throws SQLException {
        database.run("ALTER USER " + user() + " WITH MAX_CONNECTIONS_PER_HOUR 2");
        connect().close();

        assertThat(failure(this::connect)).hasMessageContaining("1226 (too many connections");
    }

    @Test
    void aLogOfStatementsIsRefusedByValidation() throws SQLException {
        database.run("SET GLOBAL binlog_format = 'STATEMENT'");
        try (Connection connection = connect()) {
            assertThat(problems(config(host(database), "")).get(DatabaseOptions.URL))
                    .contains("set binlog_format to ROW");
            assertThat(failure(connection, "DELETE FROM items").sqlState()).isEqualTo("1665");
        } finally {
            database.run("SET GLOBAL binlog_format = 'ROW'");
        }
    }

    @ParameterizedTest
    @CsvSource({"1,1,true", "2,1,false", "1,0,false"})
    void commitsAreDurableOnlyIfBothLogsAreSynced(int redoLog, int binaryLog, boolean durable) throws SQLException {
        database.run("SET GLOBAL innodb_flush_log_at_trx_commit = " + redoLog + ", GLOBAL sync_binlog = " + binaryLog);
        try (Connection connection = connect()) {
            assertThat(MySqlCatalog.isDurable(connection)).isEqualTo(durable);
        } finally {
            database.run("SET GLOBAL innodb_flush_log_at_trx_commit = 1, GLOBAL sync_binlog = 0");
        }
    }

    /** Each zero is escaped, so that even the smaller value passes the limit. */
    @ParameterizedTest
    @ValueSource(ints = {600_000, 20_000_000})
    void aValueAboveThePacketLimitIsInvalidAndNoOutage(int size) throws SQLException {
        try (Connection connection = connect();
                PreparedStatement update = connection.prepareStatement("UPDATE items SET bytes = ?")) {
            update.setBytes(1, new byte[size]);
            DatabaseException failure = failure(update::execute);

            assertThat(failure).hasMessageContaining("max_allowed_packet");
            assertThat(failure.reason()).isEqualTo(FailureCause.INVALID_DATA);
            assertThat(MySqlSessions.maxPacketBytes(connection)).isEqualTo(1 << 20);
        }
    }

    @Test
    void waitsAreLimitedAndASilentSessionLosesItsLocks() throws SQLException {
        String update = "UPDATE items SET amount = 0 WHERE id = 1";
        try (Connection silent = connect();
                Connection waiting = connect();
                Statement limited = waiting.createStatement()) {
            silent.setAutoCommit(false);
            Sql.run(silent, update);
            limited.setQueryTimeout(1);
            assertThat(failure(() -> limited.execute(update))).hasMessageContaining("timed out");
            assertThat(failure(waiting, "SELECT * FROM items FOR UPDATE NOWAIT").reason())
                    .isEqualTo(FailureCause.LOCK_TIMEOUT);
            MySqlSessions.limit(waiting, Duration.ofMillis(1), Duration.ZERO);
            assertThat(failure(waiting, update).sqlState()).isEqualTo("1205");

            MySqlSessions.limit(silent, Duration.ZERO, Duration.ofSeconds(1));
            database.run(update);
            assertThat(failure(silent::commit).reason()).isEqualTo(FailureCause.UNAVAILABLE);
        }
    }

    @Test
    void theLoserOfADeadlockIsToldSo() throws SQLException {
        try (Connection loser = connect();
                Connection winner = connect()) {
            loser.setAutoCommit(false);
            winner.setAutoCommit(false);
            Sql.run(loser, "SELECT * FROM items WHERE id = 1 FOR UPDATE");
            // the server rolls back the transaction with fewer changes
            Sql.run(winner, "INSERT INTO items (id) VALUES (2), (3), (4), (5), (6), (7)");
            CompletableFuture<DatabaseException> lost =
                    CompletableFuture.supplyAsync(() -> failure(loser, "DELETE FROM items WHERE id = 2"));
            Sql.run(winner, "SELECT * FROM items WHERE id = 1 FOR UPDATE");

            assertThat(lost.join().reason()).isEqualTo(FailureCause.DEADLOCK);
        }
    }

    /** Always with the shipped driver, because Oracle's takes no standard socket factory. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aWriteToAServerThatHasStoppedReadingEnds() throws SQLException {
        database.run("SET GLOBAL max_allowed_packet = 64 * 1024 * 1024");
        ConnectionConfig config = new ConnectionConfig(
                database.url(), Optional.of(user()), Optional.of(new Password(PASSWORD)), Map.of(), "test");
        try (Connection connection = ConnectionFactory.connect(config)) {
            connection.setNetworkTimeout(Runnable::run, 200);
            database.server().freeze();

            assertThat(failure(connection, "DO '" + "x".repeat(15_000_000) + "'")
                            .reason())
                    .isEqualTo(FailureCause.UNAVAILABLE);
        } finally {
            database.server().thaw();
            database.run("SET GLOBAL max_allowed_packet = 1024 * 1024");
        }
    }

    @Test
    void namesKeepTheirCaseAndTheirQuotes() throws SQLException {
        Database kind = Database.of(scheme);
        TableName table = kind.tableName(database.name() + ".`Odd ``?'; name`");
        try (Connection connection = connect()) {
            assertThat(kind.reasonNotCreatable(connection, table)).isEmpty();
            assertThat(kind.exists(connection, table)).isFalse();
            kind.create(connection, table, "CREATE TABLE IF NOT EXISTS " + table.sql() + " (id int) ENGINE=MyISAM");

            assertThat(database.rows("SHOW TABLES")).contains("Odd `?'; name");
            assertThat(MySqlCatalog.engineProblem(connection, table))
                    .get()
                    .asString()
                    .contains("MyISAM", "ENGINE=InnoDB");
            assertThat(kind.exists(connection, kind.tableName("items"))).isTrue();
            assertThat(kind.exists(connection, kind.tableName("Items")))
                    .isEqualTo(!database.rows("SELECT @@lower_case_table_names").contains("0"));
        }
    }

    @Test
    void bothServersDescribeDefaultsAndIndexesAlike() throws SQLException {
        try (Connection connection = connect()) {
            Sql.run(
                    connection,
                    "CREATE TABLE described (id int PRIMARY KEY, state varchar(9) NOT NULL DEFAULT '0', note varchar(9),"
                            + " KEY hidden (state, id) "
                            + (MySqlSessions.isMariaDb(connection) ? "IGNORED" : "INVISIBLE")
                            + ", UNIQUE KEY short (note(3)))");
            MySqlTableDescription table =
                    new MySqlTableDescription(connection, Database.of(scheme).tableName("described"));

            assertThat(table.columns())
                    .map(Column::defaultValue)
                    .containsExactly(Optional.empty(), Optional.of("0"), Optional.empty());
            assertThat(table.columns()).map(Column::isRequired).containsExactly(true, false, false);
            assertThat(table.indexes())
                    .containsExactly(
                            new Index("PRIMARY", true, true, List.of(new IndexPart("id", false))),
                            new Index("short", true, true, List.of(new IndexPart("note", true))),
                            new Index(
                                    "hidden",
                                    false,
                                    false,
                                    List.of(new IndexPart("state", false), new IndexPart("id", false))));
        }
    }

    @Test
    void aUserWhoMayNotCreateATableIsToldSo() throws SQLException {
        database.run("REVOKE CREATE ON " + database.name() + ".* FROM " + user());
        try (Connection connection = connect()) {
            assertThat(MySqlCatalog.reasonNotCreatable(
                            connection, Database.of(scheme).tableName("claims")))
                    .hasValue("the user may not create it there");
        }
    }

    @Test
    void aNamedLockExcludesOthersOnlyWhileItsWorkRuns() throws SQLException {
        NamedLock lock = new NamedLock(Database.of(scheme).tableName("items"));
        try (Connection one = connect();
                Connection other = connect()) {
            lock.run(one, () -> assertThat(lock.tryRun(other, () -> {})).isFalse());

            assertThat(lock.tryRun(other, () -> {})).isTrue();
        }
    }
}
