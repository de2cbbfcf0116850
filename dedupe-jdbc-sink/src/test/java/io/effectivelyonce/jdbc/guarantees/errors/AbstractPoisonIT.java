package io.effectivelyonce.jdbc.guarantees.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalid record leaves nothing behind, and holds up no other. */
public abstract class AbstractPoisonIT extends SuitePart {
    private static final String SECRET_VALUE = "Mrs. Private";

    protected AbstractPoisonIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void tables() {

        db.run("""
                CREATE TABLE customers (id int PRIMARY KEY);
                INSERT INTO customers VALUES (1);
                CREATE TABLE orders (event_id char(36) PRIMARY KEY, customer int NOT NULL,
                                     name varchar(10) NOT NULL,
                    CONSTRAINT orders_customer_fkey FOREIGN KEY (customer) REFERENCES customers (id))""");
    }

    private JdbcSinkProperties orders() {
        return server.payments()
                .set("foreign.key.wait.ms", "0")
                .set("statements", "order")
                .set("statements.order.sql", "INSERT INTO orders VALUES (:event.id, :customer, :name)")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .without("statements.balance.sql")
                .without("statements.balance.when.in");
    }

    private SinkRecord order(int n, int customer, String name) {
        return event(n, id(n), "Ordered", Map.of("customer", customer, "name", name));
    }

    @Test
    void rejectsBadRecordsAndAppliesRepairs() {
        List<SinkRecord> records = new ArrayList<>();
        for (int n = 0; n < 1_000; n++) {
            records.add(order(n, n == 417 ? 99 : 1, n == 600 ? SECRET_VALUE + " and family" : "short"));
        }
        try (SinkTaskHarness task = orders().start()) {
            task.write(records);
            assertThat(db.count("orders")).isEqualTo(998);
            assertThat(db.count("processed_events")).isEqualTo(998);
            assertThat(task.committable()).isEqualTo(1_000);
            assertThat(task.deadLetters()).hasSize(2);
            assertThat(task.metric("batches-total").longValue())
                    .as("one committed part for each split until a bad record is alone, and a few for offsets")
                    .isLessThan(2 * 10 + 5);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("topic orders, partition 0, offset 417")
                    .hasMessageContaining(id(417).toString())
                    .hasMessageContaining(server.pick("23503", "1452"))
                    .hasMessageContaining("statement 'order'")
                    .hasMessageContaining("constraint orders_customer_fkey");
            assertThat(task.deadLetters().get(1).error())
                    .hasMessageContaining(server.pick("22001", "varchar(10)"))
                    .hasMessageContaining(id(600).toString())
                    .hasMessageNotContaining(SECRET_VALUE)
                    .hasNoCause();

            records.set(417, order(417, 1, "short"));
            records.set(600, order(600, 1, "short"));
            task.write(SinkRecords.record(
                    1_000,
                    new ConnectHeaders(records.get(417).headers()),
                    records.get(417).value()));
            assertThat(db.count("orders")).isEqualTo(999);
        }
        try (SinkTaskHarness again = orders().start()) {
            again.write(records);
            assertThat(again.count(Outcome.APPLIED)).isEqualTo(1);
        }
        assertThat(db.count("orders")).isEqualTo(1_000);
    }

