package io.effectivelyonce.http.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No value of a record, a header or a response is in a log, a status or a dead letter's headers. */
class SecrecyTest {
    private static final String SECRET = "s3cret";

    private final SinkRecords mails = SinkRecords.newTopic();

    private static Map<String, String> options(Map<String, String> more) {
        Map<String, String> options = new HashMap<>(Map.of("headers", "X-Token:" + SECRET));
        options.putAll(more);
        return options;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 302, 401, 404, 422, 429, 500})
    void neitherTheLogNorTheStatusShowsThem(int status) {
        Reply reply = (status == 0 ? Reply.cut() : Reply.refused(status))
                .with("Location", "http://127.0.0.1/" + SECRET)
                .saying("you sent " + SECRET);
        try (LogCapture log = new LogCapture();
                Receiver receiver = Receiver.start().treating(mail -> reply);
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url() + "?token=" + SECRET,
                        options(Map.of("retry.timeout.ms", "1", "response.error.max.length", "100")))) {
            assertThat(task.awaitFailureAt(List.of(mails.mail(SECRET, SECRET))))
                    .hasMessageNotContaining(SECRET)
                    .hasMessageContaining("Sending requests has failed");
            assertThat(log.text()).contains("A request will be tried again").doesNotContain(SECRET);
        }
    }

    /** Connect logs the reason of a dead letter if errors.log.enable is true. */
    @ParameterizedTest
    @CsvSource({"false, 'The response: you sent s3cret'", "true, API expects"})
    void keepsResponseOutOfLog(String logged, String end) {
        try (LogCapture log = new LogCapture();
                Receiver receiver = Receiver.start()
                        .treating(mail -> Reply.refused(422).saying("you\nsent " + SECRET + " and more"));
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(), Map.of("response.error.max.length", "15", "errors.log.enable", logged))) {
            assertThat(task.write(mails.mails(1)).deadLetters().get(0).reason()).endsWith(end);
            assertThat(log.text()).contains("Rejected").doesNotContain(SECRET);
        }
    }

    @Test
    void aDeadLetterDoesntShowThem() {
        try (Receiver receiver =
                        Receiver.start().treating(mail -> Reply.refused(422).saying("you sent " + SECRET));
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url() + "?token=" + SECRET,
                        options(Map.of("response.rules", "reject:422:" + SECRET)))) {
            task.put(List.of(mails.mail(SECRET, SECRET))).awaitOutcomes();

            assertThat(task.deadLetters())
                    .singleElement()
                    .satisfies(letter ->
                            assertThat(letter.reason()).contains("status 422").doesNotContain(SECRET));
        }
    }
}
