package io.effectivelyonce.jdbc.integration.performance;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the transactions and statements with which the sink writes tables that have harmless forms. */
class PlainTablesIT {

    private static final int BATCH = 60;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void table() {
        postgres.run("""
                CREATE DOMAIN amount AS int CHECK (VALUE >= 0);
                CREATE TABLE orders (id int PRIMARY KEY, n amount UNIQUE, number bigserial UNIQUE, updated_at timestamptz);
                CREATE TABLE lines (id int REFERENCES orders ON UPDATE CASCADE);
                CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.updated_at = now(); RETURN NEW; END';
                CREATE TRIGGER touch BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION touch()""");
    }

    private static JdbcSinkProperties sink(boolean tableMode, String mode) {
        JdbcSinkProperties setup = tableMode
                ? JdbcSinkProperties.rows(postgres)
                        .set("insert.mode", mode)
                        .set("pk.mode", "record_value")
                        .set("behavior.on.unmatched", "reject")
                        .set("pk.fields", "id")
                : JdbcSinkProperties.oneStatement(postgres)
                        .set(
                                "statements.one.sql",
                                "INSERT INTO orders VALUES (:id, :n)"
                                        + (mode.equals("upsert")
                                                ? " ON CONFLICT (id) DO UPDATE SET n = excluded.n"
                                                : ""));
        return setup.set("batch.size", Integer.toString(BATCH)).set("linger.ms", "20000");
    }

    private static JdbcSinkProperties withNewRole(JdbcSinkProperties setup, String role) {
        postgres.run("""
                CREATE ROLE %1$s LOGIN PASSWORD 'secret' BYPASSRLS; GRANT ALL ON SCHEMA public TO %1$s;
                GRANT ALL ON orders, orders_number_seq TO %1$s""".formatted(role));
        return setup.set("connection.user", role).set("connection.password", "secret");
    }

    private static List<SinkRecord> batch(int number) {
        return IntStream.range(number * BATCH, (number + 1) * BATCH)
                .mapToObj(i -> SinkRecords.row(i, null, Map.of("id", i, "n", i)))
                .toList();
    }

    private static long transactions() {
        return postgres.count("(SELECT DISTINCT xmin::text FROM orders) AS transactions");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesBatchWithOneStatement(boolean tableMode) {
        postgres.run("CREATE EXTENSION intarray; INSERT INTO orders SELECT generate_series(1, 50); "
                + JdbcSinkProperties.triggerOn("lines"));

        try (SinkTaskHarness task = sink(tableMode, "upsert").start()) {
            task.write(batch(0));
        }

        assertThat(postgres.rows("SELECT count(DISTINCT xmin || ' ' || cmin), count(updated_at), count(n) FROM orders"))
                .containsExactly("1 50 " + BATCH);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noticesThatRowSecurityBeginsToApply(boolean tableMode) {
        String role = "exempt_" + tableMode;
        postgres.run("ALTER TABLE orders ENABLE ROW LEVEL SECURITY; CREATE POLICY everyone ON orders USING (true)");

        try (SinkTaskHarness task = withNewRole(sink(tableMode, "insert"), role).start()) {
            task.write(batch(0));
            assertThat(transactions()).isOne();
            postgres.run("ALTER ROLE " + role + " NOBYPASSRLS");
            task.write(batch(1));
        }

        assertThat(transactions()).isEqualTo(1 + BATCH);
    }

    @Test
    void noticesThatRecordsBeginToUseDefault() {
        postgres.run(
                "ALTER TABLE orders ALTER n SET DEFAULT pg_current_xact_id()::text::int, DROP CONSTRAINT orders_n_key");

        try (SinkTaskHarness task = sink(true, "upsert").start()) {
            task.write(batch(0));
            task.write(IntStream.range(BATCH, 2 * BATCH)
                    .mapToObj(i -> SinkRecords.row(i, null, Map.of("id", i)))
                    .toList());
        }

        assertThat(transactions()).isEqualTo(1 + BATCH);
    }

    @Test
    void keepsOrderOfTablesThatShareSequence() {
        postgres.run(
                "CREATE SEQUENCE numbers MINVALUE 0; CREATE TABLE t0 (id int PRIMARY KEY, n int, number int DEFAULT nextval('numbers'));"
                        + "CREATE TABLE t1 (LIKE t0 INCLUDING ALL)");

        try (SinkTaskHarness task = sink(true, "upsert").start()) {
            task.write(batch(0).stream()
                    .map(record -> SinkRecords.renamed("t" + record.kafkaOffset() % 2, record))
                    .toList());
        }

        assertThat(postgres.count("(TABLE t0 UNION TABLE t1) AS rows WHERE number = id"))
                .isEqualTo(BATCH);
    }

    /**
     * The session keeps the origin role, under which the trigger is off, although it could now set the replica role.
     */
    @Test
    void judgesTriggersByOldRoleAfterLateGrant() {
        postgres.run("DROP TABLE lines; DROP TRIGGER touch ON orders; " + JdbcSinkProperties.triggerOn("orders")
                + "; ALTER TABLE orders ENABLE REPLICA TRIGGER unchanged");

        try (SinkTaskHarness task = withNewRole(sink(true, "upsert"), "copier")
                .set("session.replication.role", "replica")
                .start()) {
            task.write(batch(0));
            postgres.run("ALTER ROLE copier SUPERUSER; ALTER TABLE orders ADD note text");
            task.write(batch(1));
        }

        // An active trigger would take one transaction for each event of the second batch.
        assertThat(transactions()).isLessThan(BATCH);
    }

    @Test
    void checksOmittedColumnAgainstItsDomain() {
        postgres.run("CREATE DOMAIN given AS int CHECK (VALUE IS NOT NULL); ALTER TABLE orders ADD other given");

        try (SinkTaskHarness task = sink(false, "insert").start()) {
            task.write(batch(0));

            assertThat(task.deadLetters()).hasSize(BATCH);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void finishesSeveralTasksOnSameRows(boolean tableMode) {
        int rows = 2000;
        int rounds = 2;
        Random random = new Random(Long.getLong("seed", 22));
        List<Integer> ids = new ArrayList<>(IntStream.range(0, rows).boxed().toList());
        List<SinkTaskHarness> tasks = new ArrayList<>();

        try {
            for (int i = 0; i < 4; i++) {
                tasks.add(sink(tableMode, "upsert")
                        .set("batch.size", Integer.toString(rows))
                        .set("linger.ms", "100")
                        .start());
            }
            for (int round = 0; round < rounds; round++) {
                for (int i = 0; i < tasks.size(); i++) {
                    Collections.shuffle(ids, random);
                    List<SinkRecord> records = new ArrayList<>();
                    for (int id : ids) {
                        int offset = (round * tasks.size() + i) * rows + records.size();
                        records.add(SinkRecords.at(
                                new TopicPartition("orders", i),
                                SinkRecords.row(offset, null, Map.of("id", id, "n", id))));
                    }
                    tasks.get(i).put(records);
                }
            }
            tasks.forEach(task -> task.awaitOutcomes(Duration.ofMinutes(5)));
        } finally {
            tasks.forEach(SinkTaskHarness::close);
        }

        assertThat(postgres.count("processed_events")).isEqualTo((long) rounds * rows * tasks.size());
        assertThat(postgres.count("orders WHERE n = id AND updated_at IS NOT NULL"))
                .isEqualTo(rows);
    }
}
