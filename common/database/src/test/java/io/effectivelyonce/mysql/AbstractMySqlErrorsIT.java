package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cause that each error of the server or the driver gets. */
abstract class AbstractMySqlErrorsIT extends MySqlFixture {
    AbstractMySqlErrorsIT(Servers servers) {
        super(servers);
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
            INSERT INTO counted VALUES (NULL) | UNAVAILABLE | auto_increment exhausted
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
    void aServerInOfflineModeIsAnOutage() {
        if (version.isMariaDb()) {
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
        boolean gtids = !version.isMariaDb();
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
}
