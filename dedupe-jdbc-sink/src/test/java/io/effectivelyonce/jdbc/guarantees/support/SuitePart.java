package io.effectivelyonce.jdbc.guarantees.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * The tests of one subject in {@code AbstractGuaranteesIT}. Each begins with a new database that has payments and
 * accounts.
 */
public abstract class SuitePart {
    protected final ServerUnderTest server;
    protected final DatabaseExtension db;

    protected SuitePart(ServerUnderTest server) {
        this.server = server;
        this.db = server.db();
    }

    @BeforeEach
    void createPayments() {
        server.createPayments();
    }

    protected static List<SinkRecord> payments(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(n -> SinkRecords.payment(n, SinkRecords.id(n), 1))
                .toList();
    }

    /** Another session holds the account's row, so that a batch hangs in the middle of its transaction. */
    protected Connection holdAccount() throws SQLException {
        Connection holder = db.connection();
        holder.setAutoCommit(false);
        try (Statement lock = holder.createStatement()) {
            lock.execute("SELECT 1 FROM accounts WHERE id = 1 FOR UPDATE");
        }
        return holder;
    }

    protected void eachAppliedOnceInOrder(int events) {
        assertThat(db.rows("SELECT balance, length(trail) FROM accounts WHERE id = 1"))
                .containsExactly(events + " " + 2 * events);
        assertThat(db.count("payments")).isEqualTo(events);
        assertThat(db.count("processed_events")).isEqualTo(events);
    }

    @AfterEach
    void running() {
        if (!db.server().isRunning()) {
            db.server().start();
        }
    }

    protected String balance() {
        return db.rows("SELECT balance FROM accounts WHERE id = 1").get(0);
    }

    protected JdbcSinkProperties keepingTenDays() {
        return server.counting()
                .set("event.time.from", "value.at")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()));
    }

    protected static SinkRecord paidDaysAgo(int offset, int n, int days) {
        return SinkRecords.event(
                offset,
                SinkRecords.id(n),
                "Paid",
                Map.of(
                        "account",
                        1,
                        "amount",
                        n,
                        "at",
                        Instant.now().minus(Duration.ofDays(days)).toString()));
    }
}
