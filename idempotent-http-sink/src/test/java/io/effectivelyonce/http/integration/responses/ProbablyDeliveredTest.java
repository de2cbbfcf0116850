package io.effectivelyonce.http.integration.responses;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.Reply;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a delivery table a new task doesn't know of an earlier attempt, so only the response shows it. */
class ProbablyDeliveredTest {
    @ParameterizedTest
    @CsvSource({
        "Idempotency-Key, 409, invalid_idempotent_request, true",
        "Idempotency-Key, 422, Idempotency-Key is already used, true",
        "Idempotency-Key, 400, idempotency_error, true",
        "Idempotency-Key, 422, no such address, false",
        "Idempotency-Key, 422, probably delivered: no, false",
        "'', 409, exists, false"
    })
    void theDeadLetterOfAKeyThatWasUsedWithAnotherBodySaysSo(
            String header, int status, String text, boolean delivered) {
        try (Receiver receiver =
                        Receiver.start().treating(any -> Reply.refused(status).saying(text));
                SinkTaskHarness task = TestConfigs.start(
                        receiver.url(),
                        Map.of(
                                "idempotency.key.header",
                                header,
                                "response.rules",
                                "reject:409",
                                "response.error.max.length",
                                "100"))) {
            task.write(SinkRecords.newTopic().mails(1));

            String message = task.deadLetters().get(0).error().getMessage();
            assertThat(message).endsWith(text);
            assertThat(RecordException.saysProbablyDelivered(message)).isEqualTo(delivered);
        }
    }
}
