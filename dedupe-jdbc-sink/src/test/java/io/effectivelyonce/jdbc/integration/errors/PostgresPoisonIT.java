package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests records that violate PostgreSQL's deferred constraints. What holds on every database is in
 * {@code AbstractPoisonIT}.
 */
class PostgresPoisonIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void tables() {
        postgres.run(JdbcSinkProperties.TABLES);
        postgres.run("""
                CREATE TABLE customers (id int PRIMARY KEY);
                INSERT INTO customers VALUES (1);
                CREATE TABLE orders (event_id uuid PRIMARY KEY, customer int NOT NULL REFERENCES customers,
                                     name varchar(10) NOT NULL)""");
    }

    private static JdbcSinkProperties orders() {
        return JdbcSinkProperties.payments(postgres)
                .set("foreign.key.wait.ms", "0")
                .set("statements", "order")
                .set("statements.order.sql", "INSERT INTO orders VALUES (:event.id, :customer, :name)")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .without("statements.balance.sql")
                .without("statements.balance.when.in");
    }

    private static SinkRecord order(int n, int customer, String name) {
        return event(n, id(n), "Ordered", Map.of("customer", customer, "name", name));
    }

    @Test
    void anErrorThatOccursOnlyAtCommitIsIsolatedToo() {
        postgres.run("ALTER TABLE orders ALTER CONSTRAINT orders_customer_fkey DEFERRABLE INITIALLY DEFERRED");
        try (SinkTaskHarness task = orders().start()) {
            task.write(order(0, 1, "a"), order(1, 99, "b"), order(2, 1, "c"));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("offset 1")
                    .hasMessageContaining("COMMIT");
        }
        assertThat(postgres.count("orders")).isEqualTo(2);
    }

    /**
     * The first event references a row that only the second one inserts. Alone it fails at COMMIT, so it fails in a
     * batch too.
     */
    @Test
    void aDeferredConstraintIsCheckedForEachEventSeparately() {
        postgres.run("ALTER TABLE orders ALTER CONSTRAINT orders_customer_fkey DEFERRABLE INITIALLY DEFERRED");
        JdbcSinkProperties setup = orders().set("statements", "order,customer")
                .set("statements.order.when.in", "Ordered,Both")
                .set("statements.customer.sql", "INSERT INTO customers VALUES (:customer)")
                .set("statements.customer.when.in", "Signed,Both");
        try (SinkTaskHarness task = setup.start()) {
            task.write(
                    order(0, 7, "early"),
                    event(1, id(1), "Signed", Map.of("customer", 7)),
                    order(2, 7, "late"),
                    event(3, id(3), "Both", Map.of("customer", 8, "name", "both")),
                    order(4, 8, "later"));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("offset 0")
                    .hasMessageContaining("23503");
        }
        assertThat(postgres.rows("SELECT name FROM orders ORDER BY name")).containsExactly("both", "late", "later");
    }
}
