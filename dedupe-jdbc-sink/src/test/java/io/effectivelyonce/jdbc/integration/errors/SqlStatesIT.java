package io.effectivelyonce.jdbc.integration.errors;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.DeadLetter;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The handling of a batch with one event for which a trigger raises a given SQLSTATE, for all classes and with a real
 * server.
 */
class SqlStatesIT {
    private static final List<String> OF_RECORDS = List.of(
            "22001", "22P02", "21000", "23001", "23502", "23503", "23505", "23514", "23P01", "27000", "42601", "44000",
            "54000", "P0001", "UE001");

    private static final List<String> OF_ENVIRONMENTS = List.of(
            "08006", "2200H", "25006", "25P03", "40001", "40P01", "53100", "53300", "55006", "55P03", "57014", "57P01",
            "58030");

    private static final List<String> OF_CONFIGURATIONS =
            List.of("42703", "26000", "28P01", "3D000", "3F000", "42P01", "42P10", "XX001");

    /** Raises the SQLSTATEs in the table faults for payments of the amounts there. */
    private static final int MARKED = 666;

    private static final String TRAP = """
            CREATE TABLE faults (amount int NOT NULL, state text NOT NULL);
            CREATE SEQUENCE sprung;
            CREATE FUNCTION trap() RETURNS trigger LANGUAGE plpgsql AS $$
            DECLARE chosen text;
            BEGIN
                SELECT state INTO chosen FROM faults WHERE amount = NEW.amount;
                IF FOUND THEN
                    PERFORM nextval('sprung');
                    RAISE EXCEPTION 'Mrs. Private' USING ERRCODE = chosen;
                END IF;
                RETURN NEW;
            END $$;
            CREATE TRIGGER trap BEFORE INSERT ON payments FOR EACH ROW EXECUTE FUNCTION trap()""";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void tables() {
        postgres.run(JdbcSinkProperties.TABLES + ";" + TRAP);
    }

    private static JdbcSinkProperties setup() {
        return JdbcSinkProperties.payments(postgres).set("retry.backoff.max.ms", "50");
    }

    private static void raises(int amount, String state) {
        postgres.run("INSERT INTO faults VALUES (" + amount + ", '" + state + "')");
    }

    private static void raisesNothing() {
        postgres.run("TRUNCATE faults");
    }

    private static long balance() {
        return Long.parseLong(
                postgres.rows("SELECT balance FROM accounts WHERE id = 1").get(0));
    }

    private static List<SinkRecord> threeWithOneMarked(int from) {
        return List.of(
                payment(from, id(from), 1),
                payment(from + 1, id(from + 1), MARKED),
                payment(from + 2, id(from + 2), 1));
    }

    @Test
    void rejectsRecordErrorsAlone() {
        List<SinkRecord> log = new ArrayList<>();
        for (String state : OF_RECORDS) {
            int amount = MARKED + log.size();
            raises(amount, state);
            log.add(payment(log.size(), id(log.size()), amount));
            log.add(payment(log.size(), id(log.size()), 1));
        }
        try (SinkTaskHarness task = setup().start()) {
            task.write(log);
            assertThat(task.deadLetters()).hasSameSizeAs(OF_RECORDS);
            for (int n = 0; n < OF_RECORDS.size(); n++) {
                DeadLetter letter = task.deadLetters().get(n);
                assertThat(letter.record().kafkaOffset()).isEqualTo(2L * n);
                assertThat(letter.error())
                        .hasMessageContaining(OF_RECORDS.get(n))
                        .hasMessageContaining(id(2 * n).toString())
                        .hasMessageNotContaining("Private")
                        .hasNoCause();
            }
        }
        assertThat(balance()).isEqualTo(OF_RECORDS.size());
        assertThat(postgres.count("processed_events")).isEqualTo(OF_RECORDS.size());
    }

    @Test
    void environmentErrorsAreWaitedOutAndNothingIsRejected() {
        try (SinkTaskHarness task = setup().start()) {
            int from = 0;
            for (String state : OF_ENVIRONMENTS) {
                long before = triesOfTheTrap();
                raises(MARKED, state);
                task.put(threeWithOneMarked(from));
                await().until(() -> {
                    task.put();
                    return triesOfTheTrap() >= before + 3;
                });
                assertThat(task.committable()).as(state).isLessThanOrEqualTo(from + 1);
                raisesNothing();
                task.awaitOutcomes();
                from += 3;
                assertThat(task.deadLetters()).as(state).isEmpty();
                assertThat(balance()).as(state).isEqualTo(from / 3 * (long) (2 + MARKED));
            }
        }
    }

    /** How often the error was raised. It is counted by a sequence, which isn't rolled back. */
    private static long triesOfTheTrap() {
        return Long.parseLong(postgres.rows("SELECT CASE WHEN is_called THEN last_value ELSE 0 END FROM sprung")
                .get(0));
    }

    @Test
    void configurationErrorsFailATaskThatHasWrittenNothing() {
        for (String state : OF_CONFIGURATIONS) {
            raises(MARKED, state);
            // in transactions of their own, the events before the marked one would be written
            try (SinkTaskHarness task =
                    setup().set("transaction.per.event", "never").start()) {
                assertThatThrownBy(() -> task.write(threeWithOneMarked(0)))
                        .isInstanceOf(ConnectException.class)
                        .hasMessageContaining(state)
                        .hasMessageContaining("Nothing has been written")
                        .hasMessageNotContaining("Private")
                        .hasNoCause();
                assertThat(task.deadLetters()).isEmpty();
                assertThat(task.committable()).isLessThanOrEqualTo(0);
            }
            assertThat(balance()).as(state).isZero();
            raisesNothing();
        }
    }

    @Test
    void waitsOutLaterConfigurationErrors() {
        try (SinkTaskHarness task = setup().start()) {
            task.write(payment(0, id(0), 1));
            int from = 1;
            for (String state : OF_CONFIGURATIONS) {
                long before = triesOfTheTrap();
                long balance = balance();
                raises(MARKED, state);
                task.put(threeWithOneMarked(from));
                await().until(() -> {
                    task.put();
                    return triesOfTheTrap() >= before + 4;
                });
                assertThat(balance()).as(state).isEqualTo(balance + 1);
                raisesNothing();
                task.awaitOutcomes();
                from += 3;
                assertThat(task.deadLetters()).as(state).isEmpty();
                assertThat(balance()).as(state).isEqualTo(balance + 2 + MARKED);
            }
        }
    }
}
