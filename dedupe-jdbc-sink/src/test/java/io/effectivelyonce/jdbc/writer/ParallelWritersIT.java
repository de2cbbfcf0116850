package io.effectivelyonce.jdbc.writer;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task with several writers: each key keeps its order, and no offset is stored before all writers have passed it. */
class ParallelWritersIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    /** A payment whose key belongs to the writer with this number. */
    private static SinkRecord payment(int offset, int account, int writer) {
        String key = IntStream.range(0, 100)
                .mapToObj(n -> "key " + n)
                .filter(text -> KeyPartitioner.writerFor(text, 2) == writer)
                .findFirst()
                .orElseThrow();
        return SinkRecords.keyed(
                key,
                SinkRecords.event(
                        offset, SinkRecords.id(offset), "Paid", Map.of("account", account, "amount", offset + 1)));
    }

    private static List<String> balances() {
        return postgres.rows("SELECT trail FROM accounts ORDER BY id");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWriterThatWaitsDelaysOnlyTheOffsets(int waiting) throws SQLException {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres)
                        .set("writers", "2")
                        .start();
                Connection other = postgres.connection();
                Statement lock = other.createStatement()) {
            task.write(payment(0, 1, 0), payment(1, 2, 1));
            other.setAutoCommit(false);
            lock.execute("SELECT FROM accounts WHERE id = 1 FOR UPDATE");
            List<SinkRecord> records = new ArrayList<>();
            records.add(payment(2, 1, waiting));
            for (int i = 3; i < 8; i++) {
                records.add(payment(i, 2, 1 - waiting));
            }
            task.put(records);
            await().until(() -> {
                task.put(List.of());
                return balances().get(1).equals("2 4 5 6 7 8 ");
            });
            assertThat(task.committable()).isEqualTo(2);
            assertThat(postgres.rows("SELECT next_offset FROM processed_offsets WHERE topic = 'orders'"))
                    .containsExactly("2");
            other.rollback();
            task.awaitOutcomes();
            assertThat(balances()).containsExactly("1 3 ", "2 4 5 6 7 8 ");
            assertThat(postgres.rows("SELECT next_offset FROM processed_offsets WHERE topic = 'orders'"))
                    .containsExactly("8");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void rewritesLostCommitFromStoredOffset(int waiting) {
        postgres.run("CREATE TABLE known (id int PRIMARY KEY); INSERT INTO known VALUES (1), (2), (4);"
                + "ALTER TABLE payments ADD FOREIGN KEY (amount) REFERENCES known");
        FakeCluster cluster = new FakeCluster().append(payment(0, 2, 0), payment(1, 2, 1));
        try (SinkTaskHarness task =
                JdbcSinkProperties.payments(postgres).set("writers", "2").start(cluster, 0)) {
            task.awaitOutcomes();
            List<String> tables = List.of("payments", "processed_events", "processed_offsets");
            tables.forEach(table -> postgres.run("CREATE TABLE standby_%1$s AS TABLE %1$s".formatted(table)));
            cluster.append(payment(2, 1, waiting), payment(3, 2, 1 - waiting));
            await().until(() -> task.poll().count(Outcome.APPLIED) == 3);

            // no transaction outlasts a failover, so none may have read the offsets before this and commit after it
            postgres.run("BEGIN; LOCK TABLE processed_offsets; "
                    + tables.stream()
                            .map(table -> "DELETE FROM %1$s; INSERT INTO %1$s TABLE standby_%1$s; ".formatted(table))
                            .collect(Collectors.joining())
                    + "COMMIT");
            postgres.run("INSERT INTO known VALUES (3)");
            task.awaitOutcomes();

            assertThat(postgres.rows("SELECT amount FROM payments ORDER BY 1")).containsExactly("1", "2", "3", "4");
            assertThat(task.count(Outcome.DUPLICATE))
                    .as("offsets 0 and 1 aren't read again")
                    .isLessThan(2);
        }
        new DedupeJdbcSinkConnector()
                .alterOffsets(
                        JdbcSinkProperties.payments(postgres).config(),
                        Collections.singletonMap(SinkRecords.PARTITION, null));
        assertThat(
                        postgres.rows(
                                "SELECT topic FROM processed_offsets WHERE topic NOT IN ('orders (read until)', 'orders (newest)')"
                                        + " AND topic NOT LIKE '% (claimed)' AND topic NOT LIKE '% (options)' AND topic NOT LIKE '% (text %'"))
                .containsExactly("orders (claims begin)");
    }

    @Test
    void waitsForRepairOnceAnyWriterHasWritten() {
        try (SinkTaskHarness task =
                JdbcSinkProperties.payments(postgres).set("writers", "2").start()) {
            task.write(payment(0, 1, 0));
            postgres.run("""
                    CREATE FUNCTION deny() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE undefined_table; END';
                    CREATE TRIGGER deny BEFORE INSERT ON payments EXECUTE FUNCTION deny()""");
            task.put(payment(1, 2, 1)).awaitWaiting();

            postgres.run("DROP FUNCTION deny CASCADE");
            task.awaitOutcomes();
            assertThat(balances()).containsExactly("1 ", "2 ");
        }
    }

    @Test
    void equalKeysHaveTheSameWriterWhateverTheirSchemas() {
        Schema old = SchemaBuilder.struct()
                .field("id", Schema.BYTES_SCHEMA)
                .field("n", Schema.INT64_SCHEMA)
                .build();
        Schema evolved = SchemaBuilder.struct()
                .field("n", Schema.INT64_SCHEMA)
                .field("id", Schema.BYTES_SCHEMA)
                .field("more", Schema.OPTIONAL_STRING_SCHEMA)
                .build();
        Map<String, Object> schemaless = new HashMap<>();
        schemaless.put("id", new byte[] {1, 2});
        schemaless.put("n", 7L);
        for (int writers = 2; writers < 17; writers++) {
            assertThat(KeyPartitioner.writerFor(
                            new Struct(old).put("id", new byte[] {1, 2}).put("n", 7L), writers))
                    .isEqualTo(KeyPartitioner.writerFor(
                            new Struct(evolved)
                                    .put("id", ByteBuffer.wrap(new byte[] {1, 2}))
                                    .put("n", 7L),
                            writers))
                    .isEqualTo(KeyPartitioner.writerFor(schemaless, writers))
                    .isBetween(0, writers - 1);
        }
        assertThat(IntStream.range(0, 100)
                        .map(n -> KeyPartitioner.writerFor("key " + n, 3))
                        .distinct())
                .hasSize(3);
    }
}
