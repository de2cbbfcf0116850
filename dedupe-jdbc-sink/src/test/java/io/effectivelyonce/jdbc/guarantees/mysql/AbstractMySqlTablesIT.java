package io.effectivelyonce.jdbc.guarantees.mysql;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What validation and the task refuse, and the upkeep of the sink's own tables. */
public abstract class AbstractMySqlTablesIT extends SuitePart {
    protected AbstractMySqlTablesIT(ServerUnderTest server) {
        super(server);
    }

    private void assertRefused(JdbcSinkProperties setup, String option, String reason) {
        assertThat(setup.problems()).containsOnlyKeys(option).asString().contains(reason);
        assertThatThrownBy(() -> {
                    try (SinkTaskHarness task = setup.start()) {
                        task.write(paidDaysAgo(1, 1, 0));
                    }
                })
                .hasMessageContaining(reason);
    }

    private void createOwnTables(JdbcSinkProperties setup) {
        assertThat(setup.problems()).isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(paidDaysAgo(0, 0, 0));
        }
        await().until(() -> server.otherSessions().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dedupe.table.layout | daily                                         | Set it to plain
            db.timezone         | Europe/Berlin                                 | CONVERT_TZ
            statements.one.sql  | INSERT IGNORE INTO payments VALUES (1, 1)     | ON DUPLICATE KEY UPDATE id = id
            statements.one.sql  | REPLACE INTO payments VALUES (1, 1)           | counts a changed row twice
            statements.one.sql  | INSERT Old SELECT :amount                     | InnoDB
            statements.one.sql  | UPDATE accounts a JOIN Old o SET o.n = 1      | InnoDB
            statements.one.sql  | UPDATE (accounts AS a, `Old`) SET n = 1       | InnoDB
            statements.one.sql  | UPDATE accounts SET missing = :amount         | missing
            statements.one.sql  | INSERT /*! IGNORE */ INTO payments VALUES (1) | plain SQL
            statements.one.sql  | UPDATE accounts SET balance = 1--:amount      | write a space
            statements.one.sql  | DELETE FROM accounts WHERE id = ?             | name the parameter
            statements.one.sql  | CREATE TABLE t (n int)                        | a statement starts with
            """)
    void whatHasNoSafeEquivalentIsRefusedWithTheWayOut(String option, String value, String reason) {
        db.run("CREATE TABLE Old (n int) ENGINE=MyISAM");
        assertRefused(keepingTenDays().set("statements.one.rows", "one").set(option, value), option, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            events  | dedupe  | MODIFY event_id varchar(36) CHARSET latin1               | set event.id.type=text
            events  | dedupe  | MODIFY consumer varchar(255) COLLATE utf8mb4_general_ci  | different values as equal
            events  | dedupe  | DROP PRIMARY KEY, ADD PRIMARY KEY (event_id(8), consumer) | whole columns
            events  | dedupe  | ENGINE=MyISAM                                            | not an InnoDB table
            offsets | offsets | ADD UNIQUE (topic, next_offset)                          | no other unique key
            """)
    void aTableThatMayMergeOrKeepRowsIsRefused(String table, String option, String change, String reason) {
        createOwnTables(server.counting());
        db.run("ALTER TABLE processed_" + table + " " + change);

        assertRefused(server.counting(), option + ".table.name", reason);
    }

    @Test
    void aBinaryLogOfStatementsIsRefused() {
        db.run("SET GLOBAL binlog_format = 'STATEMENT'");
        try {
            assertRefused(server.counting(), "connection.validate", "binlog_format");
        } finally {
            db.run("SET GLOBAL binlog_format = 'ROW'");
        }
    }

    @Test
    void aUserNeedsOnlyTheDocumentedPrivileges() {
        JdbcSinkProperties setup = server.counting().set("dedupe.table.name", db.name() + ".Claims");
        createOwnTables(setup);
        db.run(
                "CREATE USER sink IDENTIFIED BY 'secret'; GRANT SELECT ON Claims TO sink; GRANT SELECT, UPDATE ON accounts TO sink;"
                        + " GRANT SELECT, INSERT, UPDATE ON processed_offsets TO sink");
        assertRefused(
                setup.set("connection.user", "sink").set("connection.password", "secret"),
                "dedupe.table.name",
                "lacks INSERT");

        db.run("GRANT INSERT ON Claims TO sink");
        try (SinkTaskHarness task = setup.start()) {
            task.write(payments(0, 3));
        }
        assertThat(balance()).isEqualTo("3");
    }

    @Test
    void aClaimThatTheTableRefusesIsNoDuplicate() {
        createOwnTables(server.counting());
        db.run(
                "ALTER TABLE processed_events PARTITION BY LIST COLUMNS (consumer) (PARTITION one VALUES IN ('payments'))");
        try (SinkTaskHarness task =
                server.counting().set("dedupe.consumer", "other").start()) {
            assertThatThrownBy(() -> task.write(payments(0, 2))).hasMessageContaining("1526");
            assertThat(task.committable()).isZero();
        }
    }

