package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.types.Password;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings, time limits and locks of a session. */
abstract class AbstractMySqlSessionsIT extends MySqlFixture {
    AbstractMySqlSessionsIT(Servers servers) {
        super(servers);
    }

    @Test
    void aSessionHasItsOwnSettingsWhateverTheServerAndTheUrlSay() throws SQLException {
        String options =
                "serverTimezone=Asia/Tokyo&characterEncoding=latin1&allowMultiQueries=true&sessionVariables=div_precision_increment=7";
        try (Connection connection = ConnectionFactory.connect(config(host(database), options))) {
            assertThat(connection.getMetaData().getURL()).startsWith(scheme);
            assertThat(MySqlSessions.isMariaDb(connection)).isEqualTo(version.isMariaDb());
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
    void aLogOfStatementsIsRefusedByValidation() throws SQLException {
        database.run("SET GLOBAL binlog_format = 'STATEMENT'");
        try (Connection connection = connect()) {
            assertThat(problems(config(host(database), "")).get(DatabaseCheck.OF_SERVER))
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

    /** Always with the shipped driver, because Oracle's takes no standard socket factory. */
    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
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
    void aNamedLockExcludesOthersOnlyWhileItsWorkRuns() throws SQLException {
        NamedLock lock = new NamedLock(Database.of(scheme).tableName("items"));
        try (Connection one = connect();
                Connection other = connect()) {
            lock.run(one, () -> assertThat(lock.tryRun(other, () -> {})).isFalse());

            assertThat(lock.tryRun(other, () -> {})).isTrue();
        }
    }
}
