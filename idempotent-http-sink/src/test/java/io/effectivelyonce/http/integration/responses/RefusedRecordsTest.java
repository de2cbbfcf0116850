package io.effectivelyonce.http.integration.responses;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.IdempotentHttpSinkTask;
import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A refusal ends without further records. */
@Tag("system")
class RefusedRecordsTest {
    private final SinkRecords mails = SinkRecords.newTopic();

    @ParameterizedTest
    @ValueSource(ints = {400, 404, 413, 422})
    void aRefusedRecordIsRejectedWithTheStatusAndWithoutTheBody(int status) {
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> mail.body().equals("bad")
                                ? Reply.refused(status).saying("the mail of Zoe is bad")
                                : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url() + "/${key}", Map.of())) {
            task.put(List.of(mails.mail("a", "bad"), mails.mail("a", "after it")));
            task.awaitOutcomes();

            assertThat(task.deadLetters()).singleElement().satisfies(letter -> {
                assertThat(letter.record().value()).isEqualTo("bad");
                assertThat(letter.reason())
                        .contains(
                                "the endpoint rejects the request",
                                "status " + status,
                                "response.error.max.length=1000")
                        .doesNotContain("Zoe");
            });
            assertThat(receiver.done()).contains("after it").doesNotContain("bad");
            assertThat(task.count("dead-letters-total", Integer.toString(status)))
                    .isEqualTo(1);
        }
    }

    /** The CLI's re-drive and its test write through such a task. */
    @Test
    void waitsForNoRouteInRedrive() {
        try (Receiver receiver = Receiver.start().treating(mail -> Reply.refused(404));
                DetachedTask task = new DetachedTask(
                        new IdempotentHttpSinkTask(),
                        RequiredOptions.addedTo(Map.of(
                                "name",
                                "redrive",
                                "http.api.url",
                                receiver.url() + "/${key}",
                                "retry.backoff.max.ms",
                                "1")))) {
            assertThat(task.write(mails.mail("a", "bad"), Waiting.LIMIT).outcome())
                    .isEqualTo(Outcome.REJECTED);
            assertThat(receiver.arrivals()).hasSize(8);
        }
    }

    @Test
    void aValidRecordGetsPastManyInvalidOnesAndEndsTheirWait() {
        try (LogCapture log = new LogCapture();
                Receiver receiver = Receiver.start()
                        .treating(mail -> mail.body().equals("good") ? Reply.ok() : Reply.refused(422));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of())) {
            task.put(mails.mails(12));
            await().until(() -> log.text().contains("the configuration may be wrong"));
            assertThat(log.text()).contains("add reject:422:TEXT");
            task.write(mails.mail("a", "good"));

            assertThat(task.deadLetters()).hasSize(12);
            assertThat(receiver.done()).containsExactly("good");
        }
    }

    @Test
    void quotesResponseAfterLastAttempt() {
        Map<String, String> options = Map.of("record.max.attempts", "2", "response.error.max.length", "100");
        try (Receiver receiver =
                        Receiver.start().treating(mail -> Reply.refused(403).saying("not verified"));
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            assertThat(task.write(mails.mails(1)).deadLetters().get(0).reason()).contains("not verified");
        }
    }

    @Test
    void aRuleRejectsImmediately() {
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> Reply.refused(409).saying("{\"name\":\"invalid_idempotent_request\"}"));
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(), Map.of("response.rules", "reject:409:invalid_idempotent_request"))) {
            task.put(mails.mails(1)).awaitOutcomes();

            assertThat(task.deadLetters()).hasSize(1);
            assertThat(receiver.arrivals()).hasSize(1);
        }
    }

    @Test
    void aRecordIsRetriedForTheConfiguredTime() {
        try (Receiver receiver =
                        Receiver.start().treating(mail -> mail.body().equals("bad") ? Reply.refused(500) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(receiver.url(), Map.of("record.retry.timeout.ms", "400"))) {
            task.put(List.of(mails.mail("a", "bad")));
            task.awaitOutcomes();

            assertThat(task.deadLetters().get(0).reason()).contains("record.retry.timeout.ms", "may have processed it");
        }
    }

    @Test
    void theTaskStopsAtTheRecordIfErrorsAreNotTolerated() {
        try (Receiver receiver =
                        Receiver.start().treating(mail -> mail.body().equals("bad") ? Reply.refused(422) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(), Map.of("errors.tolerance", "none", "response.rules", "reject:422"))) {
            List<SinkRecord> records = new ArrayList<>(List.of(mails.mail("a", "bad"), mails.mail("a", "after it")));

            assertThat(task.awaitFailureAt(records)).hasMessageContaining("the task fails here");
            assertThat(receiver.done()).isEmpty();
            assertThat(task.count(Outcome.APPLIED)).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"402, -1", "403, -1", "404, -1", "504, 50"})
    void aRecordThatAloneFailsWhileOthersSucceedIsNoOutage(int status, String timeout) {
        try (Receiver receiver = Receiver.start()
                        .treating(mail -> mail.body().equals("bad") ? Reply.refused(status) : Reply.ok());
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(), Map.of("record.retry.timeout.ms", timeout, "retry.backoff.max.ms", "50"))) {
            task.put(mails.mail("a", "bad"));
            await().until(() -> !task.put(mails.mails(1)).deadLetters().isEmpty());

            assertThat(task.awaitOutcomes().deadLetters())
                    .singleElement()
                    .satisfies(letter -> assertThat(letter.reason()).contains("status " + status));
        }
    }

    @Test
    void aFieldOfJsonThatWasReadAsTextNamesTheConverter() {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url() + "/${guid}", Map.of("event.id.from", "topic,partition,offset"))) {
            task.write(new SinkRecord("mails", 0, null, null, Schema.STRING_SCHEMA, "{\"guid\": 1}", 0));

            assertThat(task.deadLetters().get(0).error())
                    .hasMessageContainingAll("${value.guid}", "StringConverter", "value.converter=io.effectivelyonce");
        }
    }
}
