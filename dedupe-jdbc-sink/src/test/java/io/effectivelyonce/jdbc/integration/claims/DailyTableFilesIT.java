package io.effectivelyonce.jdbc.integration.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.TableFiles;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the files of the daily layout in connect-configs/tables. Only PostgreSQL has that layout; the other files of
 * the claims are in {@code AbstractTableFilesIT}.
 */
class DailyTableFilesIT {
    /** The cleaner gives up if another session holds a lock, and retries after a minute. */
    private static final Duration CLEANED = Duration.ofMinutes(3);

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private final Instant now = Instant.now();

    @ParameterizedTest
    @ValueSource(strings = {"claims-daily", "claims-daily-text"})
    void createsTablesOfFile(String file) throws IOException, SQLException {
        try (SinkTaskHarness task = sinkFor(file).start()) {
            task.write(paid(0, 1, 1));
        }
        try (Connection connection = postgres.connection()) {
            TableFiles.of(postgres.url(), file).assertSameAsTablesIn(connection);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"claims-daily", "claims-daily-text"})
    void addsPartitionsToTableOfFile(String file) throws IOException {
        JdbcSinkProperties sink = onTablesOf(file);
        assertThat(sink.problems()).isEmpty();
        try (SinkTaskHarness task = sink.start()) {
            task.write(paid(0, 1, 1));
            task.write(paid(1, 2, 6));
            task.write(paid(2, 1, 1));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(amounts()).containsExactly("1", "2");
    }

    @Test
    void failsWithoutPrivilegeToAddPartitions() throws IOException {
        JdbcSinkProperties sink = onTablesOf("claims-daily");
        postgres.run("REVOKE CREATE ON SCHEMA public FROM " + postgres.name());
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = sink.start()) {
            await().atMost(CLEANED).untilAsserted(() -> assertThat(log.text()).contains("CREATE on its schema"));
            assertThat(task.awaitFailureAt(paid(0, 1, 1)))
                    .hasMessageContainingAll("adding a partition", "permission denied for schema public");
        }
        assertThat(amounts()).isEmpty();

        postgres.run("GRANT CREATE ON SCHEMA public TO " + postgres.name());
        try (SinkTaskHarness task = sink.start()) {
            task.write(paid(0, 1, 1));
        }
        assertThat(amounts()).containsExactly("1");
    }

    /** Runs the files with their grants as a role for migrations, which is no superuser. */
    private static JdbcSinkProperties onTablesOf(String claims) throws IOException {
        String role = postgres.name();
        TableFiles files = TableFiles.of(postgres.url(), claims, "offsets");
        postgres.run(files.newUser(role));
        postgres.run("""
                GRANT ALL ON ALL TABLES IN SCHEMA public TO %1$s;
                GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO %1$s;
                CREATE ROLE %1$s_flyway;
                ALTER SCHEMA public OWNER TO %1$s_flyway;
                GRANT %1$s TO %1$s_flyway;
                SET ROLE %1$s_flyway;
                %2$s
                RESET ROLE""".formatted(role, files.withGrantsTo(role)));
        return sinkFor(claims)
                .set("connection.user", role)
                .set("connection.password", TableFiles.PASSWORD)
                .set("dedupe.table.create", "false")
                .set("offsets.table.create", "false");
    }

    private static JdbcSinkProperties sinkFor(String claims) {
        return JdbcSinkProperties.oneStatement(postgres)
                .set(
                        "statements.one.sql",
                        "INSERT INTO payments (event_id, amount) VALUES (gen_random_uuid(), :amount)")
                .set("event.id.type", claims.endsWith("-text") ? "text" : "uuid")
                .set("dedupe.table.layout", "daily")
                .set("event.time.from", "value.at")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()));
    }

    private SinkRecord paid(long offset, int n, int daysAgo) {
        String at = now.minus(Duration.ofDays(daysAgo)).toString();
        return event(offset, id(n), "Paid", Map.of("amount", n, "at", at));
    }

    private static List<String> amounts() {
        return postgres.rows("SELECT amount FROM payments ORDER BY amount");
    }
}
