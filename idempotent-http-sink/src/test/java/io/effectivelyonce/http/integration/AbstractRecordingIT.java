package io.effectivelyonce.http.integration;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.delivery.table.DeliveryTableInspector;
import io.effectivelyonce.http.IdempotentHttpSinkConnector;
import io.effectivelyonce.http.IdempotentHttpSinkTask;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The delivery table, with a receiver that doesn't support idempotency keys. */
abstract class AbstractRecordingIT {
    private static final UUID SAME = UUID.randomUUID();

    private final SinkRecords mails = SinkRecords.newTopic();
    private final TestTable table;

    AbstractRecordingIT(TestTable table) {
        this.table = table;
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP TABLE deliveries", "TRUNCATE deliveries"})
    void failsAfterLossDuringStopUntilOffsetsAreSet(String loss) {
        try (Receiver receiver = Receiver.start()) {
            Map<String, String> config = TestConfigs.config(receiver.url(), table.options("fail"));
            List<SinkRecord> records = mails.mails(3);
            TopicPartition partition = FakeCluster.partitionOf(records.get(0));
            FakeCluster cluster = new FakeCluster().withHistory().append(records.subList(0, 2));
            try (SinkTaskHarness task = start(config, cluster, partition)) {
                task.awaitOutcomes();
            }
            table.database().run(loss);
            cluster.append(records.get(2));

            try (SinkTaskHarness task = start(config, cluster, partition)) {
                assertThat(task.awaitFailure())
                        .hasMessageContaining("missing or empty")
                        .hasMessageContaining("delivery.table.create=true");
            }
            assertThat(cluster.committed(partition)).isEqualTo(2);
            assertThat(receiver.done()).hasSize(2);

            new IdempotentHttpSinkConnector().alterOffsets(config, Map.of(partition, 2L));
            try (SinkTaskHarness task = start(config, cluster, partition)) {
                task.awaitOutcomes();
            }
            assertThat(receiver.done()).hasSize(3);
        }
    }

    private static SinkTaskHarness start(Map<String, String> config, FakeCluster cluster, TopicPartition partition) {
        return SinkTaskHarness.start(IdempotentHttpSinkTask::new, new FakeSinkTaskContext(config, cluster))
                .assign(partition);
    }

    @Test
    void aReplayedRecordIsNotSentAgain() {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = mails.mails(200);
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
                task.put(records).awaitOutcomes();
            }
            try (SinkTaskHarness successor = TestConfigs.start(receiver.url(), table.options("fail"))) {
                successor.put(records).awaitOutcomes();

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(200);
            }
            assertThat(receiver.done()).hasSize(200).doesNotHaveDuplicates();
            assertThat(table.statuses()).hasSize(200).containsOnly("sent");
            assertThat(table.database()
                            .rows("SELECT 1 FROM deliveries WHERE consumer = 'mailer' AND request IS NOT NULL"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"name, copy, mailer", "event.id.from, key, header.id", "event.id.type, text, uuid"})
    void stopsUntilChangeUnderConsumerNameIsAccepted(String option, String value, String previous) {
        Map<String, String> options = table.options("fail");
        try (Receiver receiver = Receiver.start()) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(mails.mail(UUID.randomUUID().toString(), "first"));
            }
            SinkRecord next = mails.mail(UUID.randomUUID().toString(), "second");
            options.putAll(Map.of(option, value, "request.method", "PATCH"));
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                assertThat(task.awaitFailureAt(next)).hasMessageContaining("previous." + option + "=" + previous);
                assertThat(task.deadLetters()).isEmpty();
            }
            assertThat(receiver.done()).containsExactly("first");

