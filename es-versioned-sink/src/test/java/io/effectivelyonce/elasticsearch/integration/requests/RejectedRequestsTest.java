package io.effectivelyonce.elasticsearch.integration.requests;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch.Bulk;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch.Reply;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.CommitMetadata;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that are refused as a whole, and the order in which operations are retried. */
@Tag("system")
class RejectedRequestsTest {
    private final SinkRecords topic = SinkRecords.newTopic();
    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void isolatesRecordThatFailsRequest() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(unless("bad", 400));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "p2", "bad", "p3", "p4", "p5"));
            assertRejected(task, "bad", "status 400");
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(5);
        }
    }

    @Test
    void aRecordThatIsRefusedOnlySometimesIsNotRejected() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(
                        bulk -> bulk.has("p1") && requests.incrementAndGet() <= 4 ? error(400) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1"));
            assertThat(task.deadLetters()).isEmpty();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    @Test
    void aRecordThatCausesServerErrorsIsFoundAfterSomeAttempts() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(unless("bad", 500));
                SinkTaskHarness task = start(server)) {
            task.write(products("bad", "p1", "p2", "p3", "p4"));
            assertRejected(task, "bad", "status 500");
            assertThat(server.received().subList(0, 3))
                    .allSatisfy(bulk -> assertThat(bulk.ids()).hasSize(5));
        }
    }

    @Test
    void noRecordIsRejectedWhileTheServerFailsAtEverything() throws IOException {
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> requests.incrementAndGet() <= 40 ? error(500) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "p2", "p3", "p4"));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void halvesOversizedBody() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(
                        bulk -> bulk.has("giant") || bulk.operations().size() > 2 ? error(413) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "p2", "p3", "giant", "p4"));
            assertRejected(task, "giant", "status 413");
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(4);
        }
    }

    @Test
    void blamesConfigurationBeforeFirstSuccess() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> error(400));
                SinkTaskHarness task = start(server)) {
            assertThat(task.awaitFailureAt(products("p1", "p2", "p3", "p4"))).hasMessageContaining("connection.url");
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void afterASuccessAServerThatRefusesEverythingIsAnOutage() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> {
                    int request = requests.incrementAndGet();
                    return request > 1 && request < 60 ? error(400) : applied(bulk);
                });
                SinkTaskHarness task = start(server)) {
            task.write(products("p0"));
            task.write(manyProducts(300));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void refusedCredentialsStopTheTaskBeforeTheFirstSuccess() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> error(401));
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("retry.timeout.ms", "300"))) {
            assertThat(task.awaitFailureAt(products("p1")))
                    .hasMessageContaining("status 401")
                    .hasMessageContaining("connection.username");
        }
    }

    @Test
    void credentialsRefusedByAStartingClusterAreTriedAgain() throws IOException {
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> requests.incrementAndGet() <= 3 ? error(401) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1"));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"cluster_block_exception", "index_create_block_exception"})
    void waitsAtBlockBeforeFirstSuccess(String type) throws IOException {
        Reply blocked = new Reply(403, "{\"error\":{\"type\":\"" + type + "\"}}");
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> requests.incrementAndGet() <= 3 ? blocked : applied(bulk));
                SinkTaskHarness task = start(server)) {
            assertThat(task.write(products("p1")).count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    @Test
    void retriesOverloadedItemsTogether() throws IOException {
        AtomicBoolean busy = new AtomicBoolean(true);
        Map<String, String> config =
                Map.of("retry.backoff.ms", "100", "retry.backoff.max.ms", "100", "max.in.flight.requests", "1");
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> FakeElasticsearch.items(bulk, sent -> busy.get() ? 429 : 200));
                SinkTaskHarness task = TestConfigs.start(server.url(), config)) {
            long begun = System.nanoTime();
            task.put(manyProducts(2_000));
            await().until(() -> server.received().size() > 12);
            int received = server.received().size();
            long pauses = (System.nanoTime() - begun) / 50_000_000; // none is shorter than half of the option
            assertThat(received).isLessThanOrEqualTo((int) pauses + 2);
            busy.set(false);
            task.awaitOutcomes();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2_000);
        }
    }

    @Test
    void credentialsRefusedLaterAreAnOutage() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> {
                    int request = requests.incrementAndGet();
                    return request > 1 && request < 20 ? error(403) : applied(bulk);
                });
                SinkTaskHarness task = start(server)) {
            task.write(products("p1"));
            task.write(products("p2"));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "400, <title>400 The SSL certificate error</title>, check elastic.https.ssl.keystore.location",
        "407, {}, check proxy.username"
    })
    void namesWhatGatewayRefuses(int status, String body, String fix) throws IOException {
        AtomicBoolean refuses = new AtomicBoolean(true);
        try (FakeElasticsearch server = new FakeElasticsearch(RejectedRequestsTest::applied)
                .behind(request -> refuses.get() ? Optional.of(new Reply(status, body)) : Optional.empty())) {
            try (SinkTaskHarness task = start(server)) {
                assertThat(task.awaitFailureAt(products("p1"))).hasMessageContaining(fix);
            }
            refuses.set(false);
            try (SinkTaskHarness task = start(server)) {
                task.write(products("p1"));
                refuses.set(true);
                task.put(products("p2"));
                assertThat(task.awaitWaiting().notes())
                        .extracting(
                                CommitMetadata::cause,
                                wait -> wait.origin().orElseThrow().code())
                        .containsExactly(tuple(WaitCause.CREDENTIALS, Integer.toString(status)));
                refuses.set(false);
                assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
            }
        }
    }

    @Test
    void credentialsAreSentWithEachRequest() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(RejectedRequestsTest::applied);
                SinkTaskHarness task = TestConfigs.start(
                        server.url(), Map.of("connection.username", "sink", "connection.password", "s3cret"))) {
            task.write(products("p1"));
            assertThat(server.received().get(0).authorization()).isEqualTo("Basic c2luazpzM2NyZXQ=");
        }
    }

    @Test
    void stopsAtMissingIndexBeforeFirstSuccess() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> FakeElasticsearch.items(bulk, sent -> 404));
                SinkTaskHarness task = start(server)) {
            assertThat(task.awaitFailureAt(products("p1"))).hasMessageContaining("auto_create_index");
        }
    }

    @Test
    void onlyTheItemsThatFailedAreSentAgainAndInTheirOrder() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> requests.incrementAndGet() == 1
                        ? FakeElasticsearch.items(bulk, sent -> sent.id().startsWith("busy") ? 429 : 200)
                        : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "busy1", "p2", "busy2"));
            assertThat(server.received().get(1).ids()).containsExactly("busy1", "busy2");
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(4);
        }
    }

    @Test
    void anOperationToRetryIsReplacedByANewerOneOnItsDocument() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(
                        bulk -> FakeElasticsearch.items(bulk, sent -> sent.version() == 5 ? 503 : 200));
                SinkTaskHarness task = start(server)) {
            task.put(topic.product("p1", 5));
            await().until(() -> !server.received().isEmpty());
            task.write(topic.tombstone("p1", 6L));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
            assertThat(server.received().get(server.received().size() - 1).operations())
                    .extracting(FakeElasticsearch.Sent::version)
                    .containsExactly(6L);
        }
    }

    @Test
    void theRetryTimeoutFailsTheTaskAndTheErrorNamesTheOption() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> error(503));
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("retry.timeout.ms", "200"))) {
            assertThat(task.awaitFailureAt(products("p1")))
                    .hasMessageContaining("retry.timeout.ms")
                    .hasMessageContaining("status 503");
        }
    }

    @Test
    void anOutageIsLoggedOnceAndNotWithEachAttempt() throws IOException {
        try (LogCapture log = new LogCapture();
                FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> requests.incrementAndGet() <= 5 ? error(503) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1"));
            assertThat(log.text()).containsOnlyOnce("are waiting to be retried").containsOnlyOnce("status 503");
        }
    }

    @Test
    void aResponseOfAnotherKindIsAnUnknownOutcome() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk ->
                        requests.incrementAndGet() <= 3 ? new Reply(200, "<html>maintenance</html>") : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "p2"));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
    }

    @Test
    void aFullTaskPausesItsPartitionsAndResumesThem() throws IOException {
        AtomicBoolean busy = new AtomicBoolean(true);
        Map<String, String> small = Map.of("batch.size", "2", "max.buffered.records", "10");
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> busy.get() ? error(429) : applied(bulk));
                SinkTaskHarness task = TestConfigs.start(server.url(), small)) {
            task.put(manyProducts(20));
            assertThat(task.paused()).isNotEmpty();
            busy.set(false);
            task.awaitOutcomes();
            assertThat(task.poll().paused()).isEmpty();
        }
    }

    @Test
    void rejectsRecordThatKeepsCausingErrors() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(
                        bulk -> FakeElasticsearch.items(bulk, sent -> sent.id().equals("bad") ? 500 : 200));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "bad", "p2"));
            assertRejected(task, "bad", "status 500");
            assertThat(task.deadLetters().get(0).reason()).contains("ingest pipeline");
            assertThat(requestsWith(server, "bad")).isGreaterThanOrEqualTo(8);
        }
    }

    @Test
    void noRecordIsRejectedForErrorsOfAServerThatRefusesTheProbe() throws IOException {
        AtomicBoolean broken = new AtomicBoolean(true);
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> bulk.has("effectively-once-control")
                        ? error(503)
                        : FakeElasticsearch.items(bulk, sent -> broken.get() ? 500 : 200));
                SinkTaskHarness task = start(server)) {
            task.put(products("p1", "p2"));
            await().until(() -> requestsWith(server, "p1") > 12);
            assertThat(task.poll().deadLetters()).isEmpty();
            broken.set(false);
            task.awaitOutcomes();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
    }

    @Test
    void waitsForIngestNode() throws IOException {
        AtomicBoolean away = new AtomicBoolean(true);
        try (FakeElasticsearch server = new FakeElasticsearch(bulk ->
                        away.get() && bulk.operations().get(0).pipeline().equals("enrich")
                                ? error(500)
                                : applied(bulk));
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("pipeline", "enrich"))) {
            task.put(products("p1", "p2"));
            await().until(() -> requestsWith(server, "p1") > 12
                    || !task.poll().deadLetters().isEmpty());
            assertThat(task.poll().deadLetters()).isEmpty();
            away.set(false);
            task.awaitOutcomes();
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
    }

    @Test
    void endsOutageOfRevokedRecords() throws IOException {
        AtomicBoolean revoked = new AtomicBoolean();
        // The pause after the first failure is longer than the retry timeout.
        Map<String, String> options = Map.of(
                "max.in.flight.requests",
                "1",
                "retry.timeout.ms",
                "500",
                "retry.backoff.ms",
                "1200",
                "retry.backoff.max.ms",
                "1200");
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> {
                    await().untilTrue(revoked);
                    return requests.incrementAndGet() <= 2 ? error(503) : applied(bulk);
                });
                SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            task.put(products("p1"));
            await().until(() -> !server.received().isEmpty());
            task.revokeAll();
            revoked.set(true);

            task.write(products("p2"));
            assertThat(requestsWith(server, "p2")).isEqualTo(2);
        }
    }

    @Test
    void requestsThatOverloadTheServerAreSentInSmallerParts() throws IOException {
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> bulk.operations().size() > 3 ? error(429) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(manyProducts(40));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(40);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void anInvalidRecordOfARevokedPartitionDoesNotHoldUpOthers() throws IOException {
        CompletableFuture<Integer> statusOfBad = new CompletableFuture<>();
        try (FakeElasticsearch server = new FakeElasticsearch(bulk ->
                        FakeElasticsearch.items(bulk, sent -> sent.id().equals("bad") ? statusOfBad.join() : 200));
                SinkTaskHarness task =
                        TestConfigs.start(server.url(), Map.of("errors.tolerance", "none", "batch.size", "1"))) {
            task.put(products("bad"));
            await().until(() -> !server.received().isEmpty());
            task.lose(new TopicPartition(topic.name(), 0));
            statusOfBad.complete(400);
            task.write(SinkRecords.newTopic().product("p1", 1));
        }
    }

    @Test
    void retriesStopWhenThePartitionIsRevoked() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk -> bulk.has("busy") ? error(503) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.put(products("busy", "p1"));
            await().until(() -> server.received().size() > 2);
            task.revokeAll();
            task.write(SinkRecords.newTopic().product("p2", 1));
            int before = server.received().size();
            task.write(SinkRecords.newTopic().product("p3", 1));
            assertThat(server.received().subList(before, server.received().size()))
                    .extracting(Bulk::ids)
                    .containsExactly(List.of("p3"));
        }
    }

    @Test
    void noRecordIsRejectedBecauseOneOfTwoNodesIsBroken() throws IOException {
        AtomicBoolean broken = new AtomicBoolean();
        try (FakeElasticsearch one = new FakeElasticsearch(bulk -> broken.get() ? error(400) : applied(bulk));
                FakeElasticsearch other = new FakeElasticsearch(RejectedRequestsTest::applied);
                SinkTaskHarness task = TestConfigs.start(one.url() + "," + other.url(), Map.of())) {
            task.write(products("p0"));
            broken.set(true);
            for (int i = 1; i < 5; i++) {
                task.write(products("p" + i, "q" + i));
            }
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void rejectsNothingBehindFailingLoadBalancer() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(
                        bulk -> requests.incrementAndGet() % 2 == 0 ? error(400) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p0"));
            task.write(products("p1", "p2", "p3", "p4"));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void noRecordIsRejectedWhileTheServerAcceptsOnlyDeletes() throws IOException {
        Predicate<Bulk> writes = bulk ->
                bulk.operations().stream().anyMatch(sent -> sent.action().equals("index"));
        try (FakeElasticsearch server = new FakeElasticsearch(
                        bulk -> writes.test(bulk) && requests.incrementAndGet() < 60 ? error(500) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "p2", "p3"));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void noRecordIsRejectedWhileEverythingIsTooLargeForTheServer() throws IOException {
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> requests.incrementAndGet() < 40 ? error(413) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1", "p2", "p3"));
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void aConflictThatIsNotAVersionConflictIsNoSuccess() throws IOException {
        try (FakeElasticsearch server = new FakeElasticsearch(bulk ->
                        requests.incrementAndGet() <= 2 ? FakeElasticsearch.items(bulk, sent -> 409) : applied(bulk));
                SinkTaskHarness task = start(server)) {
            task.write(products("p1"));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    /** These tests count requests, so records wait for each other to be sent together, and pauses are short. */
    private SinkTaskHarness start(FakeElasticsearch server) {
        return TestConfigs.start(
                server.url(), Map.of("linger.ms", "50", "retry.backoff.ms", "2", "retry.backoff.max.ms", "10"));
    }

    private List<SinkRecord> products(String... ids) {
        List<SinkRecord> records = new ArrayList<>();
        for (String id : ids) {
            records.add(topic.product(id, 5));
        }
        return records;
    }

    private List<SinkRecord> manyProducts(int count) {
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            records.add(topic.product("p" + i, 5));
        }
        return records;
    }

    private static long requestsWith(FakeElasticsearch server, String id) {
        return server.received().stream().filter(bulk -> bulk.has(id)).count();
    }

    private static Function<Bulk, Reply> unless(String bad, int status) {
        return bulk -> bulk.has(bad) ? error(status) : applied(bulk);
    }

    private static Reply applied(Bulk bulk) {
        return FakeElasticsearch.allApplied(bulk);
    }

    private static Reply error(int status) {
        return FakeElasticsearch.error(status);
    }

    private static void assertRejected(SinkTaskHarness task, String id, String why) {
        assertThat(task.deadLetters()).singleElement().satisfies(letter -> {
            assertThat(letter.record().key()).isEqualTo(id);
            assertThat(letter.reason()).contains(why);
        });
    }
}
