package io.effectivelyonce.jdbc.integration.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the transactions in which PostgreSQL gets the offsets. What holds on every database is in
 * {@code AbstractOffsetsIT}.
 */
class PostgresOffsetsIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> payment(n, id(n), 1)).toList();
    }

    private static List<String> kept() {
        return postgres.rows(
                "SELECT consumer, topic, partition, next_offset FROM processed_offsets WHERE topic NOT LIKE '% (writer %'"
                        + " AND topic NOT LIKE '% (claimed)' AND topic NOT LIKE '% (options)' AND topic NOT LIKE '% (text %'"
                        + " AND topic NOT IN ('orders (read until)', 'orders (newest)') ORDER BY 1, 2, 3");
    }

    @Test
    void theOffsetIsStoredInTheTransactionOfItsEvents() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payments(0, 10));
            assertThat(kept()).containsExactly("payments orders 0 10");
            assertThat(
                            postgres.rows(
                                    "SELECT count(DISTINCT xmin::text) FROM (SELECT xmin FROM processed_offsets"
                                            + " WHERE topic NOT LIKE '% (options)' AND topic NOT LIKE '% (text %'"
                                            + " UNION ALL SELECT xmin FROM processed_events UNION ALL SELECT xmin FROM payments) AS all_rows"))
                    .containsExactly("1");
        }
    }

    @Test
    void offsetsOfFilteredRecordsAreStoredInASeparateTransaction() throws SQLException {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start();
                Connection holder = postgres.connection();
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute("LOCK TABLE payments"); // the writer reads its definition before it writes anything
            task.put(IntStream.range(0, 5)
                    .mapToObj(n -> event(n, id(n), "Other", Map.of()))
                    .toList());
            assertThat(task.committable()).as("before the table contains it").isLessThan(5);
            holder.rollback();
            task.awaitOutcomes();
            assertThat(kept()).containsExactly("payments orders 0 5");
            task.write(payment(5, id(5), 1), event(6, id(6), "Other", Map.of()));
            assertThat(kept()).containsExactly("payments orders 0 7");
        }
    }
}