    /** A running task would wait for the next record, to tell a bad record from a bad table. */
    @Test
    void redriveRejectsMissingColumn() {
        JdbcSinkProperties setup =
                orders().set("statements.order.sql", "INSERT INTO orders (event_id, customer) VALUES (:event.id, 1)");

        DetachedTask.Result result = writeDetached(setup, order(0, 1, "short"));

        assertThat(result.outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(result.reason()).contains(server.pick("23502", "1364"));
        assertThat(db.count("processed_events")).isZero();
    }

    @Test
    void redriveRejectsMissingParent() {
        DetachedTask.Result result = writeDetached(orders().set("foreign.key.wait.ms", "600000"), order(0, 9, "short"));

        assertThat(result.outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(result.reason()).contains("orders_customer_fkey");
    }

    /** Writes the record as the CLI does. */
    private static DetachedTask.Result writeDetached(JdbcSinkProperties setup, SinkRecord record) {
        InspectorProvider provider =
                ServiceLoader.load(InspectorProvider.class).findFirst().orElseThrow();
        try (SinkInspector<?> inspector = provider.inspect(setup.config());
                DetachedTask task = inspector.startTask(false)) {
            return task.write(record, Duration.ofMinutes(1));
        }
    }

    @Test
    void stopsAtBadRecordWithoutTolerance() {
        List<SinkRecord> records = new ArrayList<>();
        for (int n = 0; n < 100; n++) {
            records.add(order(n, n == 37 ? 99 : 1, "short"));
        }
        try (SinkTaskHarness task = orders().set("errors.tolerance", "none")
                .without("errors.deadletterqueue.topic.name")
                .start()) {
            assertThatThrownBy(() -> task.write(records))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("offset 37")
                    .hasMessageContaining(server.pick("23503", "1452"))
                    .hasMessageContaining("errors.tolerance");
            assertThat(task.committable()).isEqualTo(37);
        }
        assertThat(db.count("orders")).isEqualTo(37);
        db.run("INSERT INTO customers VALUES (99)");
        try (SinkTaskHarness task = orders().set("errors.tolerance", "none")
                .without("errors.deadletterqueue.topic.name")
                .start()) {
            task.write(records.subList(37, 100));
        }
        assertThat(db.count("orders")).isEqualTo(100);
    }

    @Test
    void aStatementThatFailsTakesTheEarlierStatementsOfItsEventWithIt() {
        try (SinkTaskHarness task =
                server.payments().set("statements", "balance,payment").start()) {
            task.write(payment(0, id(1), 5_000), payment(1, id(2), 2));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("statement 'payment'")
                    .hasMessageContaining(server.pick("23514", "check"));
        }
        assertThat(db.rows("SELECT balance FROM accounts WHERE id = 1")).containsExactly("2");
    }

    @Test
    void rejectsUnreadableRecordsAlone() {
        ConnectHeaders retyped = new ConnectHeaders();
        retyped.addLong("id", 7);
        retyped.addString("eventType", "Paid");
        ConnectHeaders malformed = new ConnectHeaders();
        malformed.addString("id", "1-1-1-1-1");
        malformed.addString("eventType", "Paid");
        Map<String, Object> value = Map.of("account", 1, "amount", 1);
        try (SinkTaskHarness task = server.payments().start()) {
            task.write(
                    payment(0, id(1), 1),
                    event(1, null, "Paid", value),
                    SinkRecords.record(2, retyped, value),
                    SinkRecords.record(3, malformed, value),
                    payment(4, id(2), "no number"),
                    payment(5, id(3), "\0"),
                    event(6, null, "Unknown", value),
                    payment(7, id(4), 1));
            assertThat(task.deadLetters()).hasSize(5);
            assertThat(task.count(Outcome.FILTERED)).isEqualTo(1);
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
            assertThat(task.committable()).isEqualTo(8);
            assertThat(task.deadLetters().get(1).error()).hasMessageContaining("header.converter");
            assertThat(task.deadLetters()).noneMatch(letter -> letter.reason().contains("no number"));
        }
    }

    @ParameterizedTest
    @CsvSource({"all, false", "all, true", "none, false"})
    void countsAppliedEventThatLacksNewFieldAsDuplicate(String tolerance, String keepsOrder) {
        JdbcSinkProperties sink = orders().set("errors.tolerance", tolerance).set("preserve.key.order", keepsOrder);
        try (SinkTaskHarness task = sink.start()) {
            task.write(order(0, 1, "a"), order(1, 1, "b"));
        }
        sink.set("statements.order.sql", "INSERT INTO orders VALUES (:event.id, :customer, :fee)");
        SinkRecord[] records = {
            keyed(2, id(0), "name"), keyed(3, id(3), "fee"), keyed(4, id(3), "name"), keyed(5, id(1), "name")
        };

        try (SinkTaskHarness task = sink.start()) {
            assertThat(task.write(records).deadLetters()).isEmpty();
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(3);
            SinkRecord[] withNewInvalid = {keyed(6, id(6), "fee"), keyed(7, id(7), "name"), keyed(8, id(8), "fee")};
            if (tolerance.equals("none")) {
                assertThatThrownBy(() -> task.write(withNewInvalid))
                        .hasMessageContainingAll("offset 7", "has no value.fee");
            } else {
                assertThat(task.write(withNewInvalid).deadLetters().get(0).reason())
                        .contains("has no value.fee");
            }
        }
        assertThat(db.count("orders")).isEqualTo(tolerance.equals("all") && keepsOrder.equals("false") ? 5 : 4);
    }

    private static SinkRecord keyed(int offset, UUID id, String field) {
        SinkRecord record = event(offset, id, "Ordered", Map.of("customer", 1, field, "c"));
        return record.newRecord(
                record.topic(), record.kafkaPartition(), null, "key", null, record.value(), record.timestamp());
    }

    @Test
    void behaviorOnMissingIdFailStopsThere() {
        try (SinkTaskHarness task =
                server.payments().set("behavior.on.missing.id", "fail").start()) {
            assertThatThrownBy(() -> task.write(payment(0, id(1), 1), payment(1, null, 1), payment(2, id(2), 1)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("offset 1")
                    .hasMessageContaining("header.id");
            task.stop();
        }
    }
}
