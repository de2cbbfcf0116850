package io.effectivelyonce.jdbc.integration.locks;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.postgres.claims.PostgresTransactionStarter;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Four tasks reduce the stock of 200 hot articles in random order, and a fifth of the events is delivered to another
 * task too. {@code -Dhot.events} is the number of events for each task.
 */
@Sampled
class HotKeysIT {
    private static final int TASKS = 4;
    private static final int ARTICLES = 200;
    private static final int EVENTS = Integer.getInteger("hot.events", 2_000);
    private static final long ALL = (long) TASKS * EVENTS;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void tables() {
        postgres.run("CREATE TABLE stock (sku int PRIMARY KEY, quantity bigint NOT NULL);"
                + "CREATE TABLE bookings (event_id uuid PRIMARY KEY);"
                + "INSERT INTO stock SELECT sku, 0 FROM generate_series(0, " + (ARTICLES - 1) + ") AS sku");
    }

    private static JdbcSinkProperties stock() {
        return JdbcSinkProperties.payments(postgres)
                .set("statements", "take")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .without("statements.balance.sql")
                .without("statements.balance.when.in")
                .set("batch.size", "500")
                .set(
                        "statements.take.sql",
                        "UPDATE stock SET quantity = quantity - :item.quantity WHERE sku = :item.sku")
                .set("statements.take.for.each", "value.lines")
                .set("statements.take.rows", "one")
                .set("statements.take.order.by", "item.sku");
    }

    @Test
    void sortedRunsOfOneStatementGiveExactSumsAndNoDeadlock() throws InterruptedException {
        run(stock());
        assertThat(deadlocks()).isZero();
    }

    @Test
    void sumsSingleStatementsWithoutDeadlock() throws InterruptedException {
        run(stock().set("statements", "booking,take")
                .set("statements.booking.sql", "INSERT INTO bookings VALUES (:event.id)")
                .set("batch.order", "statement"));
        assertThat(postgres.count("bookings")).isEqualTo(ALL);
        assertThat(deadlocks()).isZero();
    }

    @Test
    void statementsOnIndependentTablesNeedNoOptionToAvoidDeadlocks() throws InterruptedException {
        run(stock().set("statements", "booking,take")
                .set("statements.booking.sql", "INSERT INTO bookings VALUES (:event.id)")
                .without("statements.take.order.by")
                .set("linger.ms", "200"));

        assertThat(postgres.count("bookings")).isEqualTo(ALL);
        assertThat(deadlocks()).isZero();
    }

    /** The events lock their two rows in any order, so even single events could deadlock. */
    @Test
    void finishesUnsortedEventsWithSeveralRows() throws InterruptedException {
        run(unsortedStock());
    }

    private static JdbcSinkProperties unsortedStock() {
        return stock().without("statements.take.order.by")
                .set(
                        "statements.take.sql",
                        "UPDATE stock SET quantity = quantity - :item.quantity WHERE sku IN (:item.sku)");
    }

    /**
     * The batch locks rows 4 to 1 and then meets row 0, which the application holds. The application can then lock row
     * 4 without a deadlock. The number of transactions that wrote the first four rows tells the loop from halving.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            statement | transaction.per.event | auto  | 4
            statement | transaction.per.event | never | 2
            statement | dedupe.mode           | none  | 2
            statement | offsets.mode          | none  | 2
            table     | dedupe.mode           | none  | 2
            table     | transaction.per.event | auto  | 4
            """)
    void backsOffToApplication(String mode, String option, String value, int transactions) throws SQLException {
        // The sink can't sort rows if it may change a second unique key.
        postgres.run("ALTER TABLE stock ADD code int UNIQUE");
        JdbcSinkProperties sink = mode.equals("table")
                ? JdbcSinkProperties.rows(postgres)
                        .set("table.name.format", "stock")
                        .set("insert.mode", "upsert")
                        .set("pk.mode", "record_value")
                        .set("behavior.on.unmatched", "reject")
                        .set("pk.fields", "sku")
                : JdbcSinkProperties.oneStatement(postgres)
                        .set(
                                "statements.one.sql",
                                "UPDATE stock SET quantity = quantity + :quantity, code = :code WHERE sku = :sku");
        List<SinkRecord> records = IntStream.range(0, 5)
                .mapToObj(n -> SinkRecords.row(n, null, Map.of("sku", 4 - n, "quantity", 1, "code", n)))
                .toList();

        try (SinkTaskHarness task = sink.set(option, value).start();
                Connection application = postgres.connection()) {
            application.setAutoCommit(false);
            Sql.run(application, "SELECT FROM stock WHERE sku = 0 FOR UPDATE");
            task.put(records);
            await().until(() -> postgres.count("stock WHERE quantity = 1") == 4);
            Sql.run(application, "SELECT FROM stock WHERE sku = 4 FOR UPDATE NOWAIT");
            assertThat(task.metric("waiting").intValue()).isZero();
            application.commit();

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
            assertThat(task.metric("batches-given-way-total").longValue()).isPositive();
        }
        assertThat(postgres.count("stock WHERE quantity = 1")).isEqualTo(5);
        assertThat(postgres.rows("SELECT DISTINCT xmin::text FROM stock WHERE sku BETWEEN 1 AND 4"))
                .hasSize(transactions);
    }

    /** One transaction has written both rows, so the batch was repeated whole. */
    @Test
    void repeatsWholeBatchAfterOtherTasksBatch() throws SQLException {
        JdbcSinkProperties sink = stock().set("batch.size", "2").set("linger.ms", "20000");
        String consumer =
                JdbcSinkConfig.of(sink.config()).claims().orElseThrow().consumer();
        String turns = "pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'";
        try (SinkTaskHarness task = sink.start();
                Connection otherTask = postgres.connection()) {
            Sql.run(otherTask, "BEGIN; SELECT FROM stock WHERE sku = 0 FOR UPDATE");
            Sql.text(otherTask, "SELECT " + PostgresTransactionStarter.CONSUMER_LOCK, consumer);
            task.put(IntStream.range(0, 2)
                    .mapToObj(n -> SinkRecords.row(n, null, Map.of("lines", List.of(Map.of("sku", n, "quantity", 1)))))
                    .toList());
            await().until(() -> postgres.count(turns) == 1);
            Sql.run(otherTask, "COMMIT");
            task.awaitOutcomes();
        }
        assertThat(postgres.rows("SELECT DISTINCT xmin::text FROM stock WHERE quantity = -1"))
                .hasSize(1);
    }

