package io.effectivelyonce.http.integration;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The delivery table, with a receiver that doesn't support idempotency keys. */
class DeliveryTableIT {
    private static final UUID SAME = UUID.randomUUID();

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private final SinkRecords mails = SinkRecords.newTopic();
    private final DeliveryTableRows table = new DeliveryTableRows(postgres);

    @Test
    void aReplayedRecordIsNotSentAgain() {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = mails.mails(200);
            try (SinkTaskHarness task =
                    TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
                task.put(records).awaitOutcomes();
            }
            try (SinkTaskHarness successor =
                    TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
                successor.put(records).awaitOutcomes();

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(200);
            }
            assertThat(receiver.done()).hasSize(200).doesNotHaveDuplicates();
            assertThat(table.statuses()).hasSize(200).containsOnly("sent");
            assertThat(postgres.rows("SELECT 1 FROM deliveries WHERE request IS NOT NULL"))
                    .isEmpty();
        }
    }

    @Test
    void aTableDroppedWhileTheTaskRunsIsNotReplacedByAnEmptyOne() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
            List<SinkRecord> records = mails.mails(2);
            task.put(records.get(0)).awaitOutcomes();
            postgres.run("ALTER TABLE deliveries RENAME TO kept");

            task.put(records.get(1)).staysPending(Duration.ofMillis(500));
            assertThat(postgres.rows("SELECT to_regclass('deliveries') IS NULL"))
                    .containsExactly("t");
            assertThat(receiver.done()).hasSize(1);

            postgres.run("ALTER TABLE kept RENAME TO deliveries");
            task.awaitOutcomes();
            assertThat(receiver.done()).hasSize(2);
        }
    }

    @Test
    void theRateLimitDoesNotApplyToDuplicates() {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = mails.mails(100);
            Map<String, String> options = TestConfigs.deliveryTable(postgres, "fail");
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.put(records).awaitOutcomes();
            }
            options.put("max.requests.per.second", "1");
            try (SinkTaskHarness successor = TestConfigs.start(receiver.url(), options)) {
                successor.put(records).awaitOutcomes(); // which doesn't wait for a hundred seconds

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(100);
            }
        }
    }

    @Test
    void theSameEventTwiceInOneBatchIsSentOnce() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
            task.put(List.of(
                            mails.id(SAME).key("a").value("1"),
                            mails.id(SAME).key("b").value("1"),
                            mails.id(SAME).key("c").value("1")))
                    .awaitOutcomes();

            assertThat(receiver.done()).hasSize(1);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(2);
        }
    }

    @Test
    void twoTasksWithTheSameRecordsSendEachOnce() {
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().after(Duration.ofMillis(2)));
                SinkTaskHarness one = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"));
                SinkTaskHarness other =
                        TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
            List<SinkRecord> records = mails.mails(300);
            one.put(records);
            other.put(records);
            one.awaitOutcomes();
            other.awaitOutcomes();

            assertThat(receiver.done()).hasSize(300).doesNotHaveDuplicates();
            assertThat(one.count(Outcome.APPLIED) + other.count(Outcome.APPLIED))
                    .isEqualTo(300);
        }
    }

    /** As with a payment API that takes several seconds: a stop waits for two. */
    @Test
    void aRequestThatTakesLongerThanTheStopOfItsTaskIsSentOnce() {
        CountDownLatch held = new CountDownLatch(1);
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(held))) {
            List<SinkRecord> records = mails.mails(1);
            SinkTaskHarness stopped = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"));
            stopped.put(records);
            await().until(() -> receiver.arrivals().size() == 1);
            stopped.close();
            try (SinkTaskHarness successor =
                    TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
                successor.put(records).staysPending(Duration.ofMillis(200));
                held.countDown();
                successor.awaitOutcomes();

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(1);
            }
            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @Test
    void aRefusedRequestIsSentAgainAndIsNeverUnknown() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() <= 20
                                ? Reply.refused(503).with("Retry-After", "0")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
            task.put(mails.mails(50)).awaitOutcomes();

            assertThat(receiver.done()).hasSize(50).doesNotHaveDuplicates();
        }
    }

    @Test
    void aRejectedRecordCanBeRepairedAndSentUnderItsId() {
        Map<String, String> options = TestConfigs.deliveryTable(postgres, "fail");
        options.put("response.rules", "reject:422");
        try (Receiver receiver =
                        Receiver.start().treating(mail -> mail.body().equals("bad") ? Reply.refused(422) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.put(List.of(mails.id(SAME).key("a").value("bad"))).awaitOutcomes();
            assertThat(task.deadLetters()).hasSize(1);
            assertThat(table.statuses()).containsExactly("rejected");

            task.put(List.of(mails.id(SAME).key("a").value("good"))).awaitOutcomes();

            assertThat(receiver.done()).containsExactly("good");
            assertThat(table.statuses()).containsExactly("sent");
        }
    }

    @Test
    void nothingIsSentWhileTheDatabaseIsDownAndNothingIsLost() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
            task.put(mails.mails(5)).awaitOutcomes();
            postgres.server().stop();
            task.put(mails.mails(20)).awaitWaiting().staysPending(Duration.ofSeconds(1));
            assertThat(receiver.done()).hasSize(5);

            postgres.server().start();
            task.awaitOutcomes();

            assertThat(receiver.done()).hasSize(25);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void chosenFieldsOfAResponseAreKeptAlsoInATableThatHadNoColumnForThem() {
        Map<String, String> options = TestConfigs.deliveryTable(postgres, "fail");
        String body = "{\"to\": {\"id\": 1}, \"id\": \"pi'\\u00001\", \"parts\": [{\"n\": 1.50}]}";
        try (Receiver receiver = Receiver.start()
                .treating(mail -> Reply.ok().with("X-Message-Id", "m-1").saying(body))) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(mails.mails(1));
                postgres.run("ALTER TABLE deliveries DROP COLUMN response");
                task.write(mails.mails(1));
            }
            options.putAll(Map.of(
                    "delivery.response.fields",
                    "id,parts.0.n,header.X-Message-Id,none",
                    "delivery.table.create",
                    "false"));
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                assertThat(task.put(mails.mails(1)).awaitFailure()).hasMessageContaining("add it with: ALTER TABLE");
            }
            options.remove("delivery.table.create");
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(mails.mails(1));
            }
        }
        assertThat(postgres.rows("SELECT response FROM deliveries WHERE response IS NOT NULL"))
                .containsExactly(
                        "{\"id\": \"pi' 1\", \"none\": null, \"parts.0.n\": \"1.50\", \"header.X-Message-Id\": \"m-1\"}");
    }

    /** Otherwise a crash of the server could lose a claim whose request was sent. */
    @Test
    void synchronousCommitIsTurnedOnForClaims() {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET synchronous_commit = off");
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), TestConfigs.deliveryTable(postgres, "fail"))) {
            task.write(mails.mail("a", "1"));
            postgres.run("""
                    CREATE TABLE modes (mode text);
                    CREATE FUNCTION note_mode() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                      INSERT INTO modes VALUES (current_setting('synchronous_commit')); RETURN NEW; END $$;
                    CREATE TRIGGER mode BEFORE INSERT OR UPDATE ON deliveries FOR EACH ROW EXECUTE FUNCTION note_mode()""");
            task.write(mails.mail("a", "2"));
        }
        assertThat(postgres.rows("SELECT mode FROM modes")).isNotEmpty().containsOnly("on");
    }

    /** Like a firewall that drops packets: the timeouts of the connection and of the request end at the same time. */
    @Test
    void aConnectionTimeoutLeavesNoRequestUnknown() throws IOException {
        List<Socket> others = new ArrayList<>();
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            fill(full, others);
            Map<String, String> options = TestConfigs.deliveryTable(postgres, "fail");
            options.putAll(Map.of("http.connect.timeout.ms", "300", "http.request.timeout.ms", "300"));
            options.putAll(Map.of("retry.backoff.ms", "3600000", "retry.backoff.max.ms", "3600000"));
            try (SinkTaskHarness task = TestConfigs.start("http://127.0.0.1:" + full.getLocalPort(), options)) {
                task.put(mails.mails(16));
                await().until(() -> task.metric("waiting").intValue() == 1);
                await().untilAsserted(
                                () -> assertThat(table.statuses()).hasSize(16).containsOnly("not_done"));
            }
        } finally {
            for (Socket other : others) {
                other.close();
            }
        }
    }

    /** Connects until two in a row get no connection: a single one may fail because the machine is busy. */
    private static void fill(ServerSocket server, List<Socket> connections) throws IOException {
        int refused = 0;
        while (refused < 2) {
            Socket connection = new Socket();
            connections.add(connection);
            try {
                connection.connect(server.getLocalSocketAddress(), 200);
                refused = 0;
            } catch (SocketTimeoutException e) {
                refused++;
            }
        }
    }

    /** Responds to each request with 500, and to each question about its outcome with 403 and a Retry-After of one second. */
    private static HttpServer startServerThatDoesntTell(List<Long> questions) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean asked = exchange.getRequestMethod().equals("GET");
            if (asked) {
                questions.add(System.nanoTime());
                exchange.getResponseHeaders().set("Retry-After", "1");
            }
            exchange.sendResponseHeaders(asked ? 403 : 500, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private static SinkTaskHarness startReconciling(HttpServer server, String retryTimeout) {
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> options = TestConfigs.deliveryTable(postgres, "reconcile");
        options.putAll(Map.of("reconcile.url", url + "/${header.id}", "retry.timeout.ms", retryTimeout));
        return TestConfigs.start(url, options);
    }

    @Test
    void aReceiverThatDoesntTellTheOutcomeIsAskedNoFasterThanItWants() throws IOException {
        List<Long> questions = new CopyOnWriteArrayList<>();
        HttpServer server = startServerThatDoesntTell(questions);
        try (SinkTaskHarness task = startReconciling(server, "-1")) {
            task.put(mails.mails(1));
            await().until(() -> questions.size() > 1);

            assertThat(questions.get(1) - questions.get(0))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1).toNanos());
            assertThat(task.count("unknown-total", "reconcile")).isEqualTo(1);
            assertThat(task.count("retries-total", "403")).isPositive();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTaskThatStopsAtAReceiverThatDoesntTellTheOutcomeSaysSo() throws IOException {
        HttpServer server = startServerThatDoesntTell(new CopyOnWriteArrayList<>());
        try (SinkTaskHarness task = startReconciling(server, "1")) {
            assertThat(task.put(mails.mails(1)).awaitFailure())
                    .hasMessageContaining("reconcile.url responds with status 403")
                    .hasMessageContaining("retry.timeout.ms");
        } finally {
            server.stop(0);
        }
    }

    /** The first token is refused when the sink asks for the outcome, and the first request fails halfway. */
    @Test
    void theReceiverIsAskedAgainWithANewTokenIfTheOldOneHasExpired() throws IOException {
        AtomicInteger tokens = new AtomicInteger();
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            byte[] token =
                    ("{\"access_token\": \"" + tokens.incrementAndGet() + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, token.length);
            exchange.getResponseBody().write(token);
            exchange.close();
        });
        server.createContext("/mails", exchange -> {
            String request = exchange.getRequestMethod() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(request);
            exchange.sendResponseHeaders(
                    switch (request) {
                        case "POST Bearer 1" -> 500;
                        case "GET Bearer 1" -> 401;

                        default -> 200;
                    },
                    -1);
            exchange.close();
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        Map<String, String> options = TestConfigs.deliveryTable(postgres, "reconcile");
        options.putAll(Map.of(
                "reconcile.url", url + "/mails/${header.id}",
                "auth.type", "OAUTH2",
                "oauth2.token.url", url + "/token",
                "oauth2.client.id", "shop",
                "oauth2.client.secret", "secret"));
        try (SinkTaskHarness task = TestConfigs.start(url + "/mails", options)) {
            task.write(mails.mails(1));

            assertThat(requests).containsExactly("POST Bearer 1", "GET Bearer 1", "GET Bearer 2");
        } finally {
            server.stop(0);
        }
    }
}
