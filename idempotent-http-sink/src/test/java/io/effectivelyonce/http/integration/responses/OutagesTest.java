package io.effectivelyonce.http.integration.responses;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.RawServer;
import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While no request succeeds, no record is rejected, the task keeps running, and each record takes effect once in the
 * end.
 */
@Tag("system")
class OutagesTest {
    /** With these options the sink repeats its requests almost without a pause. */
    private static final Map<String, String> SHORT_PAUSES =
            Map.of("retry.backoff.ms", "1", "retry.backoff.max.ms", "2");

    private final SinkRecords mails = SinkRecords.newTopic();

    @ParameterizedTest
    @ValueSource(ints = {307, 400, 401, 403, 404, 408, 409, 422, 429, 500, 502, 503, 504})
    void noRecordIsRejectedForAStatusThatAllRequestsGet(int status) {
        AtomicBoolean broken = new AtomicBoolean(true);
        try (Receiver receiver = Receiver.start().treating(mail -> broken.get() ? Reply.refused(status) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), SHORT_PAUSES)) {
            task.put(mails.mails(40));
            await().until(() -> task.metric("waiting").intValue() == 1);
            awaitRetries(task, Integer.toString(status), 60);
            assertThat(task.metric("waiting").intValue()).isEqualTo(1);
            assertThat(task.metric("waiting-since-ms").longValue()).isPositive();

            broken.set(false);
            task.awaitOutcomes();

            assertThat(task.deadLetters()).isEmpty();
            assertThat(receiver.done()).hasSize(40).doesNotHaveDuplicates();
            await().until(() -> task.metric("waiting").intValue() == 0);
        }
    }

    /**
     * Polls until this many requests have failed, so that the length of an outage doesn't depend on the machine's
     * speed.
     */
    private static void awaitRetries(SinkTaskHarness task, String cause, int count) {
        await().until(() -> task.poll().count("retries-total", cause) >= count);
        assertThat(task.committable()).isZero();
    }

    @Test
    void recordsWaitWhileTheReceiverIsDown() throws IOException {
        try (ReservedPort port = new ReservedPort();
                SinkTaskHarness task =
                        TestConfigs.start("http://127.0.0.1:" + port.number() + "/mails", SHORT_PAUSES)) {
            awaitRetries(task.put(mails.mails(20)), "none", 40);
            try (Receiver back = Receiver.startAt(port.number())) {
                task.awaitOutcomes();

                assertThat(back.done()).hasSize(20).doesNotHaveDuplicates();
                assertThat(task.deadLetters()).isEmpty();
            }
        }
    }

    @Test
    void anOverloadedReceiverGetsTheRequestedPause() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() == 10
                                ? Reply.refused(429).with("Retry-After", "1")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("max.in.flight.requests", "1"))) {
            task.put(mails.mails(50)).awaitOutcomes();

            List<Receiver.Arrival> all = receiver.arrivals();
            assertThat(all.get(10).nanos() - all.get(9).nanos())
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1).toNanos());
            assertThat(receiver.done()).hasSize(50);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "429, 'status 429. All records wait 3\\d\\d s, as the endpoint requests'",
        "409, 'status 409. The records with the same key wait;'"
    })
    void theLogShowsWhichRecordsWaitAndHowLong(int status, String line) {
        try (LogCapture log = new LogCapture();
                Receiver receiver =
                        Receiver.start().treating(mail -> Reply.refused(status).with("Retry-After", "300"));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.put(mails.mails(3));

            await().untilAsserted(() -> assertThat(log.text())
                    .containsPattern(line)
                    .contains("tried again (topic " + mails.name() + ", partition 0, offset "));
        }
    }

    @Test
    void noResponseCanPauseTheSinkForLongerThanConfigured() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() == 1
                                ? Reply.refused(503).with("Retry-After", "999999")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("retry.after.max.ms", "300"))) {
            task.put(mails.mails(3)).awaitOutcomes();

            assertThat(receiver.done()).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {422, 500})
    void duringAnOutageTheReceiverGetsFewRequests(int status) {
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.refused(status));
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(), Map.of("retry.backoff.ms", "50", "retry.backoff.max.ms", "500"))) {
            long start = System.nanoTime();
            task.put(mails.mails(500)).staysPending(Duration.ofSeconds(1));

            int arrivals = receiver.arrivals().size();
            long halfPauses = Duration.ofNanos(System.nanoTime() - start).toMillis() / 250;
            // sixteen at first and a few until five have failed, then one after each pause; the first four pauses are
            // shorter
            assertThat((long) arrivals).isLessThanOrEqualTo(25 + halfPauses);
        }
    }

    @Test
    void theTaskFailsAfterTheConfiguredTimeAndNothingIsRejected() {
        try (Receiver receiver =
                        Receiver.start().treating(mail -> Reply.refused(500).saying("secret words"));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("retry.timeout.ms", "500"))) {
            assertThat(task.awaitFailureAt(mails.mails(3)))
                    .hasMessageContaining("Sending requests has failed for")
                    .hasMessageContaining("retry.timeout.ms")
                    .hasMessageContaining("status 500")
                    .hasMessageNotContaining("secret");
            assertThat(task.count(Outcome.REJECTED)).isZero();
        }
    }

    @Test
    void aRateLimitThatIsUsedUpUntilAUnixTimeIsLoggedOnce() throws IOException {
        String status =
                "200 OK\r\nDate: Thu, 01 Jan 2026 00:00:00 GMT\r\nRateLimit-Remaining: 0\r\nRateLimit-Reset: 1767225660";
        // The server responds only when it has both requests, because after a response the sink would hold back the
        // second.
        Phaser bothRequests = new Phaser(2);
        try (LogCapture log = new LogCapture();
                RawServer receiver = new RawServer(client -> {
                    client.getInputStream().skipNBytes(RawServer.readHeaders(client.getInputStream()));
                    bothRequests.arriveAndAwaitAdvance();
                    RawServer.answer(client, status);
                });
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.write(mails.mails(2));

            assertThat(log.text())
                    .containsOnlyOnce("rate limit is used up")
                    .containsPattern("all records wait 6\\d{4} ms");
        }
    }
}
