package io.effectivelyonce.jdbc.integration.performance;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.AbstractMemoryCountTest;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A task takes the most memory while it waits for a lock, because it then has the encoded batch too. */
@Sampled
class EventMemoryIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension("""
            CREATE TABLE orders (n bigint PRIMARY KEY, note text, lines jsonb);
            CREATE TABLE lines (n bigint, sku text, quantity int)""");

    @Nested
    class Statements extends BehindLock {
        @Override
        JdbcSinkProperties sink() {
            return JdbcSinkProperties.oneStatement(postgres)
                    .set("statements", "one,line")
                    .set("statements.one.sql", "INSERT INTO orders VALUES (:n, :note, :lines) ON CONFLICT DO NOTHING")
                    .set("statements.line.for.each", "value.lines")
                    .set("statements.line.sql", "INSERT INTO lines VALUES (:n, :item.sku, :item.quantity)");
        }
    }

    @Nested
    class TableMode extends BehindLock {
        @Override
        JdbcSinkProperties sink() {
            return JdbcSinkProperties.rows(postgres)
                    .set("insert.mode", "upsert")
                    .set("pk.mode", "record_value")
                    .set("behavior.on.unmatched", "reject")
                    .set("pk.fields", "n");
        }
    }

    abstract static class BehindLock extends AbstractMemoryCountTest {
        private Connection other;

        abstract JdbcSinkProperties sink();

        @Override
        protected SinkTaskHarness startBlockedTask() throws SQLException {
            other = DriverManager.getConnection(
                    postgres.url(), postgres.server().user(), postgres.server().password());
            other.setAutoCommit(false);
            try (Statement statement = other.createStatement()) {
                statement.execute("INSERT INTO orders VALUES (0)");
            }
            return sink().start();
        }

        @Override
        protected void awaitBlocked(SinkTaskHarness task) {
            Waiting.await()
                    .until(() -> postgres.count(
                                    "pg_stat_activity WHERE wait_event = 'transactionid' AND datname = current_database()")
                            > 0);
        }

        @Override
        protected void unblock() throws SQLException {
            other.close();
        }

        @Override
        protected Converter kafkasConverter() {
            return new JsonConverter();
        }
    }
}
