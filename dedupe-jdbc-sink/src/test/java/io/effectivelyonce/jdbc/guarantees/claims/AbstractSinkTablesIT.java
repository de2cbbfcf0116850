package io.effectivelyonce.jdbc.guarantees.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.SinkRecords.row;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that others make to the sink's own tables. */
public abstract class AbstractSinkTablesIT extends SuitePart {
    protected AbstractSinkTablesIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void expiresClaimsInTablesOfFilesWithoutCreatePrivilege() throws IOException {
        JdbcSinkProperties setup = server.onTableFiles(server.counting(), "claims-retention", "offsets")
                .set("dedupe.consumer", "billing")
                .set("event.time.from", "value.at")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()));
        db.run("GRANT SELECT, UPDATE ON accounts TO " + db.name());
        db.run("INSERT INTO processed_events VALUES ('billing', " + server.literal(id(9))
                + ", '2001-01-01', '2001-01-01')");
        assertThat(setup.problems()).isEmpty();

        Map<String, Long> value = Map.of("at", System.currentTimeMillis());
        try (SinkTaskHarness task = setup.start()) {
            task.write(event(0, id(1), "Paid", value));
            task.write(event(1, id(1), "Paid", value));
            assertThat(task.deadLetters()).isEmpty();
            await().until(() -> db.count("processed_events") == 1);
        }
        assertThat(balance()).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "none"})
    void doesNotRecreateDroppedClaimsTable(String offsets) {
        try (SinkTaskHarness task =
                server.payments().set("offsets.mode", offsets).start()) {
            task.write(payments(0, 11));
            db.run("ALTER TABLE processed_events RENAME TO kept");
            task.put(payments(11, 12));
            task.awaitWaiting();
            assertThat(server.hasTable("processed_events")).isFalse();
            db.run("ALTER TABLE kept RENAME TO processed_events");
            task.awaitOutcomes();
            task.write(payments(0, 12));
        }
        assertThat(db.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("12");
    }

    @Test
    void doesNotRecreateDroppedOffsetsTable() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 2));
            waitsFor("processed_offsets", task, payment(2, id(2), 1));
        }
        assertThat(db.count("processed_events")).isEqualTo(3);
    }

    @Test
    void doesNotRecreateDroppedGuardTable() {
        try (SinkTaskHarness task = rowsWithDeletes().start()) {
            task.write(row(0, 0, Map.of()));
            waitsFor("deleted_rows", task, row(1, 1, Map.of()));
        }
        assertThat(db.count("orders")).isEqualTo(2);
    }

    @Test
    void aMissingGuardTableFailsATaskWhoseConsumerHasWrittenBefore() {
        JdbcSinkProperties setup = rowsWithDeletes();
        try (SinkTaskHarness task = setup.start()) {
            task.write(row(0, 0, Map.of()));
        }
        db.run("ALTER TABLE deleted_rows RENAME TO kept");
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(row(1, 1, Map.of())))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("table of deleted rows deleted_rows is missing")
                    .hasMessageContaining("CREATE TABLE");
        }
        assertThat(server.hasTable("deleted_rows")).isFalse();
        db.run("ALTER TABLE kept RENAME TO deleted_rows");
        try (SinkTaskHarness task = setup.start()) {
            task.write(row(1, 1, Map.of()));
        }
        assertThat(db.count("orders")).isEqualTo(2);
    }

    @Test
    void createsGuardTableWhenDeletesAreTurnedOn() {
        JdbcSinkProperties deleting = rowsWithDeletes();
        try (SinkTaskHarness task = deleting.without("delete.enabled").start()) {
            task.write(row(0, 0, Map.of()));
        }
        assertThat(server.hasTable("deleted_rows")).isFalse();
        deleting = deleting.set("delete.enabled", "true");

        assertThat(deleting.problems()).isEmpty();
        try (SinkTaskHarness task = deleting.start()) {
            task.write(row(1, 0, null));
        }

        assertThat(db.count("orders")).isZero();
    }

    private JdbcSinkProperties rowsWithDeletes() {
        db.run("CREATE TABLE orders (id int PRIMARY KEY, version bigint)");
        return server.rows()
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true")
                .set("version.from", "offset")
                .set("version.column", "version");
    }

    private void waitsFor(String table, SinkTaskHarness task, SinkRecord next) {
        db.run("ALTER TABLE " + table + " RENAME TO kept");
        server.terminateOthers();
        task.put(next);
        task.awaitWaiting();
        assertThat(server.hasTable(table)).isFalse();
        db.run("ALTER TABLE kept RENAME TO " + table);
        task.awaitOutcomes();
        assertThat(task.deadLetters()).isEmpty();
    }

    @Test
    void aMissingClaimsTableFailsATaskWhoseConsumerHasWrittenBefore() {
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 11));
        }
        db.run("ALTER TABLE processed_events RENAME TO kept");
        try (SinkTaskHarness task = server.payments().start()) {
            assertThatThrownBy(() -> task.write(payments(0, 12)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("dedupe table processed_events or a part of it is missing")
                    .hasMessageContaining("consumer 'payments' has written before")
                    .hasMessageContaining("dedupe.table.create=true")
                    .hasMessageContaining("CREATE TABLE");
        }
        assertThat(server.payments().problems())
                .containsOnlyKeys("dedupe.table.name")
                .asString()
                .contains("has written before");
        db.run("ALTER TABLE kept RENAME TO processed_events");
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(payments(0, 12));
        }
        assertThat(db.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("12");
    }
}
