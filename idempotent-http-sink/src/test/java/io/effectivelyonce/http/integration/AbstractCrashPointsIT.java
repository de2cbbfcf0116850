package io.effectivelyonce.http.integration;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.proxy.CrashPointProxy;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The sink dies between any two steps of a request: recording it, sending it, processing by the receiver, the response,
 * recording the result, and committing the offset. The tests check the state after that, and how behavior.on.unknown
 * handles it. The receiver doesn't support idempotency keys.
 */
abstract class AbstractCrashPointsIT {
    private static final int NEVER = Integer.MAX_VALUE;

    private static ExecutorService clearing;

    private final SinkRecords mails = SinkRecords.newTopic();
    private final TestTable table;

    AbstractCrashPointsIT(TestTable table) {
        this.table = table;
    }

    /** When the sink dies, from the view of the receiver and the database. */
    enum Death {
        RECORDED_AND_NOT_SENT,
        DONE_AND_NOT_ANSWERED,
        ANSWERED_AND_NOT_RECORDED
    }

    @BeforeAll
    static void start() {
        clearing = Executors.newCachedThreadPool();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        clearing.shutdown();
        assertThat(clearing.awaitTermination(Waiting.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
    }

    /**
     * Makes a sink die at its first request. The database connection breaks while the request is in flight, so nothing
     * more can be recorded.
     */
    private void die(Receiver receiver, Death death, List<SinkRecord> records) {
        CrashPointProxy wire = new CrashPointProxy(table.database().server().port(), "INSERT INTO", NEVER);
        receiver.treating(mail -> {
            wire.close();
            return switch (death) {
                case RECORDED_AND_NOT_SENT -> Reply.cut();
                case DONE_AND_NOT_ANSWERED -> Reply.lost();
                case ANSWERED_AND_NOT_RECORDED -> Reply.ok();
            };
        });
        SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options(wire.port(), "resend"));
        task.put(records);
        await().until(() -> receiver.arrivals().size() == 1);
        task.awaitWaiting();
        clearing.execute(task::close);
        receiver.treating(mail -> Reply.ok());
    }

    private SinkTaskHarness successor(Receiver receiver, String choice) {
        Map<String, String> options = table.options(choice);
        if (choice.equals("reconcile")) {
            options.put("reconcile.url", receiver.url() + "?text=${value}");
            options.put("reconcile.delivered.status.codes", "200");
            options.put("reconcile.settle.ms", "0");
        }
        return TestConfigs.start(receiver.url(), options);
    }

    /** The last column is how often the request takes effect in the end. */
    @ParameterizedTest
    @CsvSource({
        "RECORDED_AND_NOT_SENT, resend, 1", "RECORDED_AND_NOT_SENT, skip, 0", "RECORDED_AND_NOT_SENT, reconcile, 1",
        "DONE_AND_NOT_ANSWERED, resend, 2", "DONE_AND_NOT_ANSWERED, skip, 1", "DONE_AND_NOT_ANSWERED, reconcile, 1",
        "ANSWERED_AND_NOT_RECORDED, resend, 2", "ANSWERED_AND_NOT_RECORDED, skip, 1",
                "ANSWERED_AND_NOT_RECORDED, reconcile, 1"
    })
    void afterACrashUnknownRequestsAreHandledAsConfiguredAndCounted(Death death, String choice, int effects) {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = List.of(mails.mail("a", "mail"), mails.mail("b", "other"));
            die(receiver, death, records.subList(0, 1));
            assertThat(table.statuses()).containsExactly("sending");

            try (SinkTaskHarness successor = successor(receiver, choice)) {
                successor.put(records);
                await().until(() -> receiver.done().contains("other"));
                successor.staysPending(Duration.ofMillis(100)); // the other one may still be sending it
                assertThat(receiver.arrivals()).hasSize(2);

                table.endLeases();
                successor.awaitOutcomes();

                assertThat(receiver.done()).containsOnlyOnce("other");
                assertThat(receiver.done().stream().filter("mail"::equals)).hasSize(effects);
                assertThat(successor.count("unknown-total", choice)).isEqualTo(1);
                assertThat(table.statuses())
                        .containsExactlyInAnyOrder("sent", choice.equals("skip") ? "unknown" : "sent");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"sent, 1", "not_done, 2"})
    void stopsAtUnknownRequestUntilItIsDecided(String status, int effects) throws IOException {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = List.of(mails.mail("a", "mail"));
            die(receiver, Death.DONE_AND_NOT_ANSWERED, records);
            table.endLeases();
            for (int restart = 0; restart < 2; restart++) {
                try (SinkTaskHarness successor = successor(receiver, "fail")) {
                    assertThat(successor.awaitFailureAt(records))
                            .hasMessageContaining("partition 0, offset 0")
                            .hasMessageContaining("it is unknown whether the request was processed");
                }
                assertThat(table.database().rows("SELECT status, attempt FROM deliveries WHERE consumer = 'mailer'"))
                        .containsExactly("unknown 1");
            }

            String id = table.database()
                    .rows("SELECT event_id FROM deliveries WHERE consumer = 'mailer'")
                    .get(0);
            assertThat(table.unknownBodies()).singleElement().asString().endsWith("mail");
            table.decide(id, status);
            try (SinkTaskHarness successor = successor(receiver, "fail")) {
                successor.put(records).awaitOutcomes();
            }

            assertThat(receiver.done()).hasSize(effects);
            assertThat(table.statuses()).containsExactly("sent");
        }
    }

