package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresDeliveryIT extends AbstractDeliveryIT {
    private static final UUID EARLIER_ATTEMPT = new UUID(0, 1);

    PostgresDeliveryIT() {
        super(new PostgresExtension());
    }

    /** Starts a task whose database is behind this proxy. */
    private SinkTaskHarness startBehind(TcpProxy proxy) {
        Map<String, String> proxied = new HashMap<>(config);
        proxied.put("delivery.connection.url", "jdbc:postgresql://127.0.0.1:" + proxy.port() + "/" + database.name());
        return SinkTaskHarness.start(SmtpSinkTask::new, proxied);
    }

    @Test
    void endsAtStopAlthoughDatabaseRejectsLogin() {
        String role = database.name();
        database.run("CREATE ROLE " + role + " SUPERUSER LOGIN PASSWORD 'first'");
        config.putAll(Map.of("name", role, "delivery.connection.user", role, "delivery.connection.password", "first"));

        try (SinkTaskHarness task = start()) {
            task.write(List.of(TestConfigs.mail(topic, "ann")));
            database.run("ALTER ROLE " + role + " PASSWORD 'second'");
            database.rows(
                    "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = '" + role + "'");
            task.put(List.of(TestConfigs.mail(topic, "bob"))).staysPending(Duration.ofMillis(200));
            assertThat(threadsOf(role)).isNotEmpty();
        }

        Waiting.await().untilAsserted(() -> assertThat(threadsOf(role)).isEmpty());
        assertThat(server.subjects()).containsExactly("ann");
    }

    @Test
    void endsAtStopAlthoughMailServerHangs() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            config.putAll(Map.of(
                    "name",
                    database.name(),
                    "smtp.port",
                    Integer.toString(silent.getLocalPort()),
                    "smtp.timeout.ms",
                    "600000",
                    "record.max.attempts",
                    "1"));
            SinkTaskHarness task = start();
            task.put(List.of(TestConfigs.mail(topic, "ann")));

            try (Socket unused = silent.accept()) {
                task.close();

                Waiting.await()
                        .untilAsserted(
                                () -> assertThat(threadsOf(database.name())).isEmpty());
            }
        }
        assertThat(statuses()).isEmpty();
    }

    private static List<String> threadsOf(String connector) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith(connector + "-"))
                .toList();
    }

    /**
     * The task dies when the server gets the command: from then on it reaches neither the database nor, after the given
     * reply, the server.
     */
    @ParameterizedTest
    @CsvSource({
        "CONNECT, hang up, 0",
        "EHLO, hang up, 0",
        "AUTH, hang up, 0",
        "MAIL, hang up, 0",
        "RCPT, hang up, 0",
        "DATA, hang up, 0",
        "DATA, usual, 0",
        "., hang up, 1",
        "., accept silently, 1",
        "., usual, 1"
    })
    void survivesKillAtEachStep(String step, String lastReply, int unknown) {
        config.putAll(Map.of("smtp.user", "shop", "smtp.password", "secret"));
        List<SinkRecord> mails = List.of(TestConfigs.mail(topic, "ann"));
        AtomicBoolean dead = new AtomicBoolean();
        try (TcpProxy proxy = new TcpProxy(database.server().port())) {
            server.script(command -> {
                if (dead.get()) {
                    return ScriptedServer.HANG_UP;
                }
                if (!command.startsWith(step)) {
                    return ScriptedServer.USUAL;
                }
                proxy.disconnect();
                dead.set(true);
                return lastReply;
            });
            try (SinkTaskHarness task = startBehind(proxy)) {
                task.put(mails);
                Waiting.await().untilTrue(dead);
                task.awaitWaiting();
                assertThat(task.committable()).isEqualTo(mails.get(0).kafkaOffset());
            }
        }
        endLeases();
        server.replyAsUsual();
        write(mails);

        assertThat(unknownMails()).hasSize(unknown);
        assertThat(server.mails()).hasSize(step.equals(".") && lastReply.equals(ScriptedServer.HANG_UP) ? 0 : 1);
    }

    @Test
    void leavesOneUnknownMailPerConnection() {
        List<SinkRecord> mails = TestConfigs.mails(topic, 100);
        try (TcpProxy proxy = new TcpProxy(database.server().port())) {
            server.script(command -> {
                if (command.equals(".") && server.count(".") >= 50) {
                    proxy.disconnect();
                }
                return ScriptedServer.USUAL;
            });
            try (SinkTaskHarness task = startBehind(proxy)) {
                task.put(mails).awaitWaiting();
            }
        }
        endLeases();
        server.replyAsUsual();
        write(mails);

        int unknown = unknownMails().size();
        assertThat(unknown).isBetween(1, 4);
        assertThat(server.subjects()).doesNotHaveDuplicates().hasSizeBetween(100 - unknown, 100);
    }

    @Test
    void failsAtUnknownMailUntilDecided() {
        config.put("behavior.on.unknown", "fail");
        List<SinkRecord> mails = List.of(TestConfigs.mail(topic, "ann"));
        server.reply(".", ScriptedServer.HANG_UP);
        for (int run = 0; run < 2; run++) {
            try (SinkTaskHarness task = start()) {
                assertThat(task.awaitFailureAt(mails)).hasMessageContaining("behavior.on.unknown is fail");
            }
            server.replyAsUsual();
        }
        try (SinkInspector<?> inspector = new SmtpInspector.Provider().inspect(config)) {
            assertThat(inspector
                            .requestsInDoubt()
                            .orElseThrow()
                            .decide(unknownMails().get(0), false))
                    .isTrue();
        }
        write(mails);

        assertThat(server.mails()).hasSize(1);
    }

    @Test
    void resendsUnknownMailAfterOutage() {
        config.put("behavior.on.unknown", "resend");
        server.script(command -> {
            if (server.count(".") == 0 || server.count(ScriptedServer.CONNECT) > 4) {
                return ScriptedServer.USUAL;
            }
            return command.equals(".") ? ScriptedServer.ACCEPT_SILENTLY : ScriptedServer.HANG_UP;
        });

        assertThat(write(List.of(TestConfigs.mail(topic, "ann"))).count("unknown-total", "resend"))
                .isOne();
        assertThat(server.mails()).hasSize(2).containsOnly(server.mails().get(0));
        assertThat(statuses()).containsExactly("sent");
    }

    /** Another task claims the mail and dies, between this task's look at the table and the write of its attempt. */
    @Test
    void keepsDoubtThatArisesDuringUpload() {
        write(List.of(TestConfigs.mail(topic, "first")));
        SinkRecord mail = TestConfigs.mail(topic, "ann");
        server.script(command -> {
            if (command.equals("DATA")) {
                abandonAttempt(mail);
            }
            return ScriptedServer.USUAL;
        });

        assertThat(write(List.of(mail)).count("unknown-total", "skip")).isOne();
        assertThat(server.subjects()).containsExactly("first");
        assertThat(unknownMails()).hasSize(1);
    }

    /** A task that has outlived its lease records its attempt as not done if the row still has its id. */
    @Test
    void takesSkippedMailFromEarlierTask() {
        write(List.of(TestConfigs.mail(topic, "first")));
        SinkRecord mail = TestConfigs.mail(topic, "ann");
        abandonAttempt(mail);
        write(List.of(mail));
        database.run("UPDATE deliveries SET status = 'not_done' WHERE claim = '" + EARLIER_ATTEMPT + "'");

        assertThat(unknownMails())
                .singleElement()
                .extracting(RequestsInDoubt.Request::attempt)
                .isEqualTo(1);
    }

    private void abandonAttempt(SinkRecord mail) {
        database.run(
                "INSERT INTO deliveries (consumer, event_id, status, attempt, claim, lease_until) VALUES ('mailer', '"
                        + mail.headers().lastWithName("id").value() + "', 'sending', 1, '" + EARLIER_ATTEMPT
                        + "', now())");
    }

    @Test
    void rejectsMailThatTableRefuses() {
        write(List.of(TestConfigs.mail(topic, "first")));
        database.run("ALTER TABLE deliveries ADD CHECK (position('ann@' in request) = 0)");

        assertThat(write(List.of(TestConfigs.mail(topic, "ann"))).deadLetters()).hasSize(1);
        assertThat(server.subjects()).containsExactly("first");
    }

    @Test
    void renewsLeaseWhileServerIsSlow() {
        server.script(command -> {
            if (command.equals(".")) {
                List<String> first = database.rows("SELECT lease_until FROM deliveries WHERE consumer = 'mailer'");
                Waiting.await()
                        .until(() -> !database.rows("SELECT lease_until FROM deliveries WHERE consumer = 'mailer'")
                                .equals(first));
            }
            return ScriptedServer.USUAL;
        });

        assertThat(write(List.of(TestConfigs.mail(topic, "ann"))).count(Outcome.APPLIED))
                .isOne();
        assertThat(database.rows("SELECT status || attempt FROM deliveries WHERE consumer = 'mailer'"))
                .containsExactly("sent1");
    }

    @Test
    void sendsNoDotAfterSlowClaim() throws SQLException {
        write(List.of(TestConfigs.mail(topic, "first")));
        try (Connection blocker = database.connection();
                SinkTaskHarness task = start()) {
            blocker.setAutoCommit(false);
            Sql.run(blocker, "LOCK deliveries IN EXCLUSIVE MODE");
            task.put(TestConfigs.mail(topic, "ann"));
            Waiting.await().until(() -> server.count("DATA") == 2 && server.openConnections() == 0);
            blocker.rollback();
            assertThat(task.awaitOutcomes().count("retries-total", "table")).isOne();
        }
        assertThat(server.subjects()).containsExactly("first", "ann");
    }
}
