package io.effectivelyonce.jdbc.guarantees.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.PARTITION;
import static io.effectivelyonce.sink.testing.SinkRecords.at;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.keyed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.proxy.RecordingProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.HeldRecords;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.TableFiles;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code preserve.key.order=true}, a dead letter holds its key, and all other keys continue. */
public abstract class AbstractKeyOrderIT extends SuitePart {
    private static final String BAD = "12,50";

    protected AbstractKeyOrderIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void createLines() {
        db.run("CREATE TABLE entries (n int PRIMARY KEY, account int NOT NULL, amount int NOT NULL, balance int)");
    }

    private JdbcSinkProperties wallets() {
        return server.payments().set("preserve.key.order", "true");
    }

    /** An account's key is its number, and each event has the id of its offset. */
    private static SinkRecord paid(int offset, int account, Object amount) {
        return paid(offset, id(offset), account, amount);
    }

    private static SinkRecord paid(int offset, UUID id, int account, Object amount) {
        Map<String, Object> value = SinkRecords.fields("n", offset, "account", account, "amount", amount);
        return keyed("account-" + account, SinkRecords.event(offset, id, "Paid", value));
    }

    /** The conversion fails, because a statement's field is missing. */
    private static SinkRecord withoutAmount(int offset, int account) {
        return keyed("account-" + account, SinkRecords.event(offset, id(offset), "Paid", Map.of("account", account)));
    }

    private List<String> trails() {
        return db.rows("SELECT rtrim(trail) FROM accounts ORDER BY id");
    }

    /** Returns the offset of each dead letter, and for a follower also the coordinates that its reason names. */
    private static List<String> deadLetters(SinkTaskHarness task) {
        return task.deadLetters().stream()
                .map(letter -> {
                    String[] around = letter.error().getMessage().split(RecordException.FOLLOWS, -1);
                    return letter.record().originalKafkaOffset()
                            + (around.length == 1 ? "" : " behind " + around[1].split(" ", -1)[0]);
                })
                .toList();
    }

    private void withHolds(Consumer<HeldRecords> action) {
        try (SinkInspector<?> inspector =
                new JdbcInspector.Provider().inspect(wallets().config())) {
            action.accept(inspector.heldRecords().orElseThrow());
        }
    }

    private List<HeldRecord> held() {
        List<HeldRecord> held = new ArrayList<>();
        withHolds(holds -> held.addAll(holds.open()));
        return held;
    }

    private static List<Outcome> writeInCli(JdbcSinkProperties sink, TaskPurpose purpose, SinkRecord... records) {
        try (SinkInspector<?> inspector = new JdbcInspector.Provider().inspect(sink.config());
                DetachedTask task = inspector.startTask(purpose)) {
            return List.of(records).stream()
                    .map(record -> task.write(record, Duration.ofMinutes(1)).outcome())
                    .toList();
        }
    }

    /** A statement whose query reads the time takes the commit loop on PostgreSQL. */
    @ParameterizedTest
    @CsvSource({"plain,1", "plain,3", "query,1", "table,1"})
    void holdsOnlyTheKeyOfABadRecord(String form, String writers) {
        JdbcSinkProperties sink = switch (form) {
            case "plain" -> server.statement("INSERT INTO entries (n, account, amount) VALUES (:n, :account, :amount)");
            case "query" ->
                server.statement("INSERT INTO entries (n, account, amount, balance) VALUES (:n, :account,"
                        + " :amount, (SELECT max(id) FROM accounts WHERE now() IS NOT NULL))");
            default -> server.rows().set("table.name.format", "entries");
        };
        sink.set("preserve.key.order", "true").set("writers", writers);
        List<SinkRecord> records = IntStream.range(0, 200)
                .mapToObj(n -> paid(n, n % 10, n == 53 ? BAD : n))
                .toList();
        try (SinkTaskHarness task = sink.start()) {
            task.write(records);

            assertThat(db.rows("SELECT count(*), max(n) FROM entries WHERE account = 3"))
                    .containsExactly("5 43");
            assertThat(db.count("entries WHERE account <> 3")).isEqualTo(180);
            assertThat(deadLetters(task)).hasSize(15).startsWith("53", "63 behind orders:0:53");
            assertThat(task.committable()).isEqualTo(200);
            assertThat(task.metric("held-records").longValue()).isEqualTo(15);

            List<SinkRecord> repair = new ArrayList<>(List.of(paid(53, 3, 53)));
            held().stream().skip(1).forEach(follower -> repair.add(records.get((int) follower.offset())));
            assertThat(writeInCli(sink, TaskPurpose.REPAIR, repair.toArray(SinkRecord[]::new)))
                    .containsOnly(Outcome.APPLIED);
            task.write(paid(200, 3, 1));
        }
        assertThat(db.count("entries")).isEqualTo(201);
        assertThat(db.count("held_records")).isZero();
    }