    @Test
    void oldClaimsOfThisConsumerAreDeletedWithoutWaitingForOpenOnes() throws SQLException {
        createOwnTables(keepingTenDays());
        db.run(claims(2_000, "payments", 30, 30)
                + claims(1, "other", 30, 30)
                + claims(1, "payments", 3, 3)
                + claims(1, "payments", 30, 0));
        db.run("UPDATE processed_events_horizon SET forgotten_before = '2000-01-01'");
        try (Connection writer = db.connection();
                Statement open = writer.createStatement()) {
            writer.setAutoCommit(false);
            open.execute(claims(20, "payments", 0, 0));
            try (SinkTaskHarness task = keepingTenDays().start()) {
                await().until(() -> db.count("processed_events") == 4);
                assertThatThrownBy(() -> task.write(paidDaysAgo(1, 1, 30))).hasMessageContaining("no longer kept");
            }
        }
    }

    private static String claims(int count, String consumer, int eventAge, int claimAge) {
        String row = "('%s', random_bytes(16), current_date - INTERVAL %d DAY, now() - INTERVAL %d DAY)"
                .formatted(consumer, eventAge, claimAge);
        return "INSERT INTO processed_events VALUES " + String.join(",", Collections.nCopies(count, row)) + ";";
    }

    @Test
    void theCommandFindsPreviewsDismissesAndForgetsWhatTheTaskClaims() {
        try (SinkTaskHarness task = keepingTenDays().start();
                SinkInspector<?> inspector = new JdbcInspector.Provider()
                        .inspect(keepingTenDays()
                                .set("statements.one.sql", "INSERT INTO payments VALUES (:event.id, :amount)")
                                .config())) {
            Instant before = Instant.now();
            task.write(paidDaysAgo(0, 0, 1));
            assertThat(inspector.lookUp(List.of(paidDaysAgo(0, 0, 1), paidDaysAgo(1, 1, 5), paidDaysAgo(2, 2, 20))))
                    .extracting(Evidence::finding)
                    .containsExactly(Finding.APPLIED, Finding.NOT_APPLIED, Finding.STOPS_TASK);
            Effect effect =
                    inspector.preview(paidDaysAgo(1, 7, 0)).orElseThrow().get(0);
            assertThat(effect.values().values()).containsExactly(id(7).toString(), "7");
            assertThat(effect.remark()).contains("one statement for many rows");

            DedupeTable claims = inspector.table().orElseThrow();
            claims.dismiss(id(1).toString(), paidDaysAgo(1, 1, 5));
            claims.removeClaim(id(0).toString(), before);
            assertThat(task.write(paidDaysAgo(1, 1, 5), paidDaysAgo(2, 0, 1)).count(Outcome.DUPLICATE))
                    .isEqualTo(2);

            claims.removeClaim(id(0).toString(), Instant.now());
            task.write(paidDaysAgo(3, 0, 1));
        }
        assertThat(balance()).isEqualTo("2");
    }

    /** The supported servers parse all of the sink's SQL, so a trigger raises the error of an older server. */
    @Test
    void blamesNoRecordForOwnSyntax() {
        db.run("""
                CREATE TABLE orders (v text);
                CREATE TRIGGER old BEFORE INSERT ON orders FOR EACH ROW IF new.v = 'b' THEN SIGNAL SQLSTATE '42000'
                    SET MYSQL_ERRNO = 1064, MESSAGE_TEXT = 'You have an error in your SQL syntax near private'; END IF""");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task =
                        server.rows().set("insert.mode", "insert").start()) {
            task.put(texts("a", "b", "c", "d"));
            await().until(() -> log.text().contains("MySQL 8.0.33 or MariaDB 10.11"));

            assertThat(task.poll().deadLetters()).isEmpty();
            assertThat(log.text()).doesNotContain("private");
        }
        assertThat(db.rows("SELECT v FROM orders")).containsExactly("a");
    }

    @Test
    void rejectsInvalidSearchTextOfTrigger() {
        db.run("""
                CREATE TABLE orders (v text, matches int);
                CREATE TABLE articles (name text, FULLTEXT (name));
                INSERT INTO articles VALUES ('chair');
                CREATE TRIGGER search BEFORE INSERT ON orders FOR EACH ROW
                    SET new.matches = (SELECT count(*) FROM articles WHERE MATCH (name) AGAINST (new.v IN BOOLEAN MODE))""");
        try (SinkTaskHarness task = server.rows().set("insert.mode", "insert").start()) {
            assertThat(task.write(texts("chair", "+-(", "table")).deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.error()).hasMessageContaining("1064"));
        }
        assertThat(db.count("orders")).isEqualTo(2);
    }

    private static List<SinkRecord> texts(String... values) {
        return IntStream.range(0, values.length)
                .mapToObj(n -> SinkRecords.row(n, null, SinkRecords.fields("v", values[n])))
                .toList();
    }
}
