package io.effectivelyonce.jdbc.integration.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.claims.EventClaimer;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.postgres.UuidArray;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Tests claims on PostgreSQL alone. What holds on every database is in {@code AbstractClaimsIT}. */
@Sampled
class PostgresClaimsIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private static String balance() {
        return postgres.rows("SELECT balance FROM accounts WHERE id = 1").get(0);
    }

    /** Ids are then sent as text. */
    @Test
    void eventsAreClaimedWithoutBinaryTransferToo() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres)
                .set("connection.binaryTransferDisable", UuidArray.ENABLED)
                .start()) {
            task.write(payment(0, id(1), 5));
            task.write(payment(1, id(1), 5), payment(2, id(2), 2));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(balance()).isEqualTo("7");
        assertThat(postgres.rows("SELECT event_id FROM processed_events ORDER BY 1"))
                .containsExactlyInAnyOrder(id(1).toString(), id(2).toString());
    }

    @Test
    void logsRepeatedClaimAndSmallerBatches() {
        postgres.run("ALTER TABLE accounts ADD CHECK (balance < 100)");
        try (LogCapture log = new LogCapture()
                        .withLevel(EventClaimer.class.getName(), Level.DEBUG)
                        .withLevel("io.effectivelyonce.jdbc.writer.TransactionLog", Level.DEBUG);
                SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(1), 5));
            task.write(payment(1, id(1), 5));
            assertThat(task.deadLetters()).isEmpty();
            task.write(payment(2, id(2), 100));

            assertThat(log.text())
                    .containsSubsequence("Retrying the insert into the dedupe table", "Limiting the batch size to 100")
                    .doesNotContain(id(1).toString());
        }
    }

    @Test
    void claimsOverlappingIdsWithoutDeadlock() throws InterruptedException {
        int events = 2_000;
        List<Thread> tasks = new ArrayList<>();
        List<Throwable> problems = Collections.synchronizedList(new ArrayList<>());
        for (int t = 0; t < 2; t++) {
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, events).boxed().toList());
            Collections.shuffle(order, new Random(Long.getLong("seed", 22) + t));
            // with a shared partition, they would wait for each other's row of offsets
            TopicPartition partition = new TopicPartition("orders", t);
            Thread thread = new Thread(() -> {
                try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres)
                        .set("batch.size", "100")
                        .start()) {
                    int offset = 0;
                    List<SinkRecord> records = new ArrayList<>();
                    for (int n : order) {
                        records.add(SinkRecords.at(partition, payment(offset++, id(n), 1)));
                    }
                    assertThat(task.write(records).deadLetters()).isEmpty();
                } catch (Throwable e) {
                    problems.add(e);
                }
            });
            thread.start();
            tasks.add(thread);
        }
        for (Thread thread : tasks) {
            thread.join();
        }
        assertThat(problems).isEmpty();
        assertThat(balance()).isEqualTo(Integer.toString(events));
        assertThat(postgres.rows("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"))
                .containsExactly("0");
    }

    @Test
    void overridesSerializableDefault() {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET default_transaction_isolation = 'serializable'");
        postgres.run("CREATE TABLE seen (isolation text)");
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres)
                .set("statements.payment.sql", "INSERT INTO seen SELECT current_setting('transaction_isolation')")
                .start()) {
            task.write(payment(0, id(1), 5));
        }
        assertThat(postgres.rows("SELECT * FROM seen")).containsExactly("read committed");
        assertThat(postgres.rows(
                        "SELECT unnest(setconfig) FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase"
                                + " WHERE datname = current_database()"))
                .containsExactly("default_transaction_isolation=serializable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE processed_events (consumer text, event_id uuid, processed_at timestamptz DEFAULT now(),"
                        + " PRIMARY KEY (event_id, consumer, processed_at)) PARTITION BY RANGE (processed_at)",
                "CREATE TABLE processed_events (consumer text, event_id text, PRIMARY KEY (event_id, consumer))",
                "CREATE TABLE processed_events (consumer text, event_id uuid PRIMARY KEY)",
                "CREATE TABLE processed_events (consumer text, event_id uuid, who text NOT NULL,"
                        + " PRIMARY KEY (event_id, consumer))",
                "CREATE TABLE processed_events (id uuid PRIMARY KEY)"
            })
    void anUnsuitableClaimsTableFailsTheTaskWithTheReason(String table) {
        postgres.run(table);
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            assertThatThrownBy(() -> task.write(payment(0, id(1), 5)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("dedupe table processed_events ")
                    .hasMessageMatching(".*(run: (CREATE|ALTER) TABLE|set event.id.type=text).*");
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(balance()).isEqualTo("0");
    }

    @Test
    void anEventWhoseClaimTheDatabaseDropsIsNotApplied() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(0), 1));
            postgres.run("CREATE FUNCTION dropped() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';"
                    + "CREATE TRIGGER drops BEFORE INSERT ON processed_events FOR EACH ROW WHEN (NEW.event_id = '"
                    + id(2) + "') EXECUTE FUNCTION dropped()");
            task.write(payment(1, id(1), 1), payment(2, id(2), 1), payment(3, id(3), 1));
        }
        assertThat(postgres.rows("SELECT event_id FROM payments ORDER BY 1"))
                .isEqualTo(postgres.rows("SELECT event_id FROM processed_events ORDER BY 1"))
                .hasSize(3);
    }
}
