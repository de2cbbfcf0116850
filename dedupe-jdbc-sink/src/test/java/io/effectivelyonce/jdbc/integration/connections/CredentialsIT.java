package io.effectivelyonce.jdbc.integration.connections;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Credentials that are wrong from the start, or become wrong later. */
class CredentialsIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @BeforeEach
    void role() {
        postgres.run(JdbcSinkProperties.TABLES);
        postgres.run("CREATE ROLE writer LOGIN PASSWORD 'first'; GRANT CREATE ON SCHEMA public TO writer;"
                + " GRANT ALL ON payments, accounts TO writer");
    }

    @AfterEach
    void noRole() {
        postgres.run("DROP OWNED BY writer CASCADE; DROP ROLE writer");
    }

    private static JdbcSinkProperties writer(String password) {
        return JdbcSinkProperties.payments(postgres)
                .set("connection.user", "writer")
                .set("connection.password", password);
    }

    @Test
    void aMissingPasswordFailsTheTaskAtOnceWithTheRemedy() {
        try (SinkTaskHarness task = writer("").without("connection.password").start()) {
            assertThatThrownBy(() -> task.write(payment(0, id(0), 1)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("08004")
                    .hasMessageContaining("Nothing has been written")
                    .hasMessageContaining("connection.password")
                    .hasNoCause();
        }
    }

    @Test
    void usesPasswordRotatedBeforeFirstConnection() {
        try (SinkTaskHarness task = writer("outdated").start()) {
            task.context().configure(writer("first").config());

            task.write(payment(0, id(0), 1));
        }
        assertThat(postgres.count("payments")).isOne();
    }

    @Test
    void aRotatedPasswordIsReadAgainFromTheConfiguration() {
        try (SinkTaskHarness task = writer("first").start()) {
            task.write(payment(0, id(0), 1));
            postgres.run("ALTER ROLE writer PASSWORD 'second'");
            postgres.rows("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'writer'");
            task.put(payment(1, id(1), 1));
            task.staysPending(Duration.ofSeconds(1));
            task.context().configure(writer("second").config());
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("payments")).isEqualTo(2);
    }

    @Test
    void aConfigurationThatCannotBeReadAgainChangesNothing() {
        try (SinkTaskHarness task = writer("first").start()) {
            task.write(payment(0, id(0), 1));
            postgres.run("ALTER ROLE writer NOLOGIN");
            postgres.rows("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'writer'");
            task.context().configure(writer("first").without("connection.url").config());
            task.put(payment(1, id(1), 1));
            task.staysPending(Duration.ofSeconds(1));
            postgres.run("ALTER ROLE writer LOGIN");
            task.awaitOutcomes();
        }
        assertThat(postgres.count("payments")).isEqualTo(2);
    }
}