    @Test
    void rejectsAnUnconvertedRecordInItsTurn() {
        try (SinkTaskHarness task = wallets().start()) {
            task.write(
                    paid(0, 1, 10),
                    paid(1, 2, BAD),
                    withoutAmount(2, 2),
                    withoutAmount(3, 1),
                    paid(4, 1, 20),
                    paid(5, 2, 30));

            assertThat(deadLetters(task))
                    .containsExactlyInAnyOrder(
                            "1", "2 behind orders:0:1", "5 behind orders:0:1", "3", "4 behind orders:0:3");
        }
        assertThat(trails()).containsExactly("10", "");
    }

    @Test
    void holdsTheKeyOfARecordThatIsTooOld() {
        JdbcSinkProperties sink =
                keepingTenDays().set("behavior.on.too.old", "reject").set("preserve.key.order", "true");
        try (SinkTaskHarness task = sink.start()) {
            task.write(keyed("a", paidDaysAgo(0, 0, 1)));
            db.run("DELETE FROM processed_events_horizon; INSERT INTO processed_events_horizon (consumer,"
                    + " forgotten_before) VALUES ('payments', "
                    + server.pick("current_date - 10", "current_date - INTERVAL 10 DAY") + ")");
            task.write(
                    keyed("a", paidDaysAgo(1, 1, 30)),
                    keyed("a", paidDaysAgo(2, 2, 1)),
                    keyed("b", paidDaysAgo(3, 3, 1)));

            assertThat(deadLetters(task)).containsExactly("1", "2 behind orders:0:1");
            assertThat(task.metric("too-old-total").longValue()).isEqualTo(1);
        }
        assertThat(balance()).isEqualTo("2");
    }

