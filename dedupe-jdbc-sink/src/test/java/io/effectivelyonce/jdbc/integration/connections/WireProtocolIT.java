package io.effectivelyonce.jdbc.integration.connections;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.keyed;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.proxy.RecordingProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.HeldRecords;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The messages that the sink sends to the server. */
class WireProtocolIT {
    /** Only the careful claim contains this. */
    private static final String CAREFUL = "ON CONFLICT (event_id, consumer) DO NOTHING";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    /** Lingers, so that records that are written together become one batch even on a busy machine. */
    private static SinkTaskHarness startOver(RecordingProxy wire) {
        return JdbcSinkProperties.payments(postgres)
                .set("connection.url", "jdbc:postgresql://127.0.0.1:" + wire.port() + "/" + postgres.name())
                .set("linger.ms", "100")
                .start();
    }

    private static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> payment(n, id(n), 1)).toList();
    }

    @Test
    void isolationTimeoutsAndClaimsAreSentInOneMessage() throws IOException {
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = startOver(wire)) {
            // The first record of a topic is preceded by transactions for the stored options.
            task.write(payments(0, 1));
            int before = wire.sent().size();
            task.write(payments(1, 5));
            assertThat(wire.sent().stream().skip(before))
                    .filteredOn(message -> message.contains("SET TRANSACTION"))
                    .isNotEmpty()
                    .allMatch(message -> message.contains("BEGIN")
                            && message.contains("READ COMMITTED")
                            && message.contains("statement_timeout")
                            && message.contains("INSERT INTO \"processed_events\""));
            assertThat(wire.sent()).noneMatch(message -> message.contains("SET SESSION"));
        }
    }

    @Test
    void differentStatementsOfABatchAreSentTogetherAndKeepTheirOrder() throws IOException {
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = startOver(wire)) {
            task.write(payments(0, 1));
            int before = wire.sent().size();
            task.write(payments(1, 1_001));
            assertThat(wire.sent().size() - before).isLessThan(200);
        }
        assertThat(postgres.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("1001");
    }

    @Test
    void theCheckForAlteredTablesIsSentWithCommit() throws IOException {
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = startOver(wire)) {
            task.write(payments(0, 1));
            int before = wire.sent().size();
            task.write(payments(1, 6));
            assertThat(wire.sent().subList(before, wire.sent().size()))
                    .filteredOn(message -> message.contains("pg_publication_rel"))
                    .isNotEmpty()
                    .allMatch(message -> message.contains("COMMIT\0"));
        }
        assertThat(postgres.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("6");
    }

    private static List<String> claims(RecordingProxy wire, int from) {
        return wire.sent().subList(from, wire.sent().size()).stream()
                .filter(message -> message.contains("INSERT INTO \"processed_events\""))
                .toList();
    }

    @Test
    void claimsAreOptimisticUntilADuplicateAndCarefulAfterwards() throws IOException {
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = startOver(wire)) {
            task.write(payments(0, 5));
            assertThat(claims(wire, 0)).isNotEmpty().allMatch(message -> message.contains(CAREFUL));

            int before = wire.sent().size();
            task.write(payments(5, 10));
            assertThat(claims(wire, before)).isNotEmpty().noneMatch(message -> message.contains(CAREFUL));

            before = wire.sent().size();
            task.write(payment(10, id(9), 1), payment(11, id(11), 1));
            assertThat(claims(wire, before)).last().asString().contains(CAREFUL);

            before = wire.sent().size();
            task.write(payments(12, 14));
            assertThat(claims(wire, before)).allMatch(message -> message.contains(CAREFUL));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
        assertThat(postgres.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("13");
    }

    /** A fallback whose constraint is never violated costs no round trip either, although its table has a trigger. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sendsNoAdditionalMessageUnlessAFallbackResponds(boolean hasFallback) throws IOException {
        BiConsumer<String, String> contains =
                (message, part) -> assertThat(message).contains(part);
        postgres.run("CREATE TABLE declines (amount int); " + JdbcSinkProperties.triggerOn("declines"));
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port())) {
            JdbcSinkProperties setup = JdbcSinkProperties.oneStatement(postgres)
                    .set("statements.one.sql", "INSERT INTO payments VALUES (:event.id, :amount)")
                    .set("connection.url", "jdbc:postgresql://127.0.0.1:" + wire.port() + "/" + postgres.name())
                    .set("linger.ms", "100");
            if (hasFallback) {
                setup.set("statements", "one,decline")
                        .set("statements.decline.on.constraint", "another")
                        .set("statements.decline.sql", "INSERT INTO declines VALUES (:amount)");
            }
            try (SinkTaskHarness task = setup.start()) {
                task.write(payments(0, 4));
                int before = wire.sent().size();
                task.write(payments(4, 8));
                assertThat(fromClaimToCommit(wire, before))
                        .zipSatisfy(List.of("processed_events", "lock_timeout", "INTO payments", "COMMIT"), contains);

                before = wire.sent().size();
                task.write(payment(8, id(8), 987_654_321));
                assertThat(task.deadLetters()).hasSize(1);
                assertThat(wire.sent().stream().skip(before))
                        .filteredOn(message -> message.contains("987654321"))
                        .as("the messages with the rejected amount")
                        .hasSize(1);
            }
        }
    }

    @Test
    void blocksAKeyWithFewMessages() throws IOException {
        int keys = 50;
        List<SinkRecord> invalid = invalidPayments(keys + 1);
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = keepingOrder()
                        .set("connection.url", "jdbc:postgresql://127.0.0.1:" + wire.port() + "/" + postgres.name())
                        .start()) {
            task.write(invalid.get(0));
            int before = wire.sent().size();
            task.write(invalid.subList(1, keys + 1));

            assertThat(task.deadLetters()).hasSize(keys + 1);
            List<String> sent = wire.sent();
            // The margin of one message per key is for the transactions that only store offsets.
            assertThat((sent.size() - before) / keys).isLessThanOrEqualTo(14);
        }
    }

    @Test
    void repeatsTheRemovalOfReleasedRowsAfterADeadlock() {
        try (SinkTaskHarness task = keepingOrder().start()) {
            task.write(invalidPayments(2));
        }
        try (SinkInspector<?> inspector =
                new JdbcInspector.Provider().inspect(keepingOrder().config())) {
            HeldRecords holds = inspector.heldRecords().orElseThrow();
            List<HeldRecord> blocking = holds.open();
            postgres.run("""
                INSERT INTO processed_events (consumer, event_id) SELECT consumer, event_id::uuid FROM held_records;
                CREATE SEQUENCE deletes;
                CREATE FUNCTION deadlock() RETURNS trigger LANGUAGE plpgsql AS
                    'BEGIN IF nextval(''deletes'') = 2 THEN RAISE deadlock_detected; END IF; RETURN OLD; END';
                CREATE TRIGGER deadlock BEFORE DELETE ON held_records FOR EACH ROW EXECUTE FUNCTION deadlock()""");
            holds.removeApplied(blocking);
        }
        assertThat(postgres.count("held_records")).isZero();
    }

    @Test
    void keepsKeyBlockedIfFailoverHasLostRedrivenRecord() {
        try (SinkTaskHarness task = keepingOrder().start()) {
            task.write(invalidPayments(2));
        }
        try (SinkInspector<?> inspector =
                new JdbcInspector.Provider().inspect(keepingOrder().config())) {
            HeldRecords holds = inspector.heldRecords().orElseThrow();
            holds.removeApplied(holds.open());

            assertThat(holds.open()).hasSize(2);
        }
    }

    private static JdbcSinkProperties keepingOrder() {
        return JdbcSinkProperties.payments(postgres).set("preserve.key.order", "true");
    }

    /** Each payment has its own key, and violates the table's check. */
    private static List<SinkRecord> invalidPayments(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> keyed("account-" + n, payment(n, id(n), 5_000)))
                .toList();
    }

    /** Returns the messages from the next claim to its commit. */
    private static List<String> fromClaimToCommit(RecordingProxy wire, int from) {
        List<String> sent = List.copyOf(wire.sent());
        List<String> rest = sent.subList(from, sent.size());
        int claim = rest.indexOf(claims(wire, from).get(0));
        int end = IntStream.range(claim + 1, rest.size())
                .filter(i -> rest.get(i).contains("COMMIT\0"))
                .findFirst()
                .orElseThrow();
        return rest.subList(claim, end + 1);
    }

    @Test
    void anInsertWithoutColumnsIsSentAsCopyBesideAnotherStatement() throws IOException {
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = JdbcSinkProperties.payments(postgres)
                        .set("connection.url", "jdbc:postgresql://127.0.0.1:" + wire.port() + "/" + postgres.name())
                        .start()) {
            task.write(payments(0, 3));
            task.write(payments(3, 903));
            assertThat(wire.sent()).anyMatch(message -> message.contains("COPY payments ("));
        }
        assertThat(postgres.count("payments")).isEqualTo(903);
    }
}
