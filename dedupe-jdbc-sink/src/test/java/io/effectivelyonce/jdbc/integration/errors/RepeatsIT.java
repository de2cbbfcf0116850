package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.fields;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.SinkRecords.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that is its own reason for being repeated is split, or reported as a wait. */
class RepeatsIT {
    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY, version bigint)");

    /**
     * The trigger adds chunks as TimescaleDB does for a hypertable. That extension needs no trigger, so its events
     * share a transaction without the option.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void splitsBatchThatAltersItsOwnTable(boolean tableMode) {
        postgres.run("""
                CREATE FUNCTION route() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    EXECUTE format('CREATE TABLE IF NOT EXISTS chunk_%s () INHERITS (orders)', new.id / 20);
                    EXECUTE format('INSERT INTO chunk_%s SELECT $1.*', new.id / 20) USING new;
                    RETURN NULL; END $$;
                CREATE TRIGGER route BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION route()""");
        JdbcSinkProperties setup = tableMode
                ? JdbcSinkProperties.rows(postgres).set("insert.mode", "insert")
                : JdbcSinkProperties.oneStatement(postgres)
                        .set("statements.one.sql", "INSERT INTO orders VALUES (:id)");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task =
                        setup.set("transaction.per.event", "never").start()) {
            task.write(IntStream.range(0, 32)
                    .mapToObj(n -> row(n, null, fields("id", n)))
                    .toList());

            assertThat(log.text()).doesNotContain("The task keeps retrying");
        }
        assertThat(postgres.rows("SELECT count(*), count(DISTINCT id), count(DISTINCT tableoid) FROM orders"))
                .containsExactly("32 32 2");
    }

    @Test
    void reportsRecordThatIsRepeatedInVain() {
        postgres.run("""
                CREATE FUNCTION undo() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    UPDATE deleted_rows SET version = 100; RETURN NULL; END $$;
                CREATE TRIGGER undo AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION undo()""");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = JdbcSinkProperties.rows(postgres)
                        .set("insert.mode", "upsert")
                        .set("pk.mode", "record_key")
                        .set("pk.fields", "id")
                        .set("delete.enabled", "true")
                        .set("version.from", "offset")
                        .set("version.column", "version")
                        .start()) {
            task.write(tombstone(0, 1)).put(row(1, 1, fields())).awaitWaiting();
            postgres.run("DROP TRIGGER undo ON orders");
            task.awaitOutcomes();

            assertThat(log.text()).contains("repeated 10 times in a row", "a row was deleted", "which trigger");
        }
        assertThat(postgres.count("orders")).isEqualTo(1);
    }
}
