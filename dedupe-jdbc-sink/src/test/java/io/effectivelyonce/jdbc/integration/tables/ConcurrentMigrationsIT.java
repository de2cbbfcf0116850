package io.effectivelyonce.jdbc.integration.tables;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.proxy.RecordingProxy;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single events on PostgreSQL that meet a migration, or that alter their table themselves. */
@Sampled
class ConcurrentMigrationsIT {
    /** After this many events, the driver has prepared its statements on the server. */
    private static final int WARM_UP = 8;

    private static final String TO_TEXT = "ALTER TABLE orders ALTER code TYPE text";

    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY, code int)");

    /** The code 007 becomes 7 until a migration changes its column. */
    private static JdbcSinkProperties sink(boolean tableMode) {
        return strictSink(tableMode).set("accept.risks", "rounded-numbers");
    }

    private static JdbcSinkProperties strictSink(boolean tableMode) {
        return tableMode
                ? JdbcSinkProperties.rows(postgres).set("insert.mode", "insert")
                : JdbcSinkProperties.oneStatement(postgres)
                        .set("statements.one.sql", "INSERT INTO orders VALUES (:id, :code)");
    }

    private static SinkRecord order(int id) {
        return SinkRecords.event(id, SinkRecords.id(id), "Placed", Map.of("id", id, "code", "007"));
    }

    private static void warmUp(SinkTaskHarness task) {
        IntStream.range(0, WARM_UP).forEach(id -> task.write(order(id)));
    }

    private static List<String> codesAfterWarmUp() {
        return postgres.rows("SELECT code FROM orders WHERE id >= " + WARM_UP);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noticesMigrationItWaitedFor(boolean tableMode) throws SQLException {
        try (SinkTaskHarness task = sink(tableMode).start();
                Connection migration = postgres.connection()) {
            warmUp(task);
            migration.setAutoCommit(false);
            Sql.run(migration, TO_TEXT);
            task.put(order(WARM_UP));
            postgres.awaitBlockedBackend();
            migration.commit();
            task.awaitOutcomes();
        }
        assertThat(codesAfterWarmUp()).containsExactly("007");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesEventsThatAlterTheirTable(boolean tableMode) {
        postgres.run("""
                CREATE FUNCTION alter_column() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    EXECUTE format('CREATE TABLE orders_%s () INHERITS (orders)', new.id);
                    GRANT SELECT (code) ON orders TO PUBLIC; RETURN NULL; END $$;
                CREATE TRIGGER alter_column AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION alter_column()""");
        try (SinkTaskHarness task = sink(tableMode).start()) {
            warmUp(task);
            postgres.run(TO_TEXT);
            task.write(order(WARM_UP));
        }
        assertThat(postgres.count("orders")).isEqualTo(WARM_UP + 1);
        assertThat(codesAfterWarmUp()).containsExactly("007");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ignoresPartitionsAndIndexes(boolean tableMode) {
        postgres.run("""
                DROP TABLE orders;
                CREATE TABLE orders (id int PRIMARY KEY, code int, attempt serial) PARTITION BY RANGE (id);
                CREATE TABLE early PARTITION OF orders FOR VALUES FROM (0) TO (100)""");
        try (SinkTaskHarness task = sink(tableMode).start()) {
            warmUp(task);
            postgres.run("CREATE TABLE late PARTITION OF orders FOR VALUES FROM (100) TO (200)");
            postgres.run("REINDEX TABLE CONCURRENTLY early");
            task.write(order(WARM_UP));
        }
        assertThat(postgres.rows("SELECT max(attempt) - count(*) FROM orders"))
                .as("repeated writes")
                .containsExactly("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void checksInOneRoundTrip(boolean tableMode) throws IOException {
        // Without an offsets table, the task sends nothing between its events.
        try (RecordingProxy wire = new RecordingProxy(postgres.server().port());
                SinkTaskHarness task = sink(tableMode)
                        .set("connection.url", "jdbc:postgresql://127.0.0.1:" + wire.port() + "/" + postgres.name())
                        .set("offsets.mode", "none")
                        .start()) {
            warmUp(task);
            int before = wire.sent().size();
            task.write(order(WARM_UP));

            assertThat(wire.sent().size() - before)
                    .as("the claim, the write, the check and the commit")
                    .isEqualTo(4);
        }
    }

    @Test
    void refusesTableThatLostItsKey() {
        assertWaitsForKey("ALTER TABLE orders DROP CONSTRAINT orders_pkey", "orders");
    }

    @Test
    void refusesViewThatLostItsKey() {
        postgres.run("CREATE VIEW shown AS TABLE orders");

        assertWaitsForKey(
                "CREATE TABLE keyless AS TABLE orders; CREATE OR REPLACE VIEW shown AS TABLE keyless", "shown");
    }

    /** The server would accept an update without a unique key, and change every row that has the key's value. */
    private static void assertWaitsForKey(String migration, String table) {
        postgres.run("INSERT INTO orders SELECT generate_series(0, " + WARM_UP + "), 0");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = sink(true)
                        .set("table.name.format", table)
                        .set("insert.mode", "update")
                        .set("pk.mode", "record_value")
                        .set("behavior.on.unmatched", "reject")
                        .set("pk.fields", "id")
                        .start()) {
            warmUp(task);
            postgres.run(migration);
            task.put(order(WARM_UP)).awaitWaiting();

            await().untilAsserted(() -> assertThat(log.text()).contains("has no unique index"));
        }
        assertThat(postgres.rows("SELECT code FROM " + table + " WHERE id = " + WARM_UP))
                .containsOnly("0");
    }

    /** The new field makes the task read the table before any write could notice the migration. */
    @Test
    void renewsTriggerWithNewField() {
        postgres.run("""
                ALTER TABLE orders ADD share numeric(9,2);
                CREATE FUNCTION divide() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.share = new.code / 3.0; RETURN new; END';
                CREATE TRIGGER divide BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION divide()""");
        try (SinkTaskHarness task = sink(true).start()) {
            warmUp(task);
            postgres.run("ALTER TABLE orders ALTER share TYPE numeric(9,4), ADD note text");
            task.write(SinkRecords.event(
                    WARM_UP, SinkRecords.id(WARM_UP), "Placed", Map.of("id", WARM_UP, "code", 7, "note", "new")));
        }

        assertThat(postgres.rows("SELECT share FROM orders WHERE note = 'new'")).containsExactly("2.3333");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rejectsLeadingZerosUntilColumnKeepsThem(boolean tableMode) {
        try (SinkTaskHarness task = strictSink(tableMode).start()) {
            List<String> numbers = List.of("0", "7", "-70");
            for (int id = 0; id < numbers.size(); id++) {
                task.write(
                        SinkRecords.event(id, SinkRecords.id(id), "Placed", Map.of("id", id, "code", numbers.get(id))));
            }
            task.write(order(numbers.size()));
            postgres.run("ALTER TABLE orders ALTER code TYPE varchar");
            task.write(order(WARM_UP));

            assertThat(task.deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.error())
                            .hasMessageContainingAll("int4", "leading zeros", "rounded-numbers"));
        }
        assertThat(postgres.rows("SELECT code FROM orders ORDER BY id")).containsExactly("0", "7", "-70", "007");
    }

    @Test
    void refusesNewCascadeOnReplica() {
        postgres.run("ALTER TABLE orders ADD parent int");
        String role = postgres.name() + "_copy";
        postgres.run(
                "CREATE ROLE %1$s LOGIN PASSWORD 'secret'; GRANT ALL ON SCHEMA public TO %1$s; GRANT ALL ON orders TO %1$s"
                        .formatted(role));
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = sink(true)
                        .set("connection.user", role)
                        .set("connection.password", "secret")
                        .set("session.replication.role", "replica")
                        .start()) {
            warmUp(task);
            postgres.run(
                    "ALTER TABLE orders ADD CONSTRAINT parent FOREIGN KEY (parent) REFERENCES orders ON DELETE CASCADE");
            task.put(order(WARM_UP)).awaitWaiting();
            assertThat(codesAfterWarmUp()).isEmpty();

            postgres.run("ALTER TABLE orders DROP CONSTRAINT parent");
            task.awaitOutcomes();
            assertThat(log.text()).contains("ALTER TABLE orders DROP CONSTRAINT parent");
        }
        assertThat(codesAfterWarmUp()).hasSize(1);
    }
}