    /** The other task never ends its turn, so the second batch is written only if it takes none. */
    @Test
    void endsTurnsWithinTenSeconds() throws SQLException {
        Map<String, String> config =
                stock().set("batch.size", "2").set("linger.ms", "20000").config();
        String consumer = JdbcSinkConfig.of(config).claims().orElseThrow().consumer();
        List<SinkRecord> records = IntStream.range(0, 4)
                .mapToObj(n -> SinkRecords.row(n, null, Map.of("lines", List.of(Map.of("sku", n, "quantity", 1)))))
                .toList();
        SteppedClock clock = new SteppedClock(Duration.ZERO);
        try (SinkTaskHarness task = SinkTaskHarness.start(clock::newTask, config);
                Connection otherTask = postgres.connection()) {
            Sql.run(otherTask, "BEGIN; SELECT FROM stock WHERE sku = 0 FOR UPDATE");
            task.put(records.subList(0, 2));
            await().until(() -> task.metric("batches-given-way-total").intValue() > 0);
            Sql.run(otherTask, "COMMIT AND CHAIN");
            task.awaitOutcomes();
            Sql.text(otherTask, "SELECT " + PostgresTransactionStarter.CONSUMER_LOCK, consumer);

            clock.skip(Duration.ofSeconds(10));
            task.write(records.subList(2, 4));
        }
        assertThat(postgres.rows(
                        "SELECT count(*), count(DISTINCT xmin::text) FROM stock WHERE sku > 1 AND quantity = -1"))
                .containsExactly("2 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "never"})
    void waitsForTurnBeyondLockTimeout(String transactionPerEvent) throws SQLException {
        JdbcSinkProperties sink = unsortedStock()
                .set("transaction.per.event", transactionPerEvent)
                .set("connection.options", "-c lock_timeout=100");
        String consumer =
                JdbcSinkConfig.of(sink.config()).claims().orElseThrow().consumer();
        Map<String, Object> order =
                Map.of("lines", List.of(Map.of("sku", 1, "quantity", 1), Map.of("sku", 0, "quantity", 1)));
        String longWaits = "pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'"
                + " AND query_start < now() - interval '300 ms'";

        try (SinkTaskHarness task = sink.start();
                Connection otherTask = postgres.connection()) {
            Sql.run(otherTask, "BEGIN; SET LOCAL lock_timeout = '7s'; SELECT FROM stock WHERE sku = 0 FOR UPDATE");
            Sql.text(otherTask, "SELECT " + PostgresTransactionStarter.CONSUMER_LOCK, consumer);
            assertThat(Sql.text(otherTask, "SHOW lock_timeout")).hasValue("7s");
            task.put(IntStream.range(0, 4)
                    .mapToObj(n -> SinkRecords.row(n, null, order))
                    .toList());
            await().until(() -> postgres.count(longWaits) == 1);
            assertThat(task.metric("waiting").intValue()).isZero();
            Sql.run(otherTask, "COMMIT");

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(postgres.count("stock WHERE quantity = -4")).isEqualTo(2);
    }

    /**
     * A batch that has a trigger, or is configured to wait for locks, can lose a deadlock. Another session holds the
     * batch up until the application waits.
     */
    @ParameterizedTest
    @CsvSource({"true, transaction.per.event, never", "false, behavior.on.lock, wait"})
    void repeatsBatchAfterDeadlock(boolean hasTrigger, String option, String value) throws Exception {
        if (hasTrigger) {
            postgres.run(JdbcSinkProperties.triggerOn("stock"));
        }
        List<SinkRecord> records = IntStream.of(2, 3, 10)
                .mapToObj(sku ->
                        SinkRecords.row(sku, null, Map.of("lines", List.of(Map.of("sku", sku, "quantity", 1)))))
                .toList();

        try (SinkTaskHarness task = stock().set(option, value).start();
                Connection application = postgres.connection();
                Connection other = postgres.connection()) {
            Sql.run(application, "BEGIN; SET deadlock_timeout = '5min'; SELECT FROM stock WHERE sku = 10 FOR UPDATE");
            Sql.run(other, "BEGIN; SELECT FROM stock WHERE sku = 3 FOR UPDATE");
            task.put(records);
            postgres.awaitBlockedBackend();
            FutureTask<Integer> request = new FutureTask<>(
                    () -> Sql.execute(application, "SELECT FROM stock WHERE sku = 2 FOR UPDATE; COMMIT"));
            new Thread(request).start();
            await().until(() -> postgres.blockedBackends().size() == 2);
            Sql.run(other, "COMMIT");
            request.get();

            assertThat(task.awaitOutcomes().metric("deadlocks-total")).isEqualTo(1L);
            assertThat(task.metric("batches-given-way-total")).isEqualTo(1L);
        }
        assertThat(postgres.count("stock WHERE quantity = -1")).isEqualTo(3);
    }

    private static void run(JdbcSinkProperties setup) throws InterruptedException {
        long before = System.nanoTime();
        long[] expected = new long[ARTICLES];
        List<List<SinkRecord>> logs = logs(expected);
        List<Throwable> problems = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = new ArrayList<>();
        for (List<SinkRecord> log : logs) {
            Thread thread = new Thread(() -> {
                try (SinkTaskHarness task = setup.start()) {
                    for (int at = 0; at < log.size(); at += 500) {
                        task.put(log.subList(at, Math.min(log.size(), at + 500)));
                    }
                    task.awaitOutcomes(Duration.ofMinutes(5));
                    assertThat(task.deadLetters()).isEmpty();
                } catch (Throwable e) {
                    problems.add(e);
                }
            });
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(problems).isEmpty();
        List<String> sums = new ArrayList<>();
        for (int sku = 0; sku < ARTICLES; sku++) {
            sums.add(sku + " " + -expected[sku]);
        }
        assertThat(postgres.rows("SELECT sku, quantity FROM stock ORDER BY sku"))
                .isEqualTo(sums);
        assertThat(postgres.count("processed_events")).isEqualTo(ALL);
        System.out.printf(
                "%d tasks, %d events, %d deliveries, %d hot articles: every sum exact, %d deadlocks, %d s%n",
                TASKS,
                ALL,
                logs.stream().mapToInt(List::size).sum(),
                ARTICLES,
                deadlocks(),
                Duration.ofNanos(System.nanoTime() - before).toSeconds());
    }

    private static List<List<SinkRecord>> logs(long[] expected) {
        Random random = new Random(Long.getLong("seed", 22));
        List<List<SinkRecord>> logs = new ArrayList<>();
        for (int task = 0; task < TASKS; task++) {
            logs.add(new ArrayList<>());
        }
        for (int n = 0; n < TASKS * EVENTS; n++) {
            int first = random.nextInt(ARTICLES);
            int second = (first + 1 + random.nextInt(ARTICLES - 1)) % ARTICLES;
            int quantity = 1 + random.nextInt(9);
            expected[first] += quantity;
            expected[second] += 1;
            Map<String, Object> value = Map.of(
                    "lines", List.of(Map.of("sku", first, "quantity", quantity), Map.of("sku", second, "quantity", 1)));
            add(logs, n % TASKS, n, value);
            if (random.nextInt(5) == 0) {
                add(logs, random.nextInt(TASKS), n, value);
            }
        }
        return logs;
    }

    /** Each task has its own partition, because with a shared one they would wait for each other's row of offsets. */
    private static void add(List<List<SinkRecord>> logs, int task, int n, Object value) {
        List<SinkRecord> log = logs.get(task);
        log.add(SinkRecords.at(new TopicPartition("orders", task), event(log.size(), id(n), "Taken", value)));
    }

    private static long deadlocks() {
        return Long.parseLong(postgres.rows("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()")
                .get(0));
    }
}