    /** This allows operators to decide about all of them at once, instead of one after each restart. */
    @Test
    void anUnknownRequestCanBeDecidedBeforeTheTaskComesToIt() throws IOException {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = List.of(mails.mail("a", "mail"));
            die(receiver, Death.DONE_AND_NOT_ANSWERED, records);
            table.endLeases();

            String id = table.database()
                    .rows("SELECT event_id FROM deliveries WHERE consumer = 'mailer'")
                    .get(0);
            table.decide(id, "sent");
            try (SinkTaskHarness successor = successor(receiver, "fail")) {
                successor.put(records).awaitOutcomes();
            }

            assertThat(receiver.done()).hasSize(1);
        }
    }

    @Test
    void aRequestRecordedBeforeTheOffsetWasCommittedIsADuplicate() {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = mails.mails(3);
            try (SinkTaskHarness task = successor(receiver, "fail")) {
                task.put(records).awaitOutcomes();
            }
            try (SinkTaskHarness successor = successor(receiver, "fail")) {
                successor.put(records).awaitOutcomes();

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(3);
            }
            assertThat(receiver.done()).hasSize(3);
        }
    }

    /** After a crash, only requests that were in flight may have an unknown outcome, not waiting ones. */
    @Test
    void nothingIsRecordedBeforeTheReceiverHasRoomForIt() {
        CountDownLatch held = new CountDownLatch(1);
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(held));
                SinkTaskHarness task = successor(receiver, "fail")) {
            task.put(mails.mails(100));
            await().until(() -> receiver.arrivals().size() == 16);
            task.staysPending(Duration.ofMillis(200));

            assertThat(table.statuses()).hasSize(16).containsOnly("sending");
            held.countDown();
        }
    }

    @Test
    void nothingIsRecordedWhileThereIsNoToken() throws IOException {
        try (Receiver receiver = Receiver.start();
                ServerSocket tokens = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<String, String> options = table.options("fail");
            options.putAll(Map.of(
                    "auth.type", "OAUTH2",
                    "oauth2.token.url", "http://127.0.0.1:" + tokens.getLocalPort(),
                    "oauth2.client.id", "shop",
                    "oauth2.client.secret", "secret"));
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.put(mails.mails(3)).staysPending(Duration.ofMillis(500));

                assertThat(table.exists()).isFalse();
            }
        }
    }

    /** Where the machine stands still the stop ends before the requests do; then their results are recorded later. */
    @Test
    void aStopLeavesNoUnknownRequests() {
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().after(Duration.ofMillis(100)))) {
            List<SinkRecord> records = mails.mails(100);
            SinkTaskHarness task = successor(receiver, "fail");
            task.put(records);
            await().until(() -> receiver.done().size() > 10);
            task.close();

            await().untilAsserted(
                            () -> assertThat(table.statuses()).isNotEmpty().isSubsetOf("sent", "not_done"));
            try (SinkTaskHarness successor = successor(receiver, "fail")) {
                successor.put(records).awaitOutcomes();
                assertThat(successor.deadLetters()).isEmpty();
            }
            assertThat(receiver.done()).hasSize(100).doesNotHaveDuplicates();
        }
    }

    /**
     * The late task can't send the request again or reclaim it from the other one, but its response replaces the
     * unknown outcome.
     */
    @Test
    void ofTwoTasksOneWinsAndTheLateOneStillRecordsItsSuccess() {
        CountDownLatch held = new CountDownLatch(1);
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(held))) {
            List<SinkRecord> records = List.of(mails.mail("a", "mail"));
            try (SinkTaskHarness late = successor(receiver, "fail");
                    SinkTaskHarness other = successor(receiver, "skip")) {
                late.put(records);
                await().until(() -> receiver.arrivals().size() == 1);
                table.endLeases(); // as if the first one had been frozen for a minute
                other.put(records).awaitOutcomes();
                assertThat(table.statuses()).containsExactly("unknown");

                held.countDown();
                late.awaitOutcomes();

                assertThat(receiver.arrivals()).hasSize(1);
                assertThat(table.statuses()).containsExactly("sent");
            }
        }
    }

    /** The connection is lost at each message to or from the database. */
    @Test
    void survivesLostDatabaseConnection() {
        int points = run(NEVER);
        assertThat(points).isGreaterThan(8);
        for (int point = 0; point < points; point++) {
            run(point);
        }
    }

    private int run(int death) {
        table.database().newDatabase();
        int points;
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records =
                    List.of(mails.mail("a", "1"), mails.mail("a", "2"), mails.mail("b", "3"), mails.mail("c", "4"));
            try (CrashPointProxy wire =
                    new CrashPointProxy(table.database().server().port(), "INSERT INTO", death)) {
                // a sink that has lost its connection counts as dead, and its requests are aborted
                receiver.treating(mail -> mail.path().endsWith("?first") && wire.crashed() ? Reply.cut() : Reply.ok());
                Map<String, String> options = table.options(wire.port(), "fail");
                options.put("max.in.flight.requests", "2");
                SinkTaskHarness task = TestConfigs.start(receiver.url() + "?first", options);
                task.put(records);
                await().pollInterval(Duration.ofMillis(5)).until(() -> {
                    task.poll();
                    return wire.crashed() || task.preCommit().equals(task.currentOffsets());
                });
                points = wire.points();
                clearing.execute(task::close);
                await().until(receiver::isIdle);
            }
            table.endLeases();
            try (SinkTaskHarness successor = successor(receiver, "reconcile")) {
                // a further record shows that the address for questions is right
                successor.put(records).write(mails.mail("d", "5"));
            }
            assertThat(receiver.done())
                    .as("after a crash at point " + death)
                    .containsExactlyInAnyOrder("1", "2", "3", "4", "5")
                    .containsSubsequence("1", "2");
        }
        return points;
    }
}
