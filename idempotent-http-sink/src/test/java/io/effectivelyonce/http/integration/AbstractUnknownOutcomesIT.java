package io.effectivelyonce.http.integration;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.CommitMetadata;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** What may have been processed is recorded as unknown, never as not done. */
abstract class AbstractUnknownOutcomesIT {
    private static final String KEYS = "idempotency.key.header";

    private final SinkRecords mails = SinkRecords.newTopic();
    private final Receiver receiver = Receiver.start();
    private final TestTable table;

    AbstractUnknownOutcomesIT(TestTable table) {
        this.table = table;
    }

    @AfterEach
    void stop() {
        receiver.close();
    }

    private SinkTaskHarness start(String onUnknown, Map<String, String> changes) {
        Map<String, String> options = table.options(onUnknown);
        options.put("reconcile.delivered.status.codes", "200"); // the receiver's search responds with 404 to a miss
        options.putAll(changes);
        return TestConfigs.start(receiver.url(), options);
    }

    private SinkTaskHarness reconciling(int settleMillis) {
        return start(
                "reconcile",
                Map.of(
                        "request.body.format",
                        "string",
                        "request.body",
                        "${header.id}",
                        "reconcile.url",
                        receiver.url() + "?id=${header.id}",
                        "reconcile.delivered.text",
                        "found",
                        "reconcile.settle.ms",
                        Integer.toString(settleMillis)));
    }

    private void replyOnce(Reply reply) {
        AtomicBoolean first = new AtomicBoolean(true);
        receiver.treating(mail -> first.getAndSet(false) ? reply : Reply.ok());
    }

    private static void awaitRetries(SinkTaskHarness task, String cause) {
        await().until(() -> task.count("retries-total", cause) >= 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 303, 502, 503})
    void aStatusThatMayFollowTheWorkIsUnknownAndIsNamed(int status) {
        receiver.treating(mail -> Reply.done(status));
        try (SinkTaskHarness task = start("fail", Map.of())) {
            assertThat(task.awaitFailureAt(mails.mails(1)))
                    .hasMessageContainingAll("it is unknown", "status " + status);
            assertThat(task.count("unknown-total", "fail")).isEqualTo(1);
        }
        assertThat(receiver.done()).hasSize(1);
        assertThat(table.statuses()).containsExactly("unknown");
    }

