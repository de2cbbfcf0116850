package io.effectivelyonce.http.integration.responses;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.integration.Receiver;
import io.effectivelyonce.http.integration.TestConfigs;
import io.effectivelyonce.sink.testing.ExtremeRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No value of a record stops the task. */
@Tag("system")
class ExtremeRequestsTest {
    private static final String MUSTACHE = """
        {{a?}} {{#b?}}{{.}}{{/b?}} {{#format.money}}{{c?}}{{/format.money}}
        {{#format.datetime}}{{d?}}{{/format.datetime}} {{#format.number}}{{e?}}{{/format.number}}""";

    static List<Map<String, String>> requests() {
        return List.of(
                Map.of("event.id.from", "value.id", "event.id.type", "text"),
                Map.of("idempotency.key.header", "", "idempotency.key.body.field", "key"),
                Map.of("request.body.format", "form"),
                Map.of(
                        "request.body",
                        "{\"a\": \"${a?}\", \"b\": \"is ${b ?? none}\", \"c\": \"${template.json}\"}",
                        "template.json",
                        "[{{c ?? 0}}, \"{{d?}}\"]",
                        "headers",
                        "X-Note: ${e?}"),
                Map.of(
                        "request.body",
                        "{\"text\": \"${template.html}\"}",
                        "template.html",
                        MUSTACHE,
                        "template.currency",
                        "EUR",
                        "template.timezone",
                        "${id ?? UTC}"));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void sendsOrRejectsEveryRecord(Map<String, String> options) {
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url() + "/${version}", options)) {
            long applied = new ExtremeRecords(SinkRecords.topic("mails"))
                    .withValuesIn(List.of("a", "b", "c", "d", "e", "id", "version"))
                    .withNames()
                    .assertWrittenOrInvalid(task);

            assertThat(receiver.arrivals().size()).isEqualTo(applied);
        }
    }
}
