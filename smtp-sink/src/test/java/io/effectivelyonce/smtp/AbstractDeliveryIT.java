package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.TableFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each mail is accepted once or is reported as unknown, wherever the task dies and whatever the table's database is.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractDeliveryIT {
    final DatabaseExtension database;
    final SinkRecords topic = SinkRecords.topic("mails");
    ScriptedServer server;
    Map<String, String> config;

    AbstractDeliveryIT(DatabaseExtension database) {
        this.database = database;
    }

    @BeforeAll
    void startDatabase() {
        database.start();
    }

    @BeforeEach
    void startServer() {
        database.newDatabase();
        server = new ScriptedServer();
        config = TestConfigs.of(server.port(), database);
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @AfterAll
    void stopDatabase() {
        database.close();
    }

    SinkTaskHarness start() {
        return SinkTaskHarness.start(SmtpSinkTask::new, config);
    }

    /** Runs a new task until the records have their outcomes. */
    SinkTaskHarness write(List<SinkRecord> records) {
        try (SinkTaskHarness task = start()) {
            return task.write(records);
        }
    }

    List<String> statuses() {
        return database.rows("SELECT status FROM deliveries WHERE consumer = 'mailer'");
    }

    void endLeases() {
        database.run("UPDATE deliveries SET lease_until = current_timestamp(6) - interval '1' second");
    }

    List<RequestsInDoubt.Request> unknownMails() {
        try (SinkInspector<?> inspector = new SmtpInspector.Provider().inspect(config)) {
            return inspector.requestsInDoubt().orElseThrow().list();
        }
    }

    @Test
    void replaysWithoutTalkingToServer() {
        List<SinkRecord> mails = TestConfigs.mails(topic, 40);
        write(mails);
        assertThat(server.count(ScriptedServer.CONNECT)).isBetween(1L, 4L);

        assertThat(write(mails).count(Outcome.DUPLICATE)).isEqualTo(40);
        assertThat(server.subjects()).hasSize(40).doesNotHaveDuplicates();
        assertThat(server.count("MAIL")).isEqualTo(40);
        assertThat(database.rows("SELECT response FROM deliveries WHERE consumer = 'mailer'"))
                .allMatch(response -> response.contains("queued as 4F2A") && response.contains("@example.com>"));
    }

    @Test
    void usesTableOfFileWithoutCreatePrivilege() throws IOException {
        database.run(TableFiles.of(database.url(), "deliveries").withNewUser(database.name()));
        config.put("delivery.connection.user", database.name());
        config.put("delivery.connection.password", TableFiles.PASSWORD);
        config.put("delivery.table.create", "false");
        List<SinkRecord> mails = TestConfigs.mails(topic, 1);
        write(mails);

        assertThat(write(mails).count(Outcome.DUPLICATE)).isEqualTo(1);
        assertThat(server.subjects()).hasSize(1);
        assertThat(statuses()).containsExactly("sent");
    }

    @Test
    void reportsIndependentMistakesAtOnce() throws IOException {
        write(TestConfigs.mails(topic, 1));
        String user = database.name();
        database.run(
                TableFiles.of(database.url(), "deliveries").newUser(user) + "GRANT SELECT ON deliveries TO " + user);
        config.putAll(Map.of(
                "delivery.connection.user", user,
                "delivery.connection.password", TableFiles.PASSWORD,
                "smtp.security", "starttls",
                "mail.from", "a@example.com, b@example.com",
                "template.text", "{{#format.date}}2026-03-04{{/format.date}}"));
        config.remove("behavior.on.unknown");

        Map<String, String> problems = TestConfigs.problems(config);

        assertThat(problems)
                .containsOnlyKeys(
                        "delivery.table", "smtp.security", "mail.from", "template.timezone", "behavior.on.unknown");
        database.run(problems.get("delivery.table").split("; run:?\\s", 2)[1]);
        config.putAll(Map.of(
                "smtp.security", "none",
                "mail.from", "a@example.com",
                "template.timezone", "UTC",
                "behavior.on.unknown", "skip"));
        assertThat(TestConfigs.problems(config)).isEmpty();
        assertThat(write(List.of(TestConfigs.mail(topic, "ann"))).count(Outcome.APPLIED))
                .isOne();
    }

    @Test
    void sendsOnceFromRacingTasks() {
        List<SinkRecord> mails = TestConfigs.mails(topic, 40);
        write(List.of(TestConfigs.mail(topic, "first")));
        try (SinkTaskHarness one = start();
                SinkTaskHarness other = start()) {
            one.put(mails);
            other.put(mails);
            one.awaitOutcomes();
            other.awaitOutcomes();
            assertThat(one.deadLetters()).isEmpty();
            assertThat(other.deadLetters()).isEmpty();
        }
        assertThat(server.subjects()).hasSize(41).doesNotHaveDuplicates();
        assertThat(statuses()).containsOnly("sent");
    }

    @Test
    void skipsAndListsUnknownMail() {
        List<SinkRecord> mails = List.of(TestConfigs.mail(topic, "ann"));
        server.reply(".", ScriptedServer.ACCEPT_SILENTLY);
        assertThat(write(mails).count("unknown-total", "skip")).isOne();
        server.replyAsUsual();
        assertThat(write(mails).count(Outcome.FILTERED)).isOne();

        assertThat(server.count("MAIL")).isOne();
        try (SinkInspector<?> inspector = new SmtpInspector.Provider().inspect(config)) {
            RequestsInDoubt unknown = inspector.requestsInDoubt().orElseThrow();
            assertThat(unknown.list())
                    .singleElement()
                    .satisfies(
                            mail -> assertThat(unknown.bodyOf(mail)).contains(mail.eventId() + ".", "ann@example.com"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsRejectionForReplays(boolean wasDeferred) {
        List<SinkRecord> mails = List.of(TestConfigs.mail(topic, "nobody"));
        server.script(command -> {
            if (command.startsWith("RCPT") && (!wasDeferred || server.count(".") > 0)) {
                return "550 5.1.1 User unknown";
            }
            return command.equals(".") ? "451 4.3.0 Try again" : ScriptedServer.USUAL;
        });
        assertThat(LogCapture.during(
                        () -> assertThat(write(mails).deadLetters()).hasSize(1)))
                .doesNotContain("no longer had this task's attempt");
        assertThat(statuses()).containsExactly("rejected");

        server.replyAsUsual();
        assertThat(write(mails).deadLetters())
                .singleElement()
                .satisfies(letter -> assertThat(letter.reason()).contains("rejected before"));
        assertThat(server.mails()).isEmpty();
    }
}
