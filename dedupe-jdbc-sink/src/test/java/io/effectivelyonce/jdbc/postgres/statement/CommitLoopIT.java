package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.sink.testing.SinkRecords.PARTITION;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** The guarantees hold while the server commits each event, and flushes once for a message. */
@Sampled
class CommitLoopIT {
    private static final int EVENTS = 60;

    /** The event at which the loop waits while a test holds the lock. */
    private static final int HELD = 7;

    /** The code by which the protocol marks a request to cancel a statement. */
    private static final int CANCEL_REQUEST = 80_877_102;

    private static final String WAKE = "CREATE FUNCTION wake() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            + " PERFORM pg_notify('changes', ''); RETURN NULL; END $$;";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES + """
            ; CREATE TABLE seen (amount int, tx bigint DEFAULT txid_current(), at timestamptz DEFAULT now(),
                flushes text DEFAULT current_setting('synchronous_commit'),
                settings text DEFAULT concat_ws(' ', current_setting('transaction_isolation'), current_setting('TimeZone'),
                    current_setting('lock_timeout')));
            CREATE FUNCTION wait_if_held(int) RETURNS void LANGUAGE sql AS 'SELECT pg_advisory_xact_lock_shared($1)';
            CREATE FUNCTION seen() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                PERFORM wait_if_held(new.amount); INSERT INTO seen VALUES (new.amount); RETURN NULL; END $$;
            CREATE TRIGGER seen AFTER INSERT ON payments FOR EACH ROW EXECUTE FUNCTION seen()""");

    /** Each has its offset as its amount. */
    private static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> payment(n, id(n), n)).toList();
    }

    /** Nothing but the sink keeps an event from having a second effect. */
    private static JdbcSinkProperties setup(String dedupeMode) {
        return JdbcSinkProperties.payments(postgres)
                .set("statements.payment.sql", "INSERT INTO payments VALUES (md5(random()::text)::uuid, :amount)")
                .set("dedupe.mode", dedupeMode);
    }

    private static void assertAppliedOnceInOrder(IntStream amounts) {
        List<String> expected = amounts.mapToObj(Integer::toString).toList();
        assertThat(postgres.rows("SELECT unnest(string_to_array(trim(trail), ' ')) FROM accounts WHERE id = 1"))
                .isEqualTo(expected);
        assertThat(postgres.rows("SELECT amount FROM seen ORDER BY amount")).isEqualTo(expected);
    }

    private static Connection holdEvent() throws SQLException {
        Connection holder = postgres.connection();
        Sql.run(holder, "SELECT pg_advisory_lock(" + HELD + ")");
        return holder;
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void eachEventHasItsOwnTransactionWithTheSinksSettings(String dedupeMode) {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET default_transaction_isolation = 'serializable'");
        try (SinkTaskHarness task =
                setup(dedupeMode).set("db.timezone", "Asia/Tokyo").start()) {
            task.write(payments(0, EVENTS));
        }

        assertAppliedOnceInOrder(IntStream.range(0, EVENTS));
        assertThat(postgres.rows("SELECT count(DISTINCT tx), count(DISTINCT at), settings FROM seen GROUP BY settings"))
                .containsExactly(EVENTS + " " + EVENTS + " read committed Asia/Tokyo 0");
        assertThat(postgres.count("seen WHERE flushes = 'off'")).isGreaterThan(EVENTS / 2);
        assertThat(postgres.rows("SELECT next_offset FROM processed_offsets WHERE topic = 'orders'"))
                .containsExactly(Integer.toString(EVENTS));
    }

    @ParameterizedTest
    @CsvSource({"table, IMMEDIATE", "table, DEFERRED", "none, IMMEDIATE", "none, DEFERRED"})
    void rejectsOnlyFailedEventOfLoop(String dedupeMode, String checked) {
        postgres.run("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';"
                + " CREATE CONSTRAINT TRIGGER refuse AFTER INSERT ON payments INITIALLY " + checked
                + " FOR EACH ROW WHEN (new.amount % 20 = 13) EXECUTE FUNCTION refuse()");
        try (SinkTaskHarness task = setup(dedupeMode).start()) {
            task.write(payments(0, EVENTS));

            assertThat(task.deadLetters())
                    .extracting(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(13L, 33L, 53L);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(EVENTS - 3);
        }
        assertAppliedOnceInOrder(IntStream.range(0, EVENTS).filter(n -> n % 20 != 13));
    }

    @Test
    void losesNoEventThatHasNotified() throws SQLException {
        postgres.run(WAKE + "CREATE TRIGGER wake AFTER INSERT ON payments FOR EACH ROW EXECUTE FUNCTION wake()");
        try (SinkTaskHarness task = setup("table").start()) {
            task.write(payments(0, 2));
            try (Connection listener = holdEvent();
                    WalWriter frozen = new WalWriter(postgres)) {
                Sql.run(listener, "LISTEN changes");
                task.put(payments(2, EVENTS));
                postgres.awaitBlockedBackend();
                AtomicInteger notified = new AtomicInteger();
                PGConnection driver = listener.unwrap(PGConnection.class);
                await().pollInSameThread()
                        .until(() -> notified.addAndGet(driver.getNotifications().length) == HELD - 2);
                task.lose(PARTITION);
            }
        }
        assertAppliedOnceInOrder(IntStream.range(0, HELD));
    }

    /** The table "Other" has a trigger that notifies, and each case may make the sink reach it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            off | ALTER TABLE seen ADD other int REFERENCES "Other"
            on  | CREATE OR REPLACE FUNCTION hook() RETURNS void LANGUAGE sql AS 'SELECT pg_notify(''c'', ''x'')'
            on  | CREATE OR REPLACE FUNCTION hook() RETURNS void BEGIN ATOMIC SELECT pg_notify('c', ''); END
            on  | CREATE OR REPLACE FUNCTION hook() RETURNS void BEGIN ATOMIC DELETE FROM "Other"; END
            on  | CREATE OR REPLACE FUNCTION hook() RETURNS void LANGUAGE sql AS 'DELETE FROM "Other"'
            on  | CREATE OR REPLACE FUNCTION hook() RETURNS void LANGUAGE plpgsql AS 'BEGIN EXECUTE ''SELECT 1''; END'
            on  | CREATE RULE wake AS ON INSERT TO seen DO ALSO NOTIFY changes
            on  | ALTER TABLE "Other" ADD FOREIGN KEY (id) REFERENCES accounts ON UPDATE CASCADE
            """)
    void flushesEachEventOnlyIfItMayNotify(String flushes, String change) {
        postgres.run(WAKE
                + "CREATE TABLE \"Other\" (id int PRIMARY KEY); CREATE FUNCTION hook() RETURNS void LANGUAGE sql AS '';"
                + " CREATE TRIGGER wake AFTER UPDATE OR DELETE ON \"Other\" FOR EACH ROW EXECUTE FUNCTION wake();"
                + " CREATE OR REPLACE FUNCTION wait_if_held(int) RETURNS void LANGUAGE sql AS 'SELECT hook()'");
        postgres.run(change);
        try (SinkTaskHarness task = setup("table").start()) {
            task.write(payments(0, EVENTS));
        }
        assertThat(postgres.rows("SELECT min(flushes) FROM seen")).containsExactly(flushes);
    }

    @Test
    void aProcedureCannotCommitHalfOfAnEvent() {
        postgres.run("CREATE PROCEDURE early(int) LANGUAGE plpgsql AS 'BEGIN IF $1 = 5 THEN COMMIT; END IF; END'");
        try (SinkTaskHarness task = setup("table")
                .set("statements", "payment,early,balance")
                .set("statements.early.sql", "CALL early(:amount)")
                .start()) {
            task.put(payments(0, EVENTS)).awaitWaiting();
        }
        assertAppliedOnceInOrder(IntStream.range(0, 5));
    }

    @Test
    void noOffsetPassesARecordThatTheLoopHasNotReached() throws SQLException {
        postgres.run(
                "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.1); RETURN NULL; END';"
                        + " CREATE TRIGGER slow AFTER INSERT ON payments FOR EACH ROW WHEN (new.amount = 4) EXECUTE FUNCTION slow()");
        try (SinkTaskHarness task = setup("table").start()) {
            try (Connection holder = holdEvent()) {
                task.put(payments(0, EVENTS));
                postgres.awaitBlockedBackend();

                long stored = postgres.count(
                        "generate_series(1, (SELECT max(next_offset) FROM processed_offsets WHERE topic = 'orders'))");
                assertThat(stored).isBetween(5L, (long) HELD);
                assertThat(task.poll().committable()).isEqualTo(stored);
            }
            task.awaitOutcomes();
        }
        assertAppliedOnceInOrder(IntStream.range(0, EVENTS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void crashesLoseNoConfirmedEventAndTheOthersAreWrittenAgain(String dedupeMode) throws SQLException {
        try (SinkTaskHarness task = setup(dedupeMode).start()) {
            task.write(payments(0, 2));
            try (Connection holder = holdEvent();
                    WalWriter frozen = new WalWriter(postgres)) {
                task.put(payments(2, EVENTS));
                postgres.awaitBlockedBackend();
                assertThat(postgres.count("payments")).isEqualTo(HELD);
            }
            task.awaitOutcomes();
            try (WalWriter frozen = new WalWriter(postgres)) {
                task.write(payments(EVENTS, 2 * EVENTS));
            }
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2 * EVENTS);
        }
        assertAppliedOnceInOrder(IntStream.range(0, 2 * EVENTS));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aDuplicateIsConfirmedOnlyWhenTheOtherTasksCommitIsDurable(int duplicates) throws SQLException {
        try (SinkTaskHarness first = setup("table").start();
                SinkTaskHarness second = setup("table").start()) {
            first.write(payments(0, 2));
            second.write(payments(0, 2));
            try (Connection holder = holdEvent();
                    WalWriter frozen = new WalWriter(postgres)) {
                first.put(payments(2, EVENTS));
                postgres.awaitBlockedBackend();
                second.write(payments(2, 2 + duplicates));
                first.lose(PARTITION);
            }
            assertThat(second.count(Outcome.APPLIED)).isZero();
            assertThat(second.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("payments")).isGreaterThanOrEqualTo(2 + duplicates);
    }

    /** What Debezium reads is the log, and it gets only the part that is flushed. */
    @Test
    void logicalDecodingShowsNoRowThatACrashRemoves() throws SQLException {
        String changes = "pg_logical_slot_peek_changes('s', NULL, NULL) WHERE data LIKE 'table public.payments%'";
        postgres.run("SELECT pg_create_logical_replication_slot('s', 'test_decoding')");
        long decoded;
        try (SinkTaskHarness task = setup("table").start()) {
            task.write(payments(0, 2));
            try (Connection holder = holdEvent();
                    WalWriter frozen = new WalWriter(postgres)) {
                task.put(payments(2, EVENTS));
                postgres.awaitBlockedBackend();
                decoded = postgres.count(changes);
                task.lose(PARTITION);
            }
        }
        assertThat(decoded).isBetween(2L, postgres.count("payments"));
        postgres.run("SELECT pg_drop_replication_slot('s')");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void aLostConnectionRepeatsNoEventAlthoughTheServerGoesOn(String dedupeMode) throws SQLException {
        TcpProxy.Filter withoutCancelRequests = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                return length < 8 || ByteBuffer.wrap(bytes).getInt(4) != CANCEL_REQUEST;
            }
        };
        try (TcpProxy wire = new TcpProxy(postgres.server().port(), client -> withoutCancelRequests);
                SinkTaskHarness task = setup(dedupeMode)
                        .set("connection.url", postgres.server().jdbcUrl(wire.port(), postgres.name()))
                        .start()) {
            try (Connection holder = holdEvent()) {
                task.put(payments(0, EVENTS));
                postgres.awaitBlockedBackend();
                wire.cut();
                await().until(() -> postgres.blockedBackends().size() == 2);
            }
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertAppliedOnceInOrder(IntStream.range(0, EVENTS));
    }

    @Test
    void theNextOwnerOfAPartitionContinuesWhereTheLoopStops() throws SQLException {
        try (SinkTaskHarness first = setup("table").start();
                SinkTaskHarness next = setup("table").start()) {
            try (Connection holder = holdEvent()) {
                first.put(payments(0, EVENTS));
                postgres.awaitBlockedBackend();
                first.revoke(PARTITION);
                next.put(payments(0, EVENTS));
                await().until(() -> postgres.blockedBackends().size() == 2);
            }
            next.awaitOutcomes();
            assertThat(next.deadLetters()).isEmpty();
        }
        assertAppliedOnceInOrder(IntStream.range(0, EVENTS));
    }

    @Test
    void withoutClaimsTheLoopOfARevokedPartitionIsCancelled() throws SQLException {
        try (SinkTaskHarness task = setup("none").start();
                Connection holder = holdEvent()) {
            task.put(payments(0, EVENTS));
            postgres.awaitBlockedBackend();
            task.revoke(PARTITION);
            await().until(() -> postgres.blockedBackends().isEmpty());
        }
        assertAppliedOnceInOrder(IntStream.range(0, HELD));
    }

    @Test
    void severalTasksWithTheSameRecordsApplyEachOnce() {
        try (SinkTaskHarness one = setup("table").start();
                SinkTaskHarness two = setup("table").start();
                SinkTaskHarness three = setup("table").start()) {
            List<SinkTaskHarness> tasks = List.of(one, two, three);
            for (int from = 0; from < 300; from += 30) {
                for (SinkTaskHarness task : tasks) {
                    task.put(payments(from, from + 30));
                }
            }
            tasks.forEach(SinkTaskHarness::awaitOutcomes);
            assertThat(tasks).allSatisfy(task -> assertThat(task.deadLetters()).isEmpty());
        }
        assertAppliedOnceInOrder(IntStream.range(0, 300));
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void severalWritersStoreTheOffsetOfEachPartition(String dedupeMode) {
        postgres.run("ALTER TABLE payments ADD CHECK (amount % 20 <> 13)");
        try (SinkTaskHarness task = setup(dedupeMode).set("writers", "2").start()) {
            task.write(IntStream.range(0, EVENTS)
                    .mapToObj(n -> SinkRecords.at(
                            new TopicPartition("orders", n % 3),
                            SinkRecords.keyed("key " + n, payment(n / 3, id(n), n))))
                    .toList());
            assertThat(task.deadLetters()).hasSize(3);
        }
        assertThat(postgres.rows("SELECT count(*), count(DISTINCT amount) FROM seen"))
                .containsExactly("57 57");
        assertThat(postgres.rows("SELECT next_offset FROM processed_offsets WHERE topic = 'orders'"))
                .containsExactly("20", "20", "20");
    }

    @Test
    void anEventIsNotAppliedIfItsClaimMayHaveExpiredDuringTheMessage() throws SQLException {
        List<SinkRecord> records = IntStream.range(0, EVENTS)
                .mapToObj(n -> SinkRecords.event(
                        n, id(n), "Paid", Map.of("account", 1, "amount", n, "at", "2020-01-01T00:00:00Z")))
                .toList();
        try (SinkTaskHarness task = setup("table")
                .set("event.time.from", "value.at")
                .set("dedupe.table.layout", "daily")
                .set(
                        "dedupe.retention.ms",
                        Long.toString(Duration.ofDays(36_500).toMillis()))
                .set("behavior.on.too.old", "skip")
                .start()) {
            try (Connection holder = holdEvent()) {
                task.put(records);
                postgres.awaitBlockedBackend();
                postgres.run("UPDATE processed_events_horizon SET forgotten_before = '2020-01-02'");
            }
            task.awaitOutcomes();
            assertThat(task.count(Outcome.FILTERED)).isEqualTo(EVENTS - HELD - 1);
        }
        assertAppliedOnceInOrder(IntStream.rangeClosed(0, HELD));
    }
}
