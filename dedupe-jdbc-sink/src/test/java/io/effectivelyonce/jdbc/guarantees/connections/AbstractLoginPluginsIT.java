package io.effectivelyonce.jdbc.guarantees.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.integration.connections.ExpiringPasswords;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/** Logins through a plugin of the driver, without a password in the configuration. */
public abstract class AbstractLoginPluginsIT extends SuitePart {
    protected AbstractLoginPluginsIT(ServerUnderTest server) {
        super(server);
    }

    private JdbcSinkProperties withPlugin() {
        return server.asUser(server.counting(), "ALL", server.pick("accounts", "*"))
                .without("connection.password")
                .set("connection.url", db.url())
                .set("connection." + ExpiringPasswords.PROPERTY, db.name())
                .set(
                        server.pick("connection.authenticationPluginClassName", "connection.credentialType"),
                        server.pick(ExpiringPasswords.ForPostgres.class.getName(), ExpiringPasswords.TYPE));
    }

    @Test
    void showsReasonWithoutSecret() {
        JdbcSinkProperties setup = withPlugin().set("connection.tokens.clientSecret", "Private");
        ExpiringPasswords.ISSUERS.put(db.name(), () -> {
            throw new IllegalStateException("no token", new IOException("the secret Private has expired"));
        });
        String reason = "the secret [hidden] has expired";

        assertThat(setup.problems().toString()).contains("no token", reason).doesNotContain("Private");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = setup.start()) {
            task.put(payments(0, 1)).awaitWaiting();
            Waiting.await().until(() -> log.text().contains(reason));
            assertThat(log.text()).doesNotContain("Private");
        }
    }

    @Test
    void hidesSecretInSqlException() {
        JdbcSinkProperties setup = withPlugin().set("connection.tokens.clientSecret", "Private");
        ExpiringPasswords.ISSUERS.put(db.name(), () -> {
            throw new PSQLException("Private is refused", PSQLState.CONNECTION_UNABLE_TO_CONNECT);
        });

        assertThat(setup.problems().toString()).contains("[hidden] is refused").doesNotContain("Private");
    }

    @Test
    void waitsForPasswordAndRenewsIt() {
        JdbcSinkProperties setup = withPlugin();
        db.run(server.pick("GRANT CREATE ON SCHEMA public TO " + db.name(), "DO 0"));
        ExpiringPasswords.ISSUERS.put(db.name(), () -> {
            throw new IllegalStateException("the issuer is down");
        });
        try (SinkTaskHarness task = setup.start()) {
            task.put(payments(0, 1)).awaitWaiting();
            ExpiringPasswords.ISSUERS.put(db.name(), () -> "secret");
            task.awaitOutcomes();
            assertThat(setup.problems()).isEmpty();
            db.run("ALTER USER " + db.name() + server.pick(" PASSWORD", " IDENTIFIED BY") + " 'second'");
            ExpiringPasswords.ISSUERS.put(db.name(), () -> "second");
            server.terminateOthers();
            task.write(payments(1, 2));
        }
        assertThat(balance()).isEqualTo("2");
    }

    @Test
    void aMissingJarIsNamedAndNotWaitedFor() {
        JdbcSinkProperties setup = server.counting()
                .set("connection.socketFactory", "com.example.Missing")
                .set("connection.cloudSqlInstance", "project:region:instance");
        assertThat(setup.problems().toString()).contains("socketFactory names is missing", "lib directory");
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(payments(0, 1))).hasMessageContaining("lib directory");
        }
    }
}
