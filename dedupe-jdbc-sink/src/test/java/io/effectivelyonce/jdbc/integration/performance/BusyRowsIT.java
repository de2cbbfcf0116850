package io.effectivelyonce.jdbc.integration.performance;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A batch of table mode with many changes of one row. The row's place in its page tells how often it was written. */
@Sampled
class BusyRowsIT {
    private static final int CHANGES = 20;

    /** Even the overwritten upserts of such a batch count as a backlog. */
    private static final int BACKLOG = OptimisticWrites.BACKLOG + 2;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void table() {
        postgres.run(
                "CREATE TABLE orders (id int PRIMARY KEY, n int NOT NULL, status varchar(9), note text, version bigint)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2  | SELECT
            2  | ALTER TABLE orders ADD CHECK (n >= 0), ADD number serial
            2  | CREATE INDEX ON orders (status, n); CREATE INDEX ON orders (note)
            2  | CREATE TABLE lines (id int REFERENCES orders)
            20 | CREATE PUBLICATION copy FOR TABLE orders
            20 | ALTER TABLE orders ADD UNIQUE (n)
            20 | ALTER TABLE orders ADD CHECK (n < version)
            20 | ALTER TABLE orders ADD CHECK (n >= 0) NOT VALID
            20 | CREATE INDEX ON orders (n, note)
            """)
    void writesFirstAndLastChangeWhereThatIsCertain(int writes, String form) {
        postgres.run(form);
        try (SinkTaskHarness task = upserts(CHANGES).start()) {
            task.write(changes(0, CHANGES, n -> Map.of("n", n, "status", "s" + n)));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(CHANGES);
        }
        assertThat(postgres.rows("SELECT ctid, n, status FROM orders")).containsExactly("(0," + writes + ") 19 s19");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesColumnOfEarlierRecord(boolean versions) {
        try (SinkTaskHarness task = (versions ? versioned(CHANGES) : upserts(CHANGES)).start()) {
            task.write(changes(0, CHANGES, n -> n == 5 || n == 7 ? Map.of("n", n, "note", "at " + n) : Map.of("n", n)));
        }
        assertThat(postgres.rows("SELECT ctid, n, note FROM orders")).containsExactly("(0,3) 19 at 7");
    }

    @Test
    void rejectsInvalidRecordInTheMiddle() {
        try (SinkTaskHarness task = upserts(CHANGES).start()) {
            task.write(changes(0, CHANGES, n -> Map.of("n", n, "status", n == 7 ? "far too long" : "s" + n)));
            assertThat(task.deadLetters())
                    .map(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(7L);
        }
        assertThat(postgres.count("processed_events")).isEqualTo(CHANGES - 1);
        assertThat(postgres.rows("SELECT n FROM orders")).containsExactly("19");
    }

    @Test
    void noticesConstraintThatIsAddedWhileTaskRuns() {
        try (SinkTaskHarness task = upserts(CHANGES).start()) {
            task.write(changes(0, CHANGES, n -> Map.of("n", n)));
            postgres.run("UPDATE orders SET version = 27; ALTER TABLE orders ADD CHECK (n <> version)");
            task.write(changes(CHANGES, CHANGES, n -> Map.of("n", n)));
            assertThat(task.deadLetters())
                    .map(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(27L);
        }
    }

    /** The second batch of a backlog is written without reading the versions. */
    @Test
    void findsStaleChangeInBacklog() {
        int size = OptimisticWrites.BACKLOG;
        try (SinkTaskHarness task = versioned(size).start()) {
            task.write(changes(0, size, n -> Map.of("n", n)));
            task.write(IntStream.range(size, 2 * size)
                    .mapToObj(n -> {
                        int version = n == size + 7 ? n - 2 : n;
                        return SinkRecords.versionedRow(n, version, 1, Map.of("n", version));
                    })
                    .toList());
            assertThat(task.count(Outcome.STALE)).isEqualTo(1);
        }
        assertThat(postgres.rows("SELECT n FROM orders")).containsExactly(Integer.toString(2 * size - 1));
    }

    /** Each checked upsert takes a number from the sequence, which shows the check while the row is still locked. */
    @Test
    void checksBacklogBeforeLockingRow() throws SQLException {
        postgres.run("ALTER TABLE orders ADD number serial");
        try (SinkTaskHarness task = upserts(BACKLOG).start();
                Connection application = postgres.connection()) {
            task.write(changes(0, BACKLOG, n -> Map.of("n", n)));
            Sql.run(application, "BEGIN; SELECT FROM orders FOR UPDATE");
            task.put(changes(BACKLOG, BACKLOG, n -> Map.of("n", n)));
            await().until(() -> postgres.count("orders_number_seq WHERE last_value > " + (2 * BACKLOG - 3)) == 1);
            Sql.run(application, "COMMIT");
            task.awaitOutcomes();
        }
        assertThat(postgres.rows("SELECT n FROM orders")).containsExactly(Integer.toString(2 * BACKLOG - 1));
    }

    /** The second batch of a backlog is checked before its rows are written. */
    @Test
    void insertsMissingRowOfBacklog() {
        try (SinkTaskHarness task = upserts(BACKLOG).start()) {
            task.write(changes(0, BACKLOG, n -> Map.of("n", n)));
            postgres.run("DELETE FROM orders");
            task.write(changes(BACKLOG, BACKLOG, n -> Map.of("n", n)));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2 * BACKLOG);
        }
        assertThat(postgres.rows("SELECT n FROM orders")).containsExactly(Integer.toString(2 * BACKLOG - 1));
    }

    @Test
    void rejectsInvalidRecordInBacklog() {
        try (SinkTaskHarness task = upserts(BACKLOG).start()) {
            task.write(changes(0, BACKLOG, n -> Map.of("n", n)));
            task.write(changes(
                    BACKLOG, BACKLOG, n -> Map.of("n", n, "status", n == BACKLOG + 7 ? "far too long" : "s")));

            assertThat(task.deadLetters())
                    .map(letter -> letter.record().originalKafkaOffset())
                    .containsExactly(BACKLOG + 7L);
        }
        assertThat(postgres.count("processed_events")).isEqualTo(2 * BACKLOG - 1);
    }

    private static JdbcSinkProperties upserts(int batch) {
        return JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("batch.size", Integer.toString(batch))
                .set("linger.ms", "20000");
    }

    private static JdbcSinkProperties versioned(int batch) {
        return upserts(batch).set("version.from", "header.version").set("version.column", "version");
    }

    private static List<SinkRecord> changes(int first, int count, IntFunction<Map<String, Object>> fields) {
        return IntStream.range(first, first + count)
                .mapToObj(n -> SinkRecords.versionedRow(n, n, 1, fields.apply(n)))
                .toList();
    }
}
