package io.effectivelyonce.jdbc.integration.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the retention of claims on PostgreSQL alone. What holds on every database is in {@code AbstractRetentionIT}.
 */
class PostgresRetentionIT {
    private static final LocalTime SHORTLY_BEFORE_MIDNIGHT = LocalTime.of(23, 56);

    /** The cleaner gives up if another session holds a lock, and retries after a minute. */
    private static final Duration CLEANED = Duration.ofMinutes(3);

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private LocalDate today;

    /** Ensures that no test runs past midnight. */
    @BeforeEach
    void waitForMidnightIfItIsNear() {
        await().atMost(Duration.ofMinutes(10))
                .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(SHORTLY_BEFORE_MIDNIGHT));
        today = LocalDate.now(ZoneOffset.UTC);
    }

    /** Claims are kept for ten days. */
    private static JdbcSinkProperties keeping(String layout) {
        return JdbcSinkProperties.payments(postgres)
                .set("dedupe.table.layout", layout)
                .set("event.time.from", "value.at")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()));
    }

    private static SinkRecord paid(long offset, int n, int daysAgo) {
        return event(
                offset,
                id(n),
                "Paid",
                Map.of(
                        "account",
                        1,
                        "amount",
                        n,
                        "at",
                        Instant.now().minus(Duration.ofDays(daysAgo)).toString()));
    }

    /** An earlier task has created the claims table and a claim of yesterday, and has ended. */
    private static void claimedBefore(String layout) {
        try (SinkTaskHarness task = keeping(layout).start()) {
            task.write(paid(0, 1, 1));
        }
        awaitEndOfUpkeep();
    }

    /**
     * When a task stops, its cleaner thread may still be running. Until it ends, it may drop a partition that the test
     * has just added and not yet filled, and the cleaner of the next task waits a minute for its lock.
     */
    private static void awaitEndOfUpkeep() {
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("dedupe-jdbc-sink-retention-")));
    }

    private static List<String> amounts() {
        return postgres.rows("SELECT amount FROM payments ORDER BY amount");
    }

    private static String balance() {
        return postgres.rows("SELECT balance FROM accounts WHERE id = 1").get(0);
    }

    private static long millis(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
    }

    @Test
    void partitionsAndTablesAreFoundIfBackslashesInStringsAreEscapes() {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET standard_conforming_strings = off;"
                + " CREATE TABLE orders (place serial, account int, amount int, at text)");
        claimedBefore("daily");
        try (SinkTaskHarness task = keeping("daily").start();
                SinkTaskHarness rows = JdbcSinkProperties.rows(postgres)
                        .set("insert.mode", "insert")
                        .set("name", "rows")
                        .set("dedupe.mode", "none")
                        .start()) {
            task.write(paid(1, 2, 1));
            rows.write(paid(0, 3, 1));
        }
        assertThat(amounts()).containsExactly("1", "2");
        assertThat(postgres.rows("SELECT amount FROM orders")).containsExactly("3");
    }

    /** Version 0.7.0 rejected seconds, so it has claimed such an event only after its time was corrected to text. */
    @Test
    void findsClaimsOfEventsWithEpochSeconds() {
        JdbcSinkProperties sink = keeping("daily").set("dedupe.retention.ms", "-1");
        try (SinkTaskHarness task = sink.start()) {
            task.write(paidAt(0, 1, "2024-03-04T23:59:59.999999999Z"), paidAt(1, 2, 1_709_596_799L));
        }
        assertThat(postgres.rows("SELECT event_day FROM processed_events"))
                .containsExactlyInAnyOrder("2024-03-04", "1970-01-20");

        try (SinkTaskHarness task = sink.start()) {
            task.write(
                    paidAt(2, 1, new BigDecimal("1709596799.999999999")),
                    paidAt(3, 2, 1_709_596_799L),
                    paidAt(4, 3, new BigDecimal("1709596800.000000000")));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(2);
        }
        assertThat(amounts()).containsExactly("1", "2", "3");
    }

    private static SinkRecord paidAt(long offset, int n, Object time) {
        return event(offset, id(n), "Paid", Map.of("account", 1, "amount", n, "at", time));
    }

    /** The partition of a day. */
    private static String partition(LocalDate day) {
        return "processed_events_" + day.format(DateTimeFormatter.BASIC_ISO_DATE);
    }

    private static List<String> partitions() {
        return postgres.rows("SELECT inhrelid::regclass::text FROM pg_inherits"
                + " WHERE inhparent = 'processed_events'::regclass ORDER BY 1");
    }

    @Test
    void textIdsAreStoredInDailyPartitionsToo() {
        JdbcSinkProperties texts = keeping("daily")
                .set("event.id.type", "text")
                .set("statements.payment.sql", "INSERT INTO payments VALUES (:event.id::uuid, :amount)");
        for (int round = 0; round < 2; round++) {
            try (SinkTaskHarness task = texts.start()) {
                task.write(paid(0, 1, 1), paid(1, 2, 2));
            }
        }
        assertThat(balance()).isEqualTo("3");
    }

    @Test
    void idsOfVersionSevenNeedNoOtherTime() {
        long millis = Instant.now().minus(Duration.ofDays(2)).toEpochMilli();
        UUID old = new UUID(millis << 16 | 0x7000, 0x8000_0000_0000_0000L);
        try (SinkTaskHarness task =
                keeping("daily").set("event.time.from", "uuidv7").start()) {
            task.write(event(0, old, "Paid", Map.of("account", 1, "amount", 5)));
            task.write(event(1, id(1), "Paid", Map.of("account", 1, "amount", 7)));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("version 7");
        }
        assertThat(partitions()).contains(partition(today.minusDays(2)));
    }

    @Test
    void withoutARetentionDaysOfAnyAgeGetTheirPartition() {
        try (SinkTaskHarness task =
                keeping("daily").without("dedupe.retention.ms").start()) {
            task.write(
                    paid(0, 1, 4_000),
                    paid(1, 2, -3),
                    paid(2, 3, 0),
                    event(3, id(4), "Paid", Map.of("account", 1, "amount", 4)));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("event.time.from");
        }
        assertThat(amounts()).containsExactly("1", "2", "3");
        assertThat(partitions()).contains(partition(today.minusDays(4_000)), partition(today.plusDays(3)));
    }

    @Test
    void tasksThatNeedTheSameDayAtTheSameTimeShareItsPartition() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        List<Throwable> problems = new ArrayList<>();
        for (int task = 0; task < 4; task++) {
            Thread thread = new Thread(() -> {
                try (SinkTaskHarness run = keeping("daily").start()) {
                    for (int n = 0; n < 8; n++) {
                        run.write(paid(n, n, n));
                    }
                } catch (Throwable e) {
                    synchronized (problems) {
                        problems.add(e);
                    }
                }
            });
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(problems).isEmpty();
        assertThat(balance()).isEqualTo("28");
    }

    @Test
    void aNewPartitionDoesNotWaitForAnOpenTransaction() throws SQLException {
        try (SinkTaskHarness task = keeping("daily").start()) {
            task.write(paid(0, 1, 1));
            try (Connection writer = postgres.connection();
                    Statement insert = writer.createStatement()) {
                writer.setAutoCommit(false);
                insert.execute(
                        "INSERT INTO processed_events VALUES ('other', '" + id(9) + "', '" + today.minusDays(1) + "')");
                task.write(paid(1, 2, 6));
            }
        }
        assertThat(amounts()).containsExactly("1", "2");
    }

    @Test
    void oldPartitionsAreDroppedAndTheNextOnesCreated() {
        claimedBefore("daily");
        LocalDate old = today.minusDays(30);
        LocalDate young = today.minusDays(31);
        for (LocalDate day : List.of(old, young)) {
            postgres.run("CREATE TABLE " + partition(day) + " PARTITION OF processed_events FOR VALUES FROM ('" + day
                    + "') TO ('" + day.plusDays(1) + "')");
        }
        postgres.run("INSERT INTO processed_events VALUES ('payments', '" + id(8) + "', '" + old
                + "', now() - interval '25 hours'), ('payments', '" + id(9) + "', '" + young + "', now())");
        try (SinkTaskHarness task = keeping("daily").start()) {
            await().atMost(CLEANED).until(() -> !partitions().contains(partition(old)));
            assertThat(partitions())
                    .contains(partition(young), partition(today), partition(today.plusDays(2)))
                    .contains(partition(today.minusDays(1)));
            await().until(() -> task.metric("claims-oldest-ms").equals(millis(young)));
            assertThat(task.metric("claims-horizon-ms").longValue()).isGreaterThan(millis(young));
            task.write(paid(1, 1, 1));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
    }

    @Test
    void aPartitionThatIsInUseIsLeftAloneAndWritersContinue() throws SQLException {
        claimedBefore("daily");
        LocalDate old = today.minusDays(30);
        postgres.run("CREATE TABLE " + partition(old) + " PARTITION OF processed_events FOR VALUES FROM ('" + old
                + "') TO ('" + old.plusDays(1) + "')");
        try (Connection reader = postgres.connection();
                Statement look = reader.createStatement()) {
            reader.setAutoCommit(false);
            look.execute("SELECT count(*) FROM processed_events");
            try (SinkTaskHarness task = keeping("daily").start()) {
                await().until(() -> Pattern.compile("lock timeout\n.*STATEMENT:  DROP TABLE " + partition(old))
                        .matcher(Files.readString(postgres.server().log()))
                        .find());
                task.write(paid(1, 2, 1));
                assertThat(task.metric("claims-oldest-ms")).isEqualTo(millis(old));
                assertThat(task.metric("claims-horizon-ms").longValue()).isGreaterThan(millis(old));
            }
        }
        assertThat(partitions()).contains(partition(old));
        awaitEndOfUpkeep();
        try (SinkTaskHarness task = keeping("daily").start()) {
            await().atMost(CLEANED).until(() -> !partitions().contains(partition(old)));
            await().until(() -> task.metric("claims-oldest-ms").longValue() > millis(old));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void oldClaimsOfThisConsumerAreDeletedInBatches() {
        claimedBefore("plain");
        postgres.run("INSERT INTO processed_events SELECT who, gen_random_uuid(), current_date - days,"
                + " now() - interval '1 day' * days FROM unnest('{payments,other}'::text[]) AS who,"
                + " unnest('{3,30}'::int[]) AS days, generate_series(1, 12500)");
        postgres.run("INSERT INTO processed_events VALUES ('payments', '" + id(9) + "', current_date - 30, now())");
        try (SinkTaskHarness task = keeping("plain").start()) {
            await().atMost(CLEANED)
                    .until(() -> postgres.count(
                                    "processed_events WHERE consumer = 'payments' AND event_day < current_date - 20")
                            == 1);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("processed_events")).isEqualTo(1 + 3 * 12_500 + 1);
    }
}