    @ParameterizedTest
    @CsvSource({"skip, 1, 1", "'', 2, 0"})
    void theUsersChoiceHoldsForASignedWebhook(String choice, int requests, int unknown) {
        replyOnce(Reply.done(504));
        try (SinkTaskHarness task =
                start(choice, Map.of("webhook.secrets", "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="))) {
            assertThat(task.write(mails.mails(1)).count("unknown-total", "skip"))
                    .isEqualTo(unknown);
        }
        assertThat(receiver.arrivals()).hasSize(requests);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "DELETE FROM deliveries | 200 | sent",
                "DELETE FROM deliveries | 500 | unknown",
                "UPDATE deliveries SET status = 'not_done', claim = '3f1c0a52-9d4e-4b7a-8c21-6e5d4f3a2b10' | 200 | sent",
                "UPDATE deliveries SET status = 'not_done', claim = '3f1c0a52-9d4e-4b7a-8c21-6e5d4f3a2b10' | 500 | unknown"
            })
    void aResultIsRecordedEvenIfTheDatabaseHasLostItsAttempt(String loss, int status, String recorded) {
        receiver.treating(mail -> {
            table.database().run(loss);
            return Reply.done(status);
        });
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = start("skip", Map.of())) {
            task.write(mails.mails(1));

            assertThat(log.text()).contains("no longer had this task's attempt");
        }
        assertThat(receiver.done()).hasSize(1);
        assertThat(table.statuses()).containsExactly(recorded);
    }

    @Test
    void anOutageIsNotProbedWithRecords() {
        receiver.treating(mail -> Reply.refused(502)).answeringQuestions(usual -> Reply.refused(502));
        try (SinkTaskHarness task = start("skip", Map.of("max.in.flight.requests", "2"))) {
            awaitRetries(task.put(mails.mails(50)), "502");
            await().until(() -> task.metric("requests-in-flight").intValue() == 0);
            int lost = receiver.arrivals().size();
            assertThat(lost).isLessThanOrEqualTo(2);

            receiver.treating(mail -> Reply.ok()).answeringQuestions(usual -> usual);
            assertThat(task.awaitOutcomes().count("unknown-total", "skip")).isEqualTo(lost);
            assertThat(receiver.done()).hasSize(50 - lost);
        }
    }

    @ParameterizedTest
    @CsvSource({"429, corrected", "504, typo"})
    void theStoredBodyIsSentOnlyWhileAnAttemptIsInDoubt(int status, String sent) {
        List<SinkRecord> records = mails.mails(1);
        receiver.treating(mail -> Reply.refused(status));
        try (SinkTaskHarness task = start("fail", Map.of(KEYS, "Idempotency-Key", "request.body", "{\"typo\": 1}"))) {
            task.put(records).awaitWaiting();
        }
        receiver.treating(mail -> Reply.ok());
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task =
                        start("fail", Map.of(KEYS, "Idempotency-Key", "request.body", "{\"corrected\": 1}"))) {
            task.write(records);
            assertThat(log.text().contains("sends the stored body")).isEqualTo(sent.equals("typo"));
        }
        assertThat(receiver.done()).singleElement().asString().contains(sent);
    }

    @Test
    void workThatEndsAfterItsGatewayTimeoutIsNotRepeated() {
        try (SinkTaskHarness task = reconciling(60_000)) {
            task.write(mails.mails(1));
            replyOnce(Reply.refused(504));
            awaitRetries(task.put(mails.mails(1)), "reconcile");
            receiver.answeringQuestions(usual -> Reply.ok().saying("found"));
            task.awaitOutcomes();
        }
        assertThat(receiver.arrivals()).hasSize(2);
        assertThat(table.statuses()).containsOnly("sent");
    }

    @Test
    void aNewTaskProvesTheAddressWithAnEventOfTheTable() {
        try (SinkTaskHarness task = reconciling(0)) {
            task.write(mails.mails(1));
        }
        replyOnce(Reply.refused(504));
        try (LogCapture log = new LogCapture().withLevel("io.effectivelyonce.delivery.Deliveries", Level.DEBUG);
                SinkTaskHarness task = reconciling(100)) {
            task.write(mails.mails(1));
            assertThat(log.text()).contains("so it is sent again").doesNotContain("wrong address");
        }
        assertThat(receiver.done()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void blamesNoRecordForRefusedLookup() {
        receiver.answeringQuestions(usual -> Reply.refused(400));
        try (SinkTaskHarness task = reconciling(0)) {
            task.write(mails.mails(1));
            replyOnce(Reply.refused(504));
            awaitRetries(task.put(mails.mails(1)), "400");
            await().untilAsserted(() -> assertThat(task.poll().notes())
                    .extracting(CommitMetadata::cause)
                    .containsExactly(WaitCause.OTHER));
        }
    }

    @Test
    void distrustsLookupThatFindsNothing() throws IOException {
        receiver.answeringQuestions(usual -> Reply.refused(404));
        try (SinkTaskHarness task = reconciling(0)) {
            task.write(mails.mails(1));
            replyOnce(Reply.refused(504));
            awaitRetries(task.put(mails.mails(1)), "reconcile");
            assertThat(receiver.arrivals()).hasSize(2);
            await().untilAsserted(() -> assertThat(task.poll().notes())
                    .extracting(CommitMetadata::cause)
                    .containsExactly(WaitCause.OTHER));

            String id = receiver.arrivals().get(1).body();
            await().until(() -> {
                table.decide(id, "not_done");
                return receiver.done().size() == 2;
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "<html>Back soon</html>, false, ''",
        "<html>Back soon</html>, false, found",
        "<!doctype html>Back soon, true, ''",
        "{\"error\":\"busy\"}, false, ''",
        "{\"error\":\"busy\"}, false, found"
    })
    void takesNoMaintenancePageForAnAnswer(String text, boolean stalls, String deliveredText) {
        Reply page = Reply.ok().saying(text);
        Map<String, String> options = Map.of(
                "reconcile.url",
                receiver.url() + "?text=${value}",
                "reconcile.settle.ms",
                "0",
                "http.request.timeout.ms",
                stalls ? "1500" : "30000",
                "response.rules",
                text.contains("busy") ? "retry:200:busy" : "",
                "reconcile.delivered.text",
                deliveredText);

        try (SinkTaskHarness task = start("reconcile", options)) {
            task.write(mails.mail("a", "first"));
            receiver.answeringQuestions(usual -> stalls ? page.stalling() : page);
            replyOnce(Reply.refused(502));
            task.put(mails.mail("a", "second"));
            await().until(() -> task.poll().count("retries-total", "200") > 0 || task.count(Outcome.APPLIED) > 1);
            receiver.answeringQuestions(usual -> usual);
            task.awaitOutcomes();

            assertThat(receiver.done()).containsExactly("first", "second");
            assertThat(task.count("retries-total", "200")).isPositive();
        }
    }

    /** The receiver has processed both requests, and only one of its servers is in maintenance. */
    @ParameterizedTest
    @CsvSource({"<html>Back soon</html>", "{\"ok\":false}"})
    void takesNoFailureForNoEvenIfControlQuerySucceeds(String failure) {
        AtomicBoolean firstQuestion = new AtomicBoolean(true);
        Map<String, String> options = Map.of(
                "reconcile.url", receiver.url() + "?text=${value}",
                "reconcile.delivered.text", "found",
                "reconcile.settle.ms", "0");
        receiver.answeringQuestions(
                usual -> firstQuestion.getAndSet(false) ? Reply.ok().saying(failure) : usual);

        try (SinkTaskHarness task = start("reconcile", options)) {
            task.write(mails.mail("a", "first"));
            replyOnce(Reply.done(504));
            task.write(mails.mail("a", "second"));

            assertThat(receiver.done()).containsExactly("first", "second");
        }
    }

    @Test
    void takesPageForAnAnswerByRule() {
        Map<String, String> options = Map.of(
                "reconcile.url", receiver.url() + "?text=${value}",
                "reconcile.delivered.text", "found",
                "reconcile.settle.ms", "0",
                "response.rules", "success:200:Results");
        receiver.answeringQuestions(usual -> Reply.ok().saying("<html>Results: " + usual.text()));

        try (SinkTaskHarness task = start("reconcile", options)) {
            task.write(mails.mail("a", "first"));
            replyOnce(Reply.refused(502));
            task.write(mails.mail("a", "second"));

            assertThat(receiver.done()).containsExactly("first", "second");
        }
    }

    @ParameterizedTest
    @CsvSource({"resend", "skip", "fail"})
    void stopsAtPageWhateverUnknownRequestsGet(String choice) {
        try (SinkTaskHarness task = start(choice, Map.of())) {
            task.write(mails.mails(1));
            replyOnce(Reply.ok().saying("<html>Thank you</html>"));

            assertThat(task.awaitFailureAt(mails.mails(1))).hasMessageContaining("HTML page");
        }
        assertThat(receiver.arrivals()).hasSize(2);
        assertThat(table.statuses()).containsExactlyInAnyOrder("sent", "unknown");
    }

    @Test
    void recordsReportedFailureAsUnknownWithoutResending() {
        replyOnce(Reply.refused(200).saying("{\"ok\":false}"));

        try (SinkTaskHarness task = start("resend", Map.of())) {
            assertThat(task.awaitFailureAt(mails.mails(1)))
                    .hasMessageContainingAll("reject:200:\"ok\":false", "stop the connector, add the rule");
        }
        assertThat(receiver.arrivals()).hasSize(1);
        assertThat(table.statuses()).containsExactly("unknown");
    }

    @Test
    void countsNoLookupThatReportsFailureAsSent() {
        replyOnce(Reply.refused(500));
        AtomicInteger lookups = new AtomicInteger();
        receiver.answeringQuestions(usual -> {
            lookups.incrementAndGet();
            return Reply.ok().saying("{\"ok\":false}");
        });
        Map<String, String> options = Map.of("reconcile.url", receiver.url() + "?text=${value}");

        try (SinkTaskHarness task = start("reconcile", options)) {
            task.put(mails.mails(1));
            await().until(() -> lookups.get() > 1);
        }
        assertThat(table.statuses()).containsExactly("unknown");
    }

    @Test
    void repeatsNoDeleteThatLacksItsKey() {
        replyOnce(Reply.lost());
        Map<String, String> options =
                Map.of("idempotency.key.body.field", "key", "request.method", "DELETE", "headers", "X-Key:${key}");

        try (SinkTaskHarness task = start("fail", options)) {
            assertThat(task.awaitFailureAt(mails.mail("a", "first"))).hasMessageContaining("it is unknown");
        }
        assertThat(receiver.arrivals()).hasSize(1);
    }

    @Test
    void takesJsonThatQuotesHtmlForAnAnswer() {
        replyOnce(Reply.done(500));
        receiver.answeringQuestions(usual -> usual.saying("{\"html\":\"<html>Hello</html>\"}"));
        Map<String, String> options =
                Map.of("reconcile.url", receiver.url() + "?text=${value}", "response.rules", "retry:200:<html");

        try (SinkTaskHarness task = start("reconcile", options)) {
            task.write(mails.mail("a", "first"));

            assertThat(task.count(Outcome.APPLIED)).isOne();
            assertThat(receiver.done()).containsExactly("first");
        }
    }

    @Test
    void asksWithHeadersThatOnlyResembleTheId() {
        replyOnce(Reply.done(500));
        Map<String, String> options = Map.of(
                "reconcile.url",
                receiver.url() + "?text=${value}",
                "event.id.type",
                "text",
                "webhook.secrets",
                "whsec_" + "A".repeat(32),
                "headers",
                "X-Tenant:1742|X-Shop:${key}|X-Request:${header.id}|X-Event:e${event.id}");

        try (SinkTaskHarness task = start("reconcile", options)) {
            task.write(mails.header("id", "17").key("shop-170").value("Hello"));
        }

        assertThat(List.of("X-tenant", "X-shop", "X-request", "X-event"))
                .map(receiver::lookUpHeader)
                .containsExactly("1742", "shop-170", "", "");
    }

    @Test
    void trustsNoKeyThatTheStoredBodyLacks() {
        SinkRecord mail = mails.id(UUID.randomUUID()).value(Map.of("to", "ann"));
        replyOnce(Reply.lost());

        try (SinkTaskHarness task = start("fail", Map.of())) {
            assertThat(task.awaitFailureAt(mail)).hasMessageContaining("before you add an idempotency key");
        }
        try (SinkTaskHarness task = start("skip", Map.of("idempotency.key.body.field", "key"))) {
            assertThat(task.write(mail).count("unknown-total", "skip")).isOne();
        }

        assertThat(receiver.done()).hasSize(1);
    }

    @Test
    void repeatsRequestWithKeyInBody() {
        replyOnce(Reply.cut());

        try (SinkTaskHarness task = start("fail", Map.of("idempotency.key.body.field", "key"))) {
            task.write(mails.id(UUID.randomUUID()).value(Map.of("to", "ann")));
        }

        assertThat(receiver.done()).hasSize(1);
    }

    @Test
    void aResponseThatIsCutIsNoAnswer() {
        receiver.answeringQuestions(usual -> usual.works() ? usual : Reply.ok().saying(" ".repeat(70_000) + "found"));
        try (SinkTaskHarness task = reconciling(0)) {
            task.write(mails.mails(1));
            replyOnce(Reply.refused(504));
            awaitRetries(task.put(mails.mails(1)), "200");

            assertThat(receiver.arrivals()).hasSize(2);
        }
    }

    @Test
    void theSignatureOfALookUpCanBeVerifiedAndHasAnIdOfItsOwn() throws GeneralSecurityException {
        byte[] secret = new byte[32];
        replyOnce(Reply.done(500));
        try (SinkTaskHarness task = start(
                "reconcile",
                Map.of(
                        "reconcile.url",
                        receiver.url() + "?text=${value}",
                        "webhook.secrets",
                        "whsec_" + Base64.getEncoder().encodeToString(secret)))) {
            task.write(mails.mail("a", "Hello"));
        }
        String id = receiver.lookUpHeader("Webhook-id");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        byte[] signature = mac.doFinal(
                (id + "." + receiver.lookUpHeader("Webhook-timestamp") + ".").getBytes(StandardCharsets.UTF_8));

        assertThat(receiver.lookUpHeader("Webhook-signature"))
                .isEqualTo("v1," + Base64.getEncoder().encodeToString(signature));
        assertThat(receiver.arrivals().get(0).headers().get("Webhook-id"))
                .hasSize(1)
                .doesNotContain(id);
    }
}