            options.put("previous." + option, previous);
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(next);
            }
            options.remove("previous." + option);
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(next);
            }
            assertThat(receiver.done()).containsExactly("first", "second");
        }
    }

    @ParameterizedTest
    @CsvSource({"name, copy", "idempotency.key.prefix, shop-"})
    void rejectsEditUntilConfirmed(String option, String value) {
        Map<String, String> options = table.options("fail");
        options.putAll(Map.of("auth.type", "BEARER", "bearer.token", "old", "topics", mails.name()));
        options.putAll(Map.of("idempotency.key.header", "Idempotency-Key", "key.window.ms", "86400000"));
        SinkRecord mail = mails.mail(UUID.randomUUID().toString(), "first");
        try (Receiver receiver = Receiver.start()) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(mail);
            }

            options.putAll(Map.of(option, value, "bearer.token", "rotated"));
            String problem = new IdempotentHttpSinkConnector()
                            .validate(ReadCommitted.addedTo(TestConfigs.config(receiver.url(), options)))
                            .configValues()
                            .stream()
                            .filter(each -> each.name().equals("previous." + option))
                            .flatMap(each -> each.errorMessages().stream())
                            .findFirst()
                            .orElseThrow();
            try (SinkTaskHarness edited = TestConfigs.start(receiver.url(), options)) {
                assertThat(edited.awaitFailureAt(mail)).hasMessageContainingAll(problem.split("\n"));
            }

            options.put("previous." + option, problem.substring(problem.lastIndexOf('=') + 1));
            try (SinkTaskHarness confirmed = TestConfigs.start(receiver.url(), options)) {
                assertThat(confirmed.write(mail).count(Outcome.DUPLICATE)).isOne();
            }
        }
    }

    @Test
    void sendsWholeValueOfRetryOnce() {
        Map<String, String> options = table.options("fail");
        options.put("duplicates.ignored.fields", "attempt");
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.write(mails.id(SAME).value(Map.of("text", "paid", "attempt", 1, "sentAt", 1799516311807L)));
            task.write(mails.id(SAME).value(Map.of("text", "paid", "attempt", 2, "sentAt", 1799516318807L)));

            assertThat(task.count(Outcome.DUPLICATE)).isOne();
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void rejectsOtherRequestWithSentId() {
        Map<String, String> options = table.options("fail");
        options.put("request.body", "{\"text\": \"${text}\"}");
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.write(mails.id(SAME).value(Map.of("text", "paid", "sentAt", 1)));
            task.write(mails.id(SAME).value(Map.of("text", "paid", "sentAt", 2)));
            assertThat(task.count(Outcome.DUPLICATE)).isOne();

            task.write(mails.id(SAME).value(Map.of("text", "shipped", "sentAt", 3)));
            assertThat(task.deadLetters().get(0).reason()).contains("same event ID", "under a new ID");
            assertThat(receiver.done()).hasSize(1);
        }
    }

    @Test
    void findsDuplicatesDuringPause() {
        Map<String, String> options = table.options("fail");
        options.put("max.in.flight.requests", "1");
        SinkRecord first = mails.mail("first", "throttled");
        List<SinkRecord> sent = mails.mails(20);
        try (Receiver receiver = Receiver.start()
                .treating(mail ->
                        mail.body().equals("throttled") ? Reply.refused(429).with("Retry-After", "600") : Reply.ok())) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(sent);
            }
            try (SinkTaskHarness successor = TestConfigs.start(receiver.url(), options)) {
                successor.put(first).put(sent).put(mails.mail("last", "new"));
                await().until(() -> successor.poll().count(Outcome.DUPLICATE) == 20);
            }
            assertThat(table.statuses()).hasSize(21).containsOnlyOnce("not_done");
        }
    }

    @Test
    void idsThatACollationWouldMergeAreDifferentEvents() {
        List<SinkRecord> records = Stream.of(
                        "a", "A", "á", "😀", "😁", "\\'?", "x".repeat(1023) + "1", "x".repeat(1023) + "2")
                .map(id -> mails.id(UUID.randomUUID()).header("text", id).value("mail"))
                .toList();
        Map<String, String> options = table.options("fail");
        options.putAll(Map.of("event.id.from", "header.text", "event.id.type", "text"));
        try (Receiver receiver = Receiver.start()) {
            for (int run = 0; run < 2; run++) {
                try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                    task.write(records);
                }
            }
            assertThat(receiver.done()).hasSameSizeAs(records);
        }
    }

    @Test
    void aReplayLeavesARejectedRequestAloneIfSoConfigured() {
        List<SinkRecord> records = mails.mails(1);
        Map<String, String> options = table.options("fail");
        options.put("response.rules", "reject:422");
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.refused(422))) {
            for (int run = 0; run < 2; run++) {
                try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                    assertThat(task.write(records).deadLetters()).hasSize(1);
                }
            }
            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @Test
    void anOperatorFindsDecidesAndDismissesRequests() {
        Map<String, String> options = table.options("skip");
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.done(500));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options);
                DeliveryTableInspector stored = storedRequests(TestConfigs.config(receiver.url(), options))) {
            task.write(mails.mail("a", "Grüße"));
            RequestsInDoubt.Request request = stored.list().get(0);
            String id = request.eventId();
            assertThat(stored.bodyOf(request)).isEqualTo("Grüße");
            assertThat(request.since()).isBetween(Instant.now().minusSeconds(600), Instant.now());
            assertThat(stored.find(List.of(id, "other"))).containsOnlyKeys(id);

            assertThat(stored.decide(request, false)).isTrue();
            assertThat(stored.decide(request, true)).isFalse();
            assertThat(table.statuses()).containsExactly("not_done");

            SinkRecord dismissed = mails.id(SAME).value("dismissed");
            table.database().run("UPDATE deliveries SET status = 'sending', lease_until = now() + interval '1' hour");
            assertThatThrownBy(() -> stored.dismiss(id, dismissed)).hasMessageContaining("a task is sending");
            table.endLeases();
            stored.dismiss(id, dismissed);
            stored.dismiss(SAME.toString(), dismissed);
            assertThat(task.write(dismissed).count(Outcome.DUPLICATE)).isEqualTo(1);
            assertThat(table.statuses()).containsExactly("sent", "sent");
        }
    }

    private static DeliveryTableInspector storedRequests(Map<String, String> options) {
        HttpSinkConfig config = new HttpSinkConfig(options);
        return new DeliveryTableInspector(config);
    }

    @Test
    void aTableDroppedWhileTheTaskRunsIsNotReplacedByAnEmptyOne() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
            List<SinkRecord> records = mails.mails(2);
            task.put(records.get(0)).awaitOutcomes();
            table.database().run("ALTER TABLE deliveries RENAME TO kept");

            task.put(records.get(1)).staysPending(Duration.ofMillis(500));
            assertThat(table.exists()).isFalse();
            assertThat(receiver.done()).hasSize(1);

            table.database().run("ALTER TABLE kept RENAME TO deliveries");
            task.awaitOutcomes();
            assertThat(receiver.done()).hasSize(2);
        }
    }

    @Test
    void theRateLimitDoesNotApplyToDuplicates() {
        try (Receiver receiver = Receiver.start()) {
            List<SinkRecord> records = mails.mails(200);
            Map<String, String> options = table.options("fail");
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.put(records).awaitOutcomes();
            }
            options.put("max.requests.per.second", "1");
            try (SinkTaskHarness successor = TestConfigs.start(receiver.url(), options)) {
                successor
                        .put(records)
                        .awaitOutcomes(); // At one request a second this would exceed the limit of the wait.

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(200);
            }
        }
    }

    @Test
    void theSameEventTwiceInOneBatchIsSentOnce() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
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
                SinkTaskHarness one = TestConfigs.start(receiver.url(), table.options("fail"));
                SinkTaskHarness other = TestConfigs.start(receiver.url(), table.options("fail"))) {
            List<SinkRecord> records = mails.mails(300);
            one.put(records);
            other.put(records);
            one.awaitOutcomes();
            other.awaitOutcomes();
            assertThat(one.deadLetters()).isEmpty();
            assertThat(other.deadLetters()).isEmpty();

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
            SinkTaskHarness stopped = TestConfigs.start(receiver.url(), table.options("fail"));
            stopped.put(records);
            await().until(() -> receiver.arrivals().size() == 1);
            stopped.close();
            try (SinkTaskHarness successor = TestConfigs.start(receiver.url(), table.options("fail"))) {
                successor.put(records).staysPending(Duration.ofMillis(200));
                held.countDown();
                successor.awaitOutcomes();

                assertThat(successor.count(Outcome.DUPLICATE)).isEqualTo(1);
            }
            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @Test
    void recordsRequestsInFlightAfterBriefOutageDuringStop() {
        CountDownLatch fast = new CountDownLatch(1);
        CountDownLatch slow = new CountDownLatch(1);
        try (Receiver receiver =
                Receiver.start().treating(mail -> Reply.ok().heldBy(mail.body().equals("fast") ? fast : slow))) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
                task.put(List.of(mails.mail("a", "fast"), mails.mail("b", "slow")));
                await().until(() -> receiver.arrivals().size() == 2);
                table.database().run("ALTER TABLE deliveries RENAME TO kept");
                fast.countDown();
            }
            table.database().run("ALTER TABLE kept RENAME TO deliveries");
            slow.countDown();

            await().untilAsserted(() -> assertThat(table.statuses()).containsExactly("sent", "sent"));
        }
    }

    @Test
    void aRefusedRequestIsSentAgainAndIsNeverUnknown() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() <= 20
                                ? Reply.refused(503).with("Retry-After", "0")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
            task.put(mails.mails(50)).awaitOutcomes();

            assertThat(receiver.done()).hasSize(50).doesNotHaveDuplicates();
        }
    }

    @Test
    void aRejectedRecordCanBeRepairedAndSentUnderItsId() {
        Map<String, String> options = table.options("fail");
        options.putAll(Map.of("response.rules", "reject:422", "delivery.resend.rejected", "true"));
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
                SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
            task.put(mails.mails(5)).awaitOutcomes();
            table.database().server().stop();
            task.put(mails.mails(20)).awaitWaiting().staysPending(Duration.ofMillis(200));
            assertThat(receiver.done()).hasSize(5);

            table.database().server().start();
            task.awaitOutcomes();

            assertThat(receiver.done()).hasSize(25);
            assertThat(task.deadLetters()).isEmpty();
        }
    }
}
