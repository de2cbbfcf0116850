package io.effectivelyonce.http.integration.responses;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that are late, incomplete or missing, from receivers that remember idempotency keys. */
@Tag("system")
class AnswersTest {
    private static final Reply MAINTENANCE = Reply.refused(200).saying("<!doctype html><title>Back soon</title>");

    private final SinkRecords mails = SinkRecords.newTopic();

    @Test
    void aLostResponseLeavesOneEffect() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() % 3 == 0 ? Reply.lost() : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.put(mails.mails(60)).awaitOutcomes();

            assertThat(receiver.done()).hasSize(60).doesNotHaveDuplicates();
        }
    }

    @Test
    void resendsSlowRequestThroughConflict() {
        CountDownLatch held = new CountDownLatch(1);
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().heldBy(held));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("http.request.timeout.ms", "300"))) {
            task.put(mails.mails(1));
            await().until(() -> receiver.arrivals().size() > 1);
            held.countDown();
            task.awaitOutcomes();

            assertThat(receiver.done()).hasSize(1);
            assertThat(receiver.arrivals().stream().map(Receiver.Arrival::key).distinct())
                    .hasSize(1);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    /** Without a key the receiver stalls at every attempt, so only the status can give the record its outcome. */
    @Test
    void ifTheBodyStallsTheStatusCounts() {
        Map<String, String> options = Map.of("idempotency.key.header", "", "http.request.timeout.ms", "300");
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().stalling());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            assertThat(task.write(mails.mails(1)).count(Outcome.APPLIED)).isEqualTo(1);
        }
    }

    /** The part of the body that arrives is "half o". */
    @ParameterizedTest
    @CsvSource({
        "retry:200:this, 1",
        "reject:200:this, 1",
        "success:200:this|retry:200, 1",
        "success:200:half|retry:200:this, 0",
        "retry:202:this, 0"
    })
    void doubtsStalledBodyThatARuleMightMatch(String rules, int unknown) {
        Map<String, String> options =
                Map.of("idempotency.key.header", "", "http.request.timeout.ms", "1000", "response.rules", rules);
        AtomicBoolean first = new AtomicBoolean(true);

        try (Receiver receiver = Receiver.start()
                        .treating(mail -> first.getAndSet(false) ? Reply.ok().stalling() : Reply.done(201));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            assertThat(task.write(mails.mails(1)).count("unknown-total", "resend"))
                    .isEqualTo(unknown);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "429, reject:429:quota, 0",
        "503, delay:503:channel, 0",
        "400, retry:400:busy, 0",
        "429, reject:429:quota|unknown:429:late, 1",
        "409, success:409:exists, 1",
        "500, retry:500:busy, 1"
    })
    void doubtsStalledRefusalOnlyIfItMayMeanProcessed(int status, String rules, int unknown) {
        Map<String, String> options =
                Map.of("idempotency.key.header", "", "http.request.timeout.ms", "1000", "response.rules", rules);
        Reply refusal = Reply.refused(status).with("Retry-After", "0").stalling();
        AtomicBoolean first = new AtomicBoolean(true);

        try (Receiver receiver = Receiver.start().treating(mail -> first.getAndSet(false) ? refusal : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            assertThat(task.write(mails.mails(1)).count("unknown-total", "resend"))
                    .isEqualTo(unknown);
            assertThat(receiver.arrivals()).hasSize(2);
        }
    }

    @Test
    void acceptsLongSuccessThatNoRuleMatches() {
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().saying(" ".repeat(70_000)));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("response.rules", "retry:200:<html"))) {
            task.write(mails.mails(1));

            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!DOCTYPE html><title>Back soon</title>",
                "\uFEFF\r\n <HTML lang=en>Back soon",
                "<?xml version='1.0'?>\n<!-- a > b -->\n<!doctype html>",
                "<h1>Back soon</h1>"
            })
    void stopsAtPageAsFirstResponseDespiteKey(String page) {
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.ok().saying(page));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            assertThat(task.awaitFailureAt(mails.mails(1)))
                    .hasMessageContainingAll("HTML page", "success:200:TEXT", "retry:200:TEXT");
            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            {"ok":false,"error":"Zoe is unknown"};                "ok":false
            {"lines": [[], {"ok": true}], "success" : false};     "success" : false
            {"data": null, "errors": [{"message": "Zoe"}]};       "data": null
            {"errors":[{"message":"Zoe"}],"extensions":{"a":1}};  "errors":[{
            {"errors": [ "Zoe" ]};                                "errors": [ "
            """)
    void failsAtReportedFailureUntilRuleGivesItsMeaning(String body, String field) {
        List<SinkRecord> records = mails.mails(1);
        try (Receiver receiver =
                Receiver.start().treating(mail -> Reply.refused(200).saying(body))) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
                assertThat(task.awaitFailureAt(records))
                        .hasMessageContainingAll("reject:200:" + field, "retry:200:" + field, "success:200:" + field)
                        .hasMessageNotContaining("Zoe");
                assertThat(receiver.arrivals()).hasSize(1);
            }
            try (SinkTaskHarness task =
                    TestConfigs.start(receiver.url(), Map.of("response.rules", "reject:200:" + field))) {
                assertThat(task.write(records).deadLetters()).hasSize(1);

                receiver.treating(mail -> Reply.ok().saying("{\"data\":{},\"errors\":[]}"));
                assertThat(task.write(mails.mails(1)).count(Outcome.APPLIED)).isOne();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            200; OK;                             ''
            200; {"ok":false};                   success:200:"ok":false
            200; {"ok":true,"a":{"ok":false}};   ''
            200; [{"success":false}];            ''
            200; {"ok":"false","sent":false};    ''
            200; {"ok":false and more;           ''
            200; {"data":null,"errors":[]};      ''
            200; {"data":{},"errors":[{}]};      ''
            200; {"accepted":1,"errors":[{}]};   ''
            200; {"html": "<html>Hello</html>"}; ''
            200; <?xml version="1.0"?><header/>; ''
            200; <html>Thank you;                success:200:Thank you
            302; <html>Moved;                    ''
            """)
    void acceptsSuccessWhateverItsContentType(int status, String body, String rules) {
        Reply success = Reply.done(status).saying(body).with("Content-Type", "text/html");
        Map<String, String> options = Map.of("response.rules", rules, "success.status.codes", "200,302");

        try (Receiver receiver = Receiver.start().treating(mail -> success);
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            assertThat(task.write(mails.mails(1)).count(Outcome.APPLIED)).isOne();
            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @Test
    void waitsAtMaintenancePageWithKey() {
        AtomicInteger pages = new AtomicInteger();
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.write(mails.mails(1));
            receiver.treating(mail -> pages.incrementAndGet() <= 10 ? MAINTENANCE : Reply.ok());
            task.write(mails.mails(5));

            assertThat(receiver.done()).hasSize(6);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    /** Without a delivery table, {@code behavior.on.unknown} is resend. */
    @ParameterizedTest
    @CsvSource({"idempotency.key.header, ''", "key.window.ms, 1000"})
    void stopsAtMaintenancePageWithoutValidKey(String option, String value) {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of(option, value))) {
            task.write(mails.mails(1));
            receiver.treating(mail -> MAINTENANCE);

            assertThat(task.awaitFailureAt(mails.mails(1))).hasMessageContaining("HTML page");
            assertThat(task.count("unknown-total", "resend")).isZero();
        }
    }

    @Test
    void repeatsRequestWhoseBodyStallsAtStartOfPage() {
        AtomicBoolean first = new AtomicBoolean(true);
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> first.getAndSet(false) ? MAINTENANCE.stalling() : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("http.request.timeout.ms", "1000"))) {
            task.write(mails.mails(1));

            assertThat(receiver.done()).hasSize(1);
        }
    }

    @Test
    void aRedirectIsNeverFollowed() {
        try (Receiver elsewhere = Receiver.start();
                Receiver receiver = Receiver.start()
                        .treating(mail -> Reply.refused(302).with("Location", elsewhere.url() + "?token=secret"));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("retry.timeout.ms", "300"))) {
            assertThat(task.awaitFailureAt(mails.mails(1)))
                    .hasMessageContaining("status 302, a redirect")
                    .hasMessageNotContaining("secret");
            assertThat(elsewhere.arrivals()).isEmpty();
        }
    }

    @Test
    void theReceiversRateLimitIsRespectedBeforeItRefusesRequests() {
        try (Receiver receiver =
                        Receiver.start().treating(mail -> Reply.ok().with("RateLimit", "\"default\";r=0;t=1"));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("max.in.flight.requests", "1"))) {
            task.put(mails.mails(2)).awaitOutcomes();

            List<Receiver.Arrival> arrivals = receiver.arrivals();
            assertThat(arrivals.get(1).nanos() - arrivals.get(0).nanos())
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1).toNanos());
        }
    }

    @Test
    void retryAfterOfASuccessfulRequestCausesNoPause() {
        try (Receiver receiver =
                        Receiver.start().treating(mail -> Reply.done(202).with("Retry-After", "600"));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.put(mails.mails(50)).awaitOutcomes();

            assertThat(receiver.done()).hasSize(50);
        }
    }

    @Test
    void aRequestWithoutAKeyThatFailsHalfwayIsCountedAsUnknown() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() == 1 ? Reply.refused(500) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("idempotency.key.header", ""))) {
            task.write(mails.mails(1));

            assertThat(receiver.arrivals()).hasSize(2);
            assertThat(task.count("unknown-total", "resend")).isEqualTo(1);
        }
    }

    @Test
    void aPutIsRepeatedWithoutAKeyAndIsNotCountedAsUnknown() {
        AtomicInteger arrivals = new AtomicInteger();
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> arrivals.incrementAndGet() == 1 ? Reply.refused(500) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(), Map.of("idempotency.key.header", "", "request.method", "PUT"))) {
            task.write(mails.mails(1));

            assertThat(receiver.arrivals()).hasSize(2);
            assertThat(task.count("unknown-total", "resend")).isZero();
        }
    }

    /** As with PUT and If-None-Match to an address with the event's id. */
    @Test
    void whatTheReceiverHasCreatedBeforeIsNotCreatedAgain() {
        Set<String> there = ConcurrentHashMap.newKeySet();
        Map<String, String> options = Map.of(
                "idempotency.key.header", "",
                "request.method", "PUT",
                "headers", "If-None-Match:*",
                "response.rules", "success:412");
        try (Receiver receiver = Receiver.start()
                        .treating(request -> request.headers().containsKey("If-none-match") && there.add(request.path())
                                ? Reply.lost()
                                : Reply.refused(412));
                SinkTaskHarness task = TestConfigs.start(receiver.url() + "/${header.id}", options)) {
            task.write(mails.mails(3));

            assertThat(receiver.done()).hasSize(3);
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void aRequestInDoubtIsCountedAsUnknownOnceItsKeyWindowIsOver() {
        AtomicBoolean broken = new AtomicBoolean(true);
        try (Receiver receiver = Receiver.start().treating(mail -> broken.get() ? Reply.refused(500) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("key.window.ms", "1000"))) {
            task.put(mails.mails(1));
            await().until(() -> task.poll().count("unknown-total", "resend") > 0);

            broken.set(false);
            task.awaitOutcomes();
        }
    }
}
