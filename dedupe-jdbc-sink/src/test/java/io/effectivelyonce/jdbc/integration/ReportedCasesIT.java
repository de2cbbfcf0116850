package io.effectivelyonce.jdbc.integration;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Problems that users of other JDBC sinks have reported, with other data. */
class ReportedCasesIT {

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private static String balance() {
        return postgres.rows("SELECT balance FROM accounts WHERE id = 1").get(0);
    }

    private static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> payment(n, id(n), 1)).toList();
    }

    @Test
    void survivesCrashBeforeOffsetCommit() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payments(0, 5));
        }
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payments(2, 8));
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(3);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("payments")).isEqualTo(8);
        assertThat(balance()).isEqualTo("8");
    }

    @Test
    void aTopicThatAlwaysFailsDoesNotDuplicateTheRowsOfAnother() {
        JdbcSinkProperties strict = JdbcSinkProperties.payments(postgres)
                .set("errors.tolerance", "none")
                .without("errors.deadletterqueue.topic.name");
        SinkRecord bad = SinkRecords.topic("bad")
                .id(id(99))
                .header("eventType", "Paid")
                .value(Map.of("account", 1, "amount", "x"));
        for (int restart = 0; restart < 3; restart++) {
            try (SinkTaskHarness task = strict.start()) {
                task.put(payments(0, 20));
                assertThatThrownBy(() -> task.write(bad))
                        .isInstanceOf(ConnectException.class)
                        .hasMessageContaining("topic bad");
                assertThat(task.committable(SinkRecords.PARTITION)).isEqualTo(20);
            }
        }
        assertThat(balance()).isEqualTo("20");
    }

    @Test
    void offsetsBelongToTheOriginalTopicIfATransformRenamesIt() {
        postgres.run("CREATE TABLE seen (topic text)");
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres)
                .set("statements", "payment,seen")
                .without("statements.balance.sql")
                .without("statements.balance.when.in")
                .set("statements.seen.sql", "INSERT INTO seen VALUES (:topic)");
        List<SinkRecord> renamed =
                payments(0, 5).stream().map(ReportedCasesIT::renamed).toList();
        for (int round = 0; round < 2; round++) {
            try (SinkTaskHarness task = setup.start()) {
                task.write(renamed);
                assertThat(task.committable()).isEqualTo(5);
            }
        }
        assertThat(postgres.rows("SELECT topic, count(*) FROM seen GROUP BY topic"))
                .containsExactly("renamed 5");
    }

    private static SinkRecord renamed(SinkRecord record) {
        return record.newRecord(
                "renamed",
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp(),
                record.headers());
    }

    @Test
    void distinguishesEventsOfMergedTopics() {
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres).set("event.id.from", "topic,partition,offset");
        SinkRecord other = SinkRecords.at(new TopicPartition("others", 0), payment(0, id(1), 5));
        try (SinkTaskHarness task = setup.start()) {
            task.write(renamed(payment(0, id(0), 5)));
            assertThatThrownBy(() -> task.write(renamed(other))).hasMessageContaining("orders-0 and others-0");
            assertThat(task.committable(new TopicPartition("others", 0))).isZero();
        }
        assertThat(balance()).isEqualTo("5");
    }

    @Test
    void aRecordWithoutAValueGetsNoValueOfOtherRecords() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(0), 5), event(1, id(1), "Paid", null), payment(2, id(2), 7));
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(task.deadLetters().get(0).error()).hasMessageContaining("a tombstone");
        }
        assertThat(balance()).isEqualTo("12");
        assertThat(postgres.count("payments")).isEqualTo(2);
    }
}