    @Test
    void keepsAHoldThroughARestartAndInAnotherPartition() {
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(0, 1, BAD));
            assertThat(deadLetters(task)).containsExactly("0");
        }
        try (SinkTaskHarness task = wallets().start()) {
            task.write(at(new TopicPartition(PARTITION.topic(), 1), paid(0, id(7), 1, 10)));
            task.write(at(new TopicPartition("refunds", 0), paid(0, id(8), 1, 20)));

            assertThat(deadLetters(task)).containsExactly("0 behind orders:0:0");
        }
        assertThat(trails()).containsExactly("20", "");
        assertThat(held())
                .extracting(HeldRecord::partition, HeldRecord::isWaiting)
                .containsExactly(tuple(0, false), tuple(1, true));
    }

    @Test
    void appliesTheFollowersInAReplayAfterACorrectedEvent() {
        FakeCluster cluster = new FakeCluster().append(paid(0, 1, 10), paid(1, 1, BAD), paid(2, 1, 30), paid(3, 1, 40));
        try (SinkTaskHarness task = wallets().start(cluster, 0)) {
            task.awaitOutcomes();
            cluster.append(paid(4, id(1), 1, 20), paid(5, 1, 50));
            task.awaitOutcomes();
            assertThat(deadLetters(task))
                    .containsExactly("1", "2 behind orders:0:1", "3 behind orders:0:1", "5 behind orders:0:2");
            assertThat(trails()).containsExactly("10 20", "");
        }
        try (SinkTaskHarness task = wallets().start(cluster, 0)) {
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(trails()).containsExactly("10 20 30 40 50", "");
        assertThat(held()).isEmpty();
    }

    @Test
    void reportsAFollowerOnceThroughAReplay() {
        FakeCluster cluster = new FakeCluster().append(paid(0, 1, BAD), paid(1, 1, 20), paid(2, 1, 30));
        try (SinkTaskHarness task = wallets().start(cluster, 0)) {
            task.awaitOutcomes();
            assertThat(task.deadLetters()).hasSize(3);
        }
        // This is what a crash between the row and the dead letter leaves.
        db.run("UPDATE held_records SET reported = false WHERE record_offset = 2");

        try (SinkTaskHarness task = wallets().start(cluster, 0)) {
            task.awaitOutcomes();
            assertThat(deadLetters(task)).containsExactly("0", "2 behind orders:0:0");
        }
        assertThat(held()).extracting(HeldRecord::offset).containsExactly(0L, 1L, 2L);
    }

    @Test
    void holdsNothingForDuplicatesFilteredOrKeylessRecords() {
        SinkRecord filtered = keyed("account-1", SinkRecords.event(3, id(3), "Viewed", Map.of()));
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(0, 1, 10), paid(1, 1, BAD), paid(2, id(0), 1, 10), filtered);
            task.write(keyed(null, paid(4, 2, BAD)), keyed(null, paid(5, 2, 20)));

            assertThat(deadLetters(task)).containsExactly("1", "4");
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        assertThat(held()).extracting(HeldRecord::offset).containsExactly(1L);
        assertThat(trails()).containsExactly("10", "20");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void holdsNoRepairedKeyAgainInAReplay(boolean hasId) {
        SinkRecord bad = hasId ? withoutAmount(0, 1) : paid(0, null, 1, 10);
        FakeCluster cluster = new FakeCluster().append(bad);
        try (SinkTaskHarness task = wallets().start(cluster, 0)) {
            task.awaitOutcomes();
            assertThat(task.deadLetters()).hasSize(1);
        }
        writeInCli(wallets(), TaskPurpose.REPAIR, paid(0, 1, 10));
        withHolds(holds -> holds.open().forEach(holds::close));

        try (SinkTaskHarness task = wallets().start(cluster.append(paid(1, 1, 20)), 0)) {
            task.awaitOutcomes();
            assertThat(deadLetters(task)).isEqualTo(hasId ? List.of() : List.of("0"));
        }
        assertThat(trails()).containsExactly("10 20", "");
    }

    @Test
    void holdsNothingForADismissedRecordFromBeforeTheOption() {
        FakeCluster cluster = new FakeCluster().append(paid(0, null, 1, 10));
        try (SinkTaskHarness task = wallets().start()) {
            task.write(at(new TopicPartition("refunds", 0), paid(0, id(9), 2, 5)));
        }
        withHolds(holds -> holds.close(paid(0, null, 1, 10)));

        try (SinkTaskHarness task = wallets().start(cluster.append(paid(1, 1, 20)), 0)) {
            task.awaitOutcomes();
            assertThat(deadLetters(task)).containsExactly("0");
        }
        assertThat(trails()).containsExactly("20", "5");
    }

    @Test
    void holdsAgainAfterTheDatabaseHasLostTheHold() {
        FakeCluster cluster = new FakeCluster().append(paid(0, 2, 5));
        try (SinkTaskHarness task = wallets().start(cluster, 0)) {
            task.awaitOutcomes();
            db.run("CREATE TABLE backup AS SELECT * FROM processed_offsets");
            cluster.append(paid(1, 1, BAD));
            task.awaitOutcomes();
            db.run("BEGIN; DELETE FROM held_records; DELETE FROM processed_offsets;"
                    + " INSERT INTO processed_offsets SELECT * FROM backup; COMMIT");
            cluster.append(paid(2, 1, 20));
            task.awaitOutcomes();

            assertThat(deadLetters(task)).containsExactly("1", "1", "2 behind orders:0:1");
        }
        assertThat(trails()).containsExactly("", "5");
    }

    @Test
    void refusesToReplaceTheTableOnceAKeyWasHeld() {
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(0, 1, 10));
        }
        // Like a backup from before the option, this database has offsets, and has never held a key.
        db.run("DROP TABLE held_records");
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(1, 1, BAD));
            assertThat(deadLetters(task)).containsExactly("1");
        }
        db.run("DROP TABLE held_records");

        try (SinkTaskHarness task = wallets().start()) {
            assertThat(task.awaitFailureAt(paid(2, 1, 20))).hasMessageContainingAll("held_records", "would overtake");
        }
        assertThat(trails()).containsExactly("10", "");

        String refusal = wallets().problems().get("holds.table.name").get(0);
        db.run(refusal.substring(refusal.indexOf("CREATE TABLE")));
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(2, 1, 20));
        }
        assertThat(trails()).containsExactly("10 20", "");
    }

    @Test
    void stopsAtTheLimitUntilRecordsAreRepaired() {
        JdbcSinkProperties sink = wallets().set("holds.max.records", "2");
        FakeCluster cluster =
                new FakeCluster().append(paid(0, 1, BAD), paid(1, 1, 20), paid(2, 2, 5), paid(3, 1, 30), paid(4, 2, 6));
        for (int start = 0; start < 2; start++) {
            try (SinkTaskHarness task = sink.start(cluster, 0)) {
                assertThat(task.awaitFailure()).hasMessageContainingAll("offset 3", "holds.max.records");
                assertThat(task.deadLetters()).isNotEmpty();
            }
            assertThat(trails()).containsExactly("", "5");
        }
        writeInCli(sink, TaskPurpose.REPAIR, paid(0, 1, 10), paid(1, 1, 20));

        try (SinkTaskHarness task = sink.start(cluster, 3)) {
            task.awaitOutcomes();
        }
        assertThat(trails()).containsExactly("10 20 30", "5 6");
    }

    @Test
    void limitsBlockedKeysButNotBusyKeyToTenThousand() {
        int limit = 10_000;
        try (SinkTaskHarness task = wallets().start()) {
            task.write(IntStream.range(0, limit + 2)
                    .mapToObj(n -> paid(n, 1, n == 0 ? BAD : 1))
                    .toList());
            task.write(paid(limit + 2, 2, 5));
            assertThat(task.deadLetters()).hasSize(limit + 2);
        }
        assertThat(trails()).containsExactly("", "5");

        // Each waiting record gets a key of its own, so that one more key reaches the limit.
        db.run("UPDATE held_records SET key_hash = record_offset WHERE record_offset > 3");
        try (SinkTaskHarness task = wallets().start()) {
            task.write(withoutAmount(limit + 3, 3), paid(limit + 4, 1, 1));
            assertThat(task.deadLetters()).hasSize(2);
            assertThat(task.awaitFailureAt(withoutAmount(limit + 5, 4)))
                    .hasMessageContainingAll("10000 keys are blocked", "holds.max.records");
        }
        try (SinkTaskHarness task = wallets().set("holds.max.records", "100000").start()) {
            assertThat(task.write(withoutAmount(limit + 5, 4)).deadLetters()).hasSize(1);
        }
    }

    @Test
    void refusesToOvertakeAHoldWithoutTheOption() {
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(0, 1, BAD));
            assertThat(task.deadLetters()).hasSize(1);
        }
        JdbcSinkProperties overtaking = server.payments().set("topics", "orders");
        assertThat(overtaking.problems()).containsOnlyKeys("preserve.key.order");
        assertThat(overtaking.problems().get("preserve.key.order").get(0)).contains("orders:0:0");
        assertThat(server.payments()
                        .without("topics")
                        .set("topics.regex", "ord.*")
                        .problems())
                .containsKey("preserve.key.order");
        assertThat(server.payments().set("topics", "refunds").problems()).doesNotContainKey("preserve.key.order");
        assertThat(wallets().set("topics", "orders").problems()).isEmpty();
        try (SinkTaskHarness task = server.payments().start()) {
            assertThat(task.awaitFailureAt(paid(1, 1, 20)))
                    .hasMessageContainingAll("preserve.key.order is false", "orders:0:0");
        }
        assertThat(writeInCli(wallets(), TaskPurpose.SKIP, paid(1, 1, 20))).containsExactly(Outcome.REJECTED);
        assertThat(held()).hasSize(1);

        writeInCli(wallets(), TaskPurpose.REPAIR, paid(0, 1, 10));
        assertThat(overtaking.problems()).isEmpty();
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(paid(1, 1, 20));
        }
        assertThat(trails()).containsExactly("10 20", "");
    }

    @Test
    void ignoresAnotherTableOfTheSameNameWithoutTheOption() {
        db.run("CREATE TABLE held_records (id int)");
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(paid(0, 1, 10));
        }
        assertThat(balance()).isEqualTo("10");
        assertThat(wallets().problems()).containsOnlyKeys("holds.table.name");
    }

    @Test
    void sendsNoStatementForHoldsWhileNoKeyIsHeld() {
        try (RecordingProxy proxy = new RecordingProxy(db.server().port());
                SinkTaskHarness task = wallets()
                        .set("connection.url", server.url(proxy.port()))
                        .start()) {
            task.write(paid(0, 1, 10));
            assertThat(proxy.sent()).anyMatch(message -> message.contains("held_records"));
            int before = proxy.sent().size();

            task.write(paid(1, 1, 20)).write(paid(2, 1, 30), paid(3, 2, 40));

            assertThat(proxy.sent().stream().skip(before))
                    .isNotEmpty()
                    .noneMatch(message -> message.contains("held_records"));
        }
    }

    @Test
    void createsTheTableOfTheFile() throws IOException, SQLException {
        try (SinkTaskHarness task = wallets().start()) {
            task.write(paid(0, 1, 10));
        }
        try (Connection connection = db.connection()) {
            TableFiles.of(db.url(), "held-records").assertSameAsTablesIn(connection);
        }
    }

    @Test
    void holdsKeysWithTheGrantsOfTheFile() throws IOException {
        JdbcSinkProperties sink = server.onTableFiles(wallets(), "claims", "offsets", "held-records");
        db.run("GRANT SELECT, UPDATE ON accounts TO " + db.name() + "; GRANT INSERT ON payments TO " + db.name());
        assertThat(sink.problems()).isEmpty();

        try (SinkTaskHarness task = sink.start()) {
            task.write(paid(0, 1, BAD), paid(1, 1, 20));
            task.write(paid(2, id(0), 1, 10)).write(paid(3, 1, 30));
            assertThat(deadLetters(task)).containsExactly("0", "1 behind orders:0:0", "3 behind orders:0:1");
        }
    }
}
