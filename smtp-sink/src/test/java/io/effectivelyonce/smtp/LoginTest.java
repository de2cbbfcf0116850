package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.Waiting;
import io.effectivelyonce.smtp.client.MailServer;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {

    @AutoClose
    private final ScriptedServer server = new ScriptedServer();

    @AutoClose
    private final TokenServer tokens = new TokenServer();

    private final Map<String, String> config = TestConfigs.offline();

    @BeforeEach
    void configure() {
        config.putAll(
                Map.of("smtp.port", Integer.toString(server.port()), "smtp.user", "shop", "smtp.password", "secret"));
    }

    /** For this user, 348 characters are the longest token that fits into the command. */
    @ParameterizedTest
    @CsvSource({"40, 'AUTH XOAUTH2 '", "348, 'AUTH XOAUTH2 '", "349, ''", "4000, ''"})
    void sendsLongTokenOnItsOwnLine(int length, String command) throws Exception {
        String token = "t".repeat(length);
        tokens.addTo(config);
        tokens.issue(() -> token);

        logIn();

        assertThat(server.count(command + base64("user=shop\1auth=Bearer " + token + "\1\1")))
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({"40, 'AUTH PLAIN '", "1000, ''"})
    void sendsLongPasswordOnItsOwnLine(int length, String command) throws Exception {
        String password = "p".repeat(length);
        config.put("smtp.password", password);

        logIn();

        assertThat(server.count(command + base64("shop\0shop\0" + password))).isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            535 5.7.8 Wrong password                                                   | smtp.password | OAuth
            535 5.7.139 Authentication unsuccessful, basic authentication is disabled. | use OAuth 2   | check
            550 5.7.30 Basic authentication is not supported for Client Submission.    | use OAuth 2   | check
            535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is off   | use OAuth 2   | scope
            535 5.7.139 Authentication unsuccessful, the credentials were incorrect.   | smtp.password | scope
            454 4.7.0 Temporary authentication failure                                 | at the moment       | password
            """)
    void explainsRefusedPassword(String reply, String advice, String wrongAdvice) {
        server.reply("AUTH", reply);

        assertThatThrownBy(this::logIn).hasMessageContaining(advice).hasMessageNotContaining(wrongAdvice);
    }

    /** Someone on the network can remove STARTTLS from the server's offer, and would then read the password. */
    @Test
    void refusesServerWithoutStartTls() {
        config.remove("smtp.security");

        assertThatThrownBy(this::logIn).hasMessageContaining("doesn't offer STARTTLS");
        assertThat(server.count("AUTH")).isZero();
    }

    @Test
    void explainsRefusedToken() {
        tokens.addTo(config);
        server.reply("AUTH", "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled");

        assertThatThrownBy(this::logIn).hasMessageContaining("SMTP AUTH").hasMessageNotContaining("password");
    }

    /** The samples' options get their secrets as on the sample worker. Only the servers' addresses are replaced. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exchange-online  | grant_type=client_credentials&scope=https%3A%2F%2Foutlook.office365.com%2F.default&client_id=CLIENT_ID&client_secret=s
            google-workspace | client_id=CLIENT_ID&client_secret=s&grant_type=refresh_token&refresh_token=1//r
            """)
    void logsInAsSampleSays(String provider, String form) throws Exception {
        config.remove("smtp.password");
        Properties login = sample("smtp-logins/" + provider + ".properties");
        login.stringPropertyNames().forEach(option -> config.put(option, login.getProperty(option)));
        config.putAll(Map.of("smtp.host", "127.0.0.1", "oauth2.token.url", tokens.url()));
        resolveAsSampleWorker(Map.of("OAUTH2_CLIENT_SECRET", "s", "OAUTH2_REFRESH_TOKEN", "1//r"));
        tokens.acceptOnly(form);

        logIn();

        assertThat(server.count("AUTH XOAUTH2")).isOne();
    }

    private static Properties sample(String name) throws Exception {
        Properties sample = new Properties();
        try (Reader reader =
                Files.newBufferedReader(Path.of(System.getProperty("project.root"), "connect-configs", name))) {
            sample.load(reader);
        }
        return sample;
    }

    private void resolveAsSampleWorker(Map<String, String> variables) throws Exception {
        Properties worker = sample("worker.properties");
        try (EnvVarConfigProvider provider = new EnvVarConfigProvider(variables)) {
            provider.configure(Map.of("allowlist.pattern", worker.get("config.providers.env.param.allowlist.pattern")));
            config.putAll(new ConfigTransformer(Map.of("env", provider))
                    .transform(config)
                    .data());
        }
    }

    private void logIn() throws Exception {
        try (MailServer mailServer = new MailServer(new SmtpSinkConfig(config))) {
            mailServer.check(Waiting.LIMIT);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
