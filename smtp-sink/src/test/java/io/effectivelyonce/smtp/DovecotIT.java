package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mail.Dovecot;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Logs in to a real submission server, which limits the length of a command. */
class DovecotIT {
    static final List<Integer> TOKEN_LENGTHS = List.of(40, 500, 760, 4_000);

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @AutoClose
    private static final ScriptedServer relay = new ScriptedServer();

    @AutoClose
    private static Dovecot dovecot;

    @AutoClose
    private final TokenServer tokens = new TokenServer();

    @BeforeAll
    static void startDovecot(@TempDir Path folder) {
        Prerequisites.require(Dovecot.isAvailable(), Dovecot.MISSING);
        Map<String, String> secrets = new HashMap<>(Map.of("shop", "secret"));
        TOKEN_LENGTHS.forEach(length -> secrets.put("shop" + length, "t".repeat(length)));
        dovecot = Dovecot.start(folder, relay.port(), secrets);
    }

    @ParameterizedTest
    @FieldSource("TOKEN_LENGTHS")
    void sendsWithToken(int length) {
        Map<String, String> config = configOf("shop" + length);
        tokens.addTo(config);
        tokens.issue(() -> "t".repeat(length));

        assertSends(config);
    }

    @Test
    void sendsWithPassword() {
        Map<String, String> config = configOf("shop");
        config.put("smtp.password", "secret");

        assertSends(config);
    }

    @Test
    void reportsRefusedToken() {
        Map<String, String> config = configOf("shop");
        tokens.addTo(config);
        tokens.issue(() -> "x".repeat(4_000));

        assertThat(TestConfigs.problems(config).get("smtp.user")).contains("rejects the credentials (535 5.7.8)");
    }

    private static Map<String, String> configOf(String user) {
        Map<String, String> config = TestConfigs.of(dovecot.port(), postgres);
        config.put("smtp.user", user);
        return config;
    }

    private static void assertSends(Map<String, String> config) {
        String subject = config.get("smtp.user");
        assertThat(TestConfigs.problems(config)).isEmpty();
        try (SinkTaskHarness task = SinkTaskHarness.start(SmtpSinkTask::new, config)) {
            task.write(TestConfigs.mail(SinkRecords.topic("mails"), subject));
        }
        assertThat(relay.subjects()).containsOnlyOnce(subject);
    }
}
