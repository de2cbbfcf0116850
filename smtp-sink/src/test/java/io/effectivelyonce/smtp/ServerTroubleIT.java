package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.task.CommitMetadata;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's troubles make records wait, and only a record's own fault or its limit of attempts rejects it. */
@Sampled
class ServerTroubleIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @AutoClose
    private final ScriptedServer server = new ScriptedServer();

    @AutoClose
    private final TokenServer tokens = new TokenServer();

    private final SinkRecords topic = SinkRecords.topic("mails");
    private Map<String, String> config;

    @BeforeEach
    void configure() {
        config = TestConfigs.of(server.port(), postgres);
        config.putAll(Map.of(
                "smtp.user", "shop", "smtp.password", "secret", "retry.backoff.ms", "1", "retry.backoff.max.ms", "5"));
    }

    private SinkTaskHarness start() {
        return SinkTaskHarness.start(SmtpSinkTask::new, config);
    }

    /** Other mails succeed between the attempts of the refused one, which must not count against it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "RCPT TO:<ann|554 5.7.1 <ann@example.com>: Relay access denied|RELAY",
                "RCPT TO:<ann|550 relay not permitted|RELAY",
                "RCPT TO:<ann|550 5.4.5 Daily user sending limit exceeded|THROTTLED"
            })
    void waitsAtRefusalWhileOthersSucceed(String command, String reply, WaitCause cause) {
        config.put("record.retry.timeout.ms", "1");
        server.reply(command, reply);
        try (SinkTaskHarness task = start()) {
            task.write(TestConfigs.mail(topic, "first")).put(TestConfigs.mail(topic, "ann"));
            for (int round = 1; round <= 12; round++) {
                long refusals = server.count(command);
                int sent = round + 1;
                task.put(TestConfigs.mail(topic, "other" + round));
                Waiting.await()
                        .pollInterval(Duration.ofMillis(2))
                        .until(() -> server.mails().size() == sent && server.count(command) > refusals);
            }
            assertThat(task.awaitWaiting().notes())
                    .extracting(CommitMetadata::cause)
                    .containsExactly(cause);
            server.replyAsUsual();
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(server.subjects()).hasSize(14).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CONNECT|hang up|UNAVAILABLE",
                "CONNECT|421 4.7.0 Too many connections|THROTTLED",
                "CONNECT|554 5.7.1 Access denied|RELAY",
                "AUTH|535 5.7.8 Wrong password|CREDENTIALS",
                "EHLO|250 scripted.test|CREDENTIALS",
                "EHLO|421 4.7.1 scripted.test Error: No client certificate presented|CREDENTIALS",
                "EHLO|421 4.3.2 Shutting down|UNAVAILABLE",
                "MAIL|553 5.1.8 Domain not found|RELAY",
                ".|554 5.2.0 SubmissionQuotaExceededException|THROTTLED",
                ".|554 5.7.1 Not allowed|OTHER"
            })
    void waitsOutTrouble(String command, String reply, WaitCause cause) throws IOException {
        try (SinkTaskHarness task = start()) {
            task.write(TestConfigs.mail(topic, "first"));
            server.reply(command, reply);
            server.closeConnections();
            long before = server.count(command);
            task.put(TestConfigs.mails(topic, 6));
            Waiting.await().until(() -> server.count(command) > before + 30);
            assertThat(task.awaitWaiting().notes())
                    .extracting(CommitMetadata::cause)
                    .containsExactly(cause);
            server.replyAsUsual();
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(server.subjects()).hasSize(7).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "CONNECT, 421 4.7.0 Too many connections",
        "AUTH, 454 4.7.0 Too many login attempts",
        "AUTH, 451 Authentication failed: Maximum credits exceeded",
        "RCPT, 450 4.7.1 Error: too many recipients from 192.0.2.1",
        "RCPT, '450-Requested mail action not taken: mailbox unavailable\r\n450 Mail send limit exceeded.'",
        "., 451 4.7.1 Ratelimit \"user\" exceeded",
        "., 554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException",
        "., 432 4.3.2 Concurrent connections limit exceeded"
    })
    void countsNoThrottledAttempt(String command, String reply) {
        config.putAll(Map.of("record.max.attempts", "2", "record.retry.timeout.ms", "1"));
        server.reply(command, reply);
        try (SinkTaskHarness task = start()) {
            task.put(TestConfigs.mails(topic, 3));
            Waiting.await()
                    .until(() -> server.count(command) > 12
                            || !task.poll().deadLetters().isEmpty());
            server.replyAsUsual();
            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
        }
        assertThat(server.subjects()).hasSize(3).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 452 4.3.1 Insufficient system storage",
        "MAIL, 451 4.7.1 Service unavailable - try again later",
        "RCPT, 450 4.1.8 <shop@example.com>: Sender address rejected: Domain not found",
        "., 451 4.3.0 Error: queue file write error",
        "., 451 Temporary local problem - please try later"
    })
    void waitsWhileAllMailsAreDeferred(String command, String reply) {
        config.put("record.retry.timeout.ms", "1");
        server.reply(command, reply);
        try (SinkTaskHarness task = start()) {
            task.put(TestConfigs.mails(topic, 3));
            Waiting.await()
                    .until(() -> server.count(command) > 30
                            || !task.poll().deadLetters().isEmpty());
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MAIL FROM:<ann@.*", "MAIL .* SIZE=\\d{5}"})
    void endsMailThatAloneIsDeferred(String command) {
        config.putAll(Map.of("record.retry.timeout.ms", "1", "mail.from", "${to}", "template.text", "Hello {{text?}}"));
        server.script(each -> each.matches(command) ? "452 4.3.1 Insufficient system storage" : ScriptedServer.USUAL);
        SinkRecord deferred = topic.id(SinkRecords.id(1))
                .key("ann")
                .value(Map.of("to", "ann@example.com", "subject", "ann", "text", "word ".repeat(4_000)));
        try (SinkTaskHarness task = start()) {
            task.put(deferred).awaitWaiting();
        }
        try (SinkTaskHarness restarted = start()) {
            restarted.put(deferred).awaitWaiting();
            assertThat(restarted.write(TestConfigs.mail(topic, "bob")).deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("record.retry.timeout.ms"));
        }
        assertThat(server.subjects()).containsExactly("bob");
    }

    /** Exim has these words for a fault of its own, and for a recipient whose domain it can't look up. */
    @Test
    void endsMailWhoseRecipientAloneIsDeferred() {
        config.put("record.retry.timeout.ms", "1");
        server.reply("RCPT TO:<ann", "451 Temporary local problem - please try later");
        try (SinkTaskHarness task = start()) {
            task.put(TestConfigs.mail(topic, "ann")).awaitWaiting();

            assertThat(task.write(TestConfigs.mail(topic, "bob")).deadLetters()).hasSize(1);
        }
        assertThat(server.subjects()).containsExactly("bob");
    }

    @Test
    void waitsAtUnknownLimitByRule() {
        config.putAll(Map.of("record.max.attempts", "2", "response.rules", "wait:550:Try again later"));
        server.reply("RCPT", "550 Failure sending mail. Try again later");
        try (SinkTaskHarness task = start()) {
            task.put(TestConfigs.mails(topic, 3));
            Waiting.await().until(() -> server.count("RCPT") > 12);
            server.replyAsUsual();
            assertThat(task.awaitOutcomes().count(Outcome.APPLIED)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RCPT, 452 4.2.2 Mailbox is over quota",
        "RCPT, 552 5.2.2 Mailbox full",
        "., 554 5.2.2 mailbox full; STOREDRV.Deliver.Exception:QuotaExceededException"
    })
    void rejectsMailToFullMailbox(String command, String reply) {
        config.put("record.retry.timeout.ms", "1");
        server.reply(command, reply);
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(TestConfigs.mail(topic, "ann")).deadLetters()).hasSize(1);
        }
    }

    @Test
    void countsThrottledRecipientByRule() {
        config.putAll(Map.of("record.max.attempts", "2", "response.rules", "retry:450:for this recipient"));
        server.reply("RCPT TO:<m1@", "450 4.7.1 Rate limit exceeded for this recipient");
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(TestConfigs.mails(topic, 3)).deadLetters()).hasSize(1);
        }
    }

    @Test
    void logsReplyWithoutAddresses() {
        server.reply(".", "554 Message rejected: Email address is not verified: ann@example.com");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = start()) {
            task.put(TestConfigs.mail(topic, "ann"));
            Waiting.await().until(() -> log.text().contains("Email address is not verified"));
            assertThat(log.text()).doesNotContain("ann@");
        }
    }

    @Test
    void rejectsDeniedRecipientAfterTimeLimit() {
        config.put("record.retry.timeout.ms", "1");
        server.reply("RCPT TO:<m1@", "554 5.7.1 <m1@example.com>: Recipient address rejected: Access denied");
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(TestConfigs.mails(topic, 3)).deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason())
                            .contains("Access denied")
                            .doesNotContain("m1@"));
        }
    }

    @Test
    void namesMissingClientCertificate() {
        server.reply("EHLO", "421 4.7.1 scripted.test Error: Client certificate not trusted");
        assertThat(TestConfigs.problems(config)).containsOnlyKeys("smtp.ssl.keystore.location");
    }

    @Test
    void sendsToServerWithoutEhlo() {
        config.keySet().removeAll(List.of("smtp.user", "smtp.password"));
        server.reply("EHLO", "502 Command not implemented");
        try (SinkTaskHarness task = start()) {
            task.write(TestConfigs.mail(topic, "ann"));
        }
        assertThat(server.subjects()).containsExactly("ann");
    }

    @Test
    void rejectsOnlyUnknownRecipient() {
        config.putAll(Map.of("mail.bcc", "archive@example.com", "response.error.max.length", "100"));
        server.reply("RCPT TO:<m3@", "550 5.1.1 <m3@example.com>: Recipient address rejected: User unknown");
        String log = LogCapture.during(() -> {
            try (SinkTaskHarness task = start()) {
                assertThat(task.write(TestConfigs.mails(topic, 8)).deadLetters())
                        .singleElement()
                        .satisfies(letter -> assertThat(letter.reason())
                                .contains("550 5.1.1: the address doesn't exist", "User unknown"));
            }
        });

        assertThat(server.subjects()).hasSize(7).doesNotContain("m3");
        assertThat(log).doesNotContain("m3@");
    }

    @Test
    void reconnectsWithoutFailure() throws IOException {
        try (SinkTaskHarness task = start()) {
            task.write(TestConfigs.mail(topic, "before"));
            server.closeConnections();
            assertThat(task.write(TestConfigs.mail(topic, "after")).count("retries-total", "none"))
                    .isZero();
        }
        assertThat(server.subjects()).containsExactly("before", "after");
    }

    @ParameterizedTest
    @CsvSource({"CONNECT, smtp.timeout.ms, none", "., smtp.final.reply.timeout.ms, skip"})
    void endsWaitForSilentServer(String step, String option, String tag) {
        config.put(option, "100");
        CompletableFuture<String> never = new CompletableFuture<>();
        server.script(command -> command.equals(step) ? never.join() : ScriptedServer.USUAL);
        try (SinkTaskHarness task = start()) {
            task.put(TestConfigs.mail(topic, "ann"));
            Waiting.await()
                    .until(() -> task.poll().count(step.equals(".") ? "unknown-total" : "retries-total", tag) > 0);
            assertThat(task.deadLetters()).isEmpty();
        } finally {
            never.complete(ScriptedServer.HANG_UP);
        }
    }

    @Test
    void rejectsAfterLastAttemptAndRedrivesOnce() {
        config.put("record.max.attempts", "4");
        List<SinkRecord> mails = TestConfigs.mails(topic, 10);
        server.reply(ScriptedServer.CONNECT, ScriptedServer.HANG_UP);
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(mails).deadLetters())
                    .hasSize(10)
                    .allMatch(letter -> letter.reason().contains("record.max.attempts"));
        }
        assertThat(server.count(ScriptedServer.CONNECT)).isEqualTo(40);

        server.replyAsUsual();
        try (SinkInspector<?> inspector = new SmtpInspector.Provider().inspect(config);
                DetachedTask redrive = inspector.startTask(false)) {
            assertThat(inspector.lookUp(mails)).extracting(Evidence::finding).containsOnly(Finding.ABSENT);
            assertThat(redrive.write(mails.get(0), Waiting.LIMIT).outcome()).isEqualTo(Outcome.APPLIED);
        }
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(mails.get(0)).count(Outcome.DUPLICATE)).isOne();
        }
        assertThat(server.mails()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "4"})
    void repeatsNoUnknownAttempt(String attempts) {
        config.put("record.max.attempts", attempts);
        server.reply(".", ScriptedServer.ACCEPT_SILENTLY);
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(TestConfigs.mail(topic, "ann")).count("unknown-total", "skip"))
                    .isOne();
        }
        assertThat(server.mails()).hasSize(1);
    }

    @Test
    void usesRotatedPassword() {
        String current = Base64.getEncoder().encodeToString("shop\0shop\0new".getBytes(StandardCharsets.UTF_8));
        server.script(command ->
                command.startsWith("AUTH") && !command.endsWith(current) ? "535 5.7.8 No" : ScriptedServer.USUAL);
        try (SinkTaskHarness task = start()) {
            task.put(TestConfigs.mail(topic, "ann")).awaitWaiting();
            Map<String, String> rotated = new HashMap<>(config);
            rotated.put("smtp.password", "new");
            task.context().configure(rotated);
            assertThat(task.awaitOutcomes().count(Outcome.APPLIED)).isOne();
        }
    }

    @Test
    void replacesRefusedToken() {
        AtomicInteger issued = new AtomicInteger();
        tokens.issue(() -> "t" + issued.incrementAndGet());
        tokens.addTo(config);
        config.put("record.max.attempts", "1");
        String second = "AUTH XOAUTH2 "
                + Base64.getEncoder().encodeToString("user=shop\1auth=Bearer t2\1\1".getBytes(StandardCharsets.UTF_8));
        server.script(
                command -> command.startsWith("AUTH") && !command.equals(second) ? "334 e30=" : ScriptedServer.USUAL);
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(TestConfigs.mail(topic, "ann")).count(Outcome.APPLIED))
                    .isOne();
            assertThat(TestConfigs.problems(config)).containsOnlyKeys("smtp.user");
        }
    }

    /** A server may call the refusal temporary if it has failed to look up an expired token. */
    @Test
    void replacesTemporarilyRefusedToken() {
        AtomicInteger issued = new AtomicInteger();
        tokens.issue(() -> "t" + issued.incrementAndGet());
        tokens.addTo(config);
        config.put("record.max.attempts", "1");
        server.script(
                command -> command.startsWith("AUTH") && issued.get() == 1 ? "454 4.7.0 Later" : ScriptedServer.USUAL);
        try (SinkTaskHarness task = start()) {
            assertThat(task.write(TestConfigs.mail(topic, "ann")).count(Outcome.APPLIED))
                    .isOne();
        }
    }

    @Test
    void usesReplacedRefreshToken() {
        String grant = "grant_type=refresh_token&refresh_token=";
        tokens.addTo(config);
        tokens.acceptOnly(grant + "Private2");
        config.put("oauth2.client.fields", grant + "Private1");
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = start()) {
            assertThat(TestConfigs.problems(config).toString())
                    .contains("refresh token")
                    .doesNotContain("Private");
            assertThat(task.put(TestConfigs.mail(topic, "ann"))
                            .awaitWaiting()
                            .notes()
                            .toString())
                    .doesNotContain("Private");

            Map<String, String> replaced = new HashMap<>(config);
            replaced.put("oauth2.client.fields", grant + "Private2");
            task.context().configure(replaced);

            assertThat(task.awaitOutcomes().count(Outcome.APPLIED)).isOne();
            assertThat(log.text()).contains("invalid_grant").doesNotContain("Private");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AUTH | 535 5.7.139 basic authentication is disabled     | CREDENTIALS | use OAuth 2
            MAIL | 550 5.7.30 Basic authentication is not supported | CREDENTIALS | use OAuth 2
            .    | 550 5.7.30 Basic authentication is not supported | CREDENTIALS | use OAuth 2
            .    | 430 4.2.0 STOREDRV; mailbox logon failure        | RELAY       | access to that mailbox
            AUTH | 454 4.7.0 Temporary authentication failure       | UNAVAILABLE | at the moment
            """)
    void waitsForLoginBeyondTimeLimit(String command, String reply, WaitCause cause, String advice) {
        config.put("record.retry.timeout.ms", "1");
        server.reply(command, reply);
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = start()) {
            task.put(TestConfigs.mail(topic, "ann"));
            Waiting.await()
                    .until(() -> server.count(command) > 12
                            || !task.poll().deadLetters().isEmpty());
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.awaitWaiting().notes())
                    .extracting(CommitMetadata::cause)
                    .containsExactly(cause);
            assertThat(log.text()).contains(advice);
            server.replyAsUsual();
            assertThat(task.awaitOutcomes().count(Outcome.APPLIED)).isOne();
        }
    }

    @Test
    void validatesWithoutSending() {
        assertThat(TestConfigs.problems(config)).isEmpty();
        assertThat(server.count("AUTH")).isOne();

        config.remove("smtp.security");
        assertThat(TestConfigs.problems(config).get("smtp.security")).contains("doesn't offer STARTTLS");
        assertThat(server.count("AUTH")).isOne();
        assertThat(server.count("MAIL")).isZero();
    }
}
