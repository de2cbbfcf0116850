package io.effectivelyonce.jdbc.guarantees.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code statements.NAME.rows}: a run that affects the wrong number of rows makes its record invalid. */
public abstract class AbstractExpectedRowsIT extends SuitePart {
    protected AbstractExpectedRowsIT(ServerUnderTest server) {
        super(server);
    }

    @BeforeEach
    void tables() {
        db.run("""
                CREATE TABLE stock (sku varchar(9), place int, quantity int, PRIMARY KEY (sku, place));
                INSERT INTO stock VALUES ('bolt', 1, 100), ('nut', 1, 100), ('nut', 2, 100);
                CREATE TABLE bookings (event_id char(36), sku text)""");
    }

    private JdbcSinkProperties stock(String rows) {
        return server.payments()
                .set("statements", "take,booking")
                .without("statements.payment.sql")
                .without("statements.payment.when.in")
                .without("statements.balance.sql")
                .without("statements.balance.when.in")
                .set("statements.booking.sql", "INSERT INTO bookings VALUES (:event.id, :sku)")
                .set(
                        "statements.take.sql",
                        "UPDATE stock SET quantity = quantity - :quantity WHERE sku = :sku AND quantity >= :quantity")
                .set("statements.take.rows", rows);
    }

    private SinkRecord take(int n, String sku, int quantity) {
        return event(n, id(n), "Taken", Map.of("sku", sku, "quantity", quantity));
    }

    private List<String> left() {
        return db.rows("SELECT sku, place, quantity FROM stock ORDER BY sku, place");
    }

    @Test
    void rejectsDecrementThatMatchesNoRow() {
        List<SinkRecord> records = new ArrayList<>();
        for (int n = 0; n < 200; n++) {
            records.add(take(n, n == 77 ? "screw" : "bolt", n == 150 ? 5_000 : 0));
        }
        try (SinkTaskHarness task = stock("one").start()) {
            task.write(records);
            assertThat(task.deadLetters())
                    .extracting(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(77L, 150L);
            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContaining("statement 'take' affected 0 rows")
                    .hasMessageContaining("statements.take.rows is one")
                    .hasMessageContaining(id(77).toString())
                    .hasMessageNotContaining("screw");
            assertThat(db.count("processed_events")).isEqualTo(198);
            assertThat(db.count("bookings")).isEqualTo(198);

            db.run("INSERT INTO stock VALUES ('screw', 1, 5)");
            task.write(event(200, id(77), "Taken", Map.of("sku", "screw", "quantity", 2)));
        }
        assertThat(left()).contains("screw 1 3");
        assertThat(db.count("processed_events")).isEqualTo(199);
    }

    @Test
    void stockThatRunsOutInTheMiddleOfABatchIsGivenToTheEarlierEvents() {
        try (SinkTaskHarness task = stock("one").start()) {
            task.write(take(0, "bolt", 60), take(1, "bolt", 30), take(2, "bolt", 20), take(3, "bolt", 10));
            assertThat(task.deadLetters())
                    .extracting(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(2L);
        }
        assertThat(left()).contains("bolt 1 0");
    }

    @Test
    void stopsAtDecrementThatMatchesNoRow() {
        try (SinkTaskHarness task = stock("one")
                .set("errors.tolerance", "none")
                .without("errors.deadletterqueue.topic.name")
                .start()) {
            assertThatThrownBy(() -> task.write(take(0, "bolt", 1), take(1, "screw", 1), take(2, "bolt", 1)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("offset 1")
                    .hasMessageContaining("affected 0 rows");
            assertThat(task.committable()).isEqualTo(1);
        }
        assertThat(left()).contains("bolt 1 99");
    }

    @ParameterizedTest
    @CsvSource({"any,0", "at-least-one,1", "one,2"})
    void eachSettingAcceptsItsNumbersOfRows(String rows, int rejected) {
        try (SinkTaskHarness task = stock(rows).start()) {
            task.write(take(0, "screw", 1), take(1, "bolt", 1), take(2, "nut", 1));
            assertThat(task.deadLetters()).hasSize(rejected);
        }
        assertThat(db.count("processed_events")).isEqualTo(3 - rejected);
    }

    @Test
    void ifAStatementReturnsRowsTheseAreCounted() {

        try (SinkTaskHarness task = stock("one")
                .set("statements.take.sql", "SELECT place FROM stock WHERE sku = :sku")
                .start()) {
            task.write(take(0, "screw", 1), take(1, "bolt", 1), take(2, "nut", 1));
            assertThat(task.deadLetters())
                    .extracting(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(0L, 2L);
        }
        assertThat(db.rows("SELECT sku FROM bookings")).containsExactly("bolt");
    }
}
