package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.sink.EarlierRecords;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectHealthTest {
    @Test
    void theMessageOfOurTransformIsShownWithItsOption() {
        Health health = failedBy("io.effectivelyonce.outbox.row.InvalidRowException: column type is null");

        assertThat(health.why()).isEqualTo("column type is null");
        assertThat(health.fix()).contains("the wrong column", "behavior.on.invalid.row=quarantine", "quarantine.topic");
    }

    @Test
    void theMessageOfAParserIsLeftOut() {
        assertThat(failedBy("com.fasterxml.jackson.core.JsonParseException: Unrecognized token 'private'")
                        .why())
                .isEqualTo("a converter or transform can't read a record (JsonParseException)");
    }

    @Test
    void namesRootCauseOfFailureWithoutSafeMessage() {
        String trace = "java.lang.IllegalStateException: private\n\tat Frame\nCaused by: java.io.EOFException: private";
        JsonNode status = new ObjectMapper().valueToTree(Map.of("tasks", List.of(Map.of("trace", trace))));

        assertThat(new Connector(Map.of("name", "sink"), Optional.of(status)).failures())
                .containsExactly("java.lang.IllegalStateException, caused by EOFException");
    }

    @Test
    void hidesValueThatLooksLikeRefusal() {
        String cause =
                "com.example.ParseException: text\nCaused by: org.apache.kafka.common.errors.RecordTooLargeException: private";

        assertThat(failedBy(cause).why()).doesNotContain("private");
    }

    @Test
    void theValueOfAnInvalidOptionIsLeftOut() {
        assertThat(failedBy(
                                "org.apache.kafka.common.config.ConfigException: Invalid value private for configuration url: no URL")
                        .why())
                .isEqualTo("Invalid value for configuration url: no URL");
    }

    @Test
    void theAdviceRestartsEachFailedPartByItsOwnRequest() throws IOException {
        JsonNode status = new ObjectMapper().readTree("""
                {"connector": {"state": "FAILED", "trace": "Failure"},
                 "tasks": [{"id": 0, "state": "RUNNING"}, {"id": 1, "state": "FAILED", "trace": "Failure"}]}""");

        assertThat(ConnectHealth.of(new Connector(Map.of("name", "orders"), Optional.of(status)))
                        .map(Health::fix))
                .contains("fix the cause and POST /connectors/orders/restart and /connectors/orders/tasks/1/restart");
    }

    @Test
    void quotesNameInCommandAndEncodesItInPath() throws IOException {
        JsonNode status = new ObjectMapper().readTree("""
                {"type": "sink", "tasks": [{"id": 0, "state": "FAILED", "trace":
                 "org.apache.kafka.connect.errors.ConnectException: topic orders, partition 0, offset 7: invalid"}]}""");

        assertThat(ConnectHealth.of(new Connector(Map.of("name", "Orders EU;*#"), Optional.of(status)))
                        .map(Health::fix))
                .contains("fix the cause and POST /connectors/Orders%20EU%3B%2A%23/tasks/0/restart, or see:"
                        + " effectively-once skip 'Orders EU;*#'");
    }

    @Test
    void printsLinesToPasteBelowFailure() {
        String refusal = EarlierRecords.refusal("table a is missing or empty", "restore it", "dedupe.table.create");
        String edits = "a has changed\nprevious.a=1\nb has changed\nprevious.b=2";

        assertThat(printedStatus(refusal, "io.effectivelyonce.Task"))
                .contains(":\n    dedupe.table.create=true\n  do:");
        assertThat(printedStatus(edits, "io.effectivelyonce.Task"))
                .contains("\n    previous.a=1\n", "\n    previous.b=2\n");
    }

    @Test
    void hidesFurtherLinesThatMayQuoteRecord() {
        assertThat(printedStatus("failed\nname=private", "com.example.Parser")).doesNotContain("private");
        assertThat(printedStatus("failed\nDetail: private", "io.effectivelyonce.Task"))
                .doesNotContain("private");
        assertThat(printedStatus("failed. The response: a\nname=private", "io.effectivelyonce.Task"))
                .doesNotContain("private");
    }

    @Test
    void hidesFurtherLinesOfInvalidValue() {
        String message = "Invalid value a\ntoken=private for configuration headers: it has two lines";

        assertThat(printedStatus(message, "io.effectivelyonce.Task")).doesNotContain("private");
    }

    private static String printedStatus(String message, String thrower) {
        String trace = "org.apache.kafka.connect.errors.ConnectException: Exiting\n\tat Worker.run\nCaused by: "
                + "org.apache.kafka.connect.errors.ConnectException: " + message + "\n\tat " + thrower + ".run\n";
        JsonNode reported = new ObjectMapper()
                .valueToTree(Map.of("tasks", List.of(Map.of("id", 0, "state", "FAILED", "trace", trace))));
        ConnectorStatus status = new ConnectorStatus(new Connector(Map.of("name", "sink"), Optional.of(reported)));
        status.health = ConnectHealth.of(status.connector).orElseThrow();
        StringWriter text = new StringWriter();
        try (Report report = new Report(new PrintWriter(text), new PrintWriter(text), /* json= */ false)) {
            report.table("connectors", List.of(status.row(/* withAdvice= */ false)));
        }
        return text.toString();
    }

    @Test
    void namesUnreachableLeader() {
        Health health = failedBy("org.apache.kafka.connect.runtime.rest.errors.ConnectRestException: IO Error trying to"
                + " forward REST request: java.net.ConnectException: Connection refused");

        assertThat(health.why()).contains("can't reach the leader");
        assertThat(health.fix()).contains("rest.advertised.host.name");
    }

    @Test
    void advisesNoRebalanceWithoutTasks() {
        assertThat(fix("RUNNING", Map.of("connector.class", "MirrorSource"))).contains("something to read");
        assertThat(fix("UNASSIGNED", Map.of("connector.class", "MirrorSource"))).contains("wait for the rebalance");
    }

    @ParameterizedTest
    @CsvSource({
        "STOPPED, org.apache.kafka.connect.mirror.MirrorSourceConnector",
        "PAUSED, MirrorSource",
        "FAILED, MirrorCheckpointConnector"
    })
    void warnsAgainstStartingMirror(String state, String type) {
        assertThat(fix(state, Map.of("connector.class", type)))
                .containsSubsequence("don't start the mirror", "another-cluster.md", "Otherwise");
    }

    @ParameterizedTest
    @CsvSource({
        "DedupeJdbcSink, event.id.from, 'topic, partition, offset', true",
        "VersionedElasticsearchSink, document.id.from, 'offset,partition', true",
        "DedupeJdbcSink, version.from, offset, true",
        "VersionedElasticsearchSink, key.ignore, true, true",
        "DedupeJdbcSink, version.from, value.offset, false",
        "DedupeJdbcSink, event.id.from, header.id, false"
    })
    void warnsBeforeResumingSinkWithOffsets(String type, String option, String value, boolean warns) {
        assertThat(fix("STOPPED", Map.of("connector.class", type, option, value))
                        .contains("another-cluster.md"))
                .isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"MirrorSource, false", "MirrorHeartbeatConnector, false", "S3SinkConnector, true", "SmtpSink, true"})
    void raisesAlertWithoutTasks(String type, boolean alerts) {
        JsonNode running = new ObjectMapper().valueToTree(Map.of("connector", Map.of("state", "RUNNING")));
        ConnectorStatus status =
                new ConnectorStatus(new Connector(Map.of("connector.class", type), Optional.of(running)));
        status.health = ConnectHealth.of(status.connector).orElseThrow();

        assertThat(status.isStalled()).isEqualTo(alerts);
    }

    private static String fix(String state, Map<String, String> options) {
        Map<String, String> config = new HashMap<>(options);
        config.put("name", "orders");
        Map<String, String> connector =
                state.equals("FAILED") ? Map.of("state", state, "trace", "Failure") : Map.of("state", state);
        JsonNode status = new ObjectMapper().valueToTree(Map.of("connector", connector));
        return ConnectHealth.of(new Connector(config, Optional.of(status)))
                .orElseThrow()
                .fix();
    }

    private static Health failedBy(String cause) {
        String trace =
                "org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded in error handler\n\tat Frame\nCaused by: "
                        + cause;
        JsonNode status =
                new ObjectMapper().valueToTree(Map.of("type", "source", "tasks", List.of(Map.of("trace", trace))));
        return ConnectHealth.of(new Connector(Map.of("name", "source"), Optional.of(status)))
                .orElseThrow();
    }
}
