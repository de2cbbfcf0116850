package io.effectivelyonce.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.Validation;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClusterValidatorIT {
    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    @Test
    void aServerThatAnswersAndAnIndexThatIsMissingOrPlainAreFine() {
        String index = "plain-" + UUID.randomUUID();
        assertThat(problems(index)).isEmpty();
        server.ask("PUT", "/" + index, "");
        assertThat(problems(index)).isEmpty();
    }

    @Test
    void anAliasOfOneIndexIsFineAndOfSeveralIsRefused() {
        String alias = "alias-" + UUID.randomUUID();
        server.ask("PUT", "/" + alias + "-1", "{\"aliases\":{\"" + alias + "\":{\"is_write_index\":true}}}");
        assertThat(problems(alias)).isEmpty();
        server.ask("PUT", "/" + alias + "-2", "{\"aliases\":{\"" + alias + "\":{}}}");
        assertThat(problems(alias).get("index.name.format")).contains("alias of 2 indices");
    }

    @Test
    void reportsIndependentMistakesAtOnce() {
        SinkRecords topic = SinkRecords.newTopic();
        Map<String, String> options = new HashMap<>(Map.of(
                "version.from", "",
                "linger.ms", "soon",
                "pipeline", topic.name(),
                "index.settings", "{\"number_of_shardz\": 1}",
                "index.mapping", "{\"properties\": {\"name\": {\"type\": \"string\"}}}"));

        assertThat(Validation.problems(server.url(), topic.name(), options)).containsOnlyKeys(options.keySet());

        server.ask("PUT", "/_ingest/pipeline/" + topic.name(), "{\"processors\":[]}");
        options.replaceAll((option, value) ->
                value.replace("soon", "1").replace("shardz", "shards").replace("string", "keyword"));
        options.put("version.from", "header.version");
        assertThat(Validation.problems(server.url(), topic.name(), options)).isEmpty();
        try (SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            assertThat(task.write(topic.product("p1", 1)).count(Outcome.APPLIED))
                    .isOne();
        }
    }

    @Test
    void checksServerAlthoughOptionsOfPrivilegesAreRejected() {
        String name = SinkRecords.newTopic().name();
        Map<String, String> options =
                Map.of("accept.risks", "none-such", "delete.mode", "gentle", "index.create", "maybe", "pipeline", name);

        assertThat(Validation.problems(server.url(), name, options)).containsOnlyKeys(options.keySet());
    }

    @Test
    void acceptsMappingWithAnalyzerOfTemplate() {
        String index = "analyzed-" + UUID.randomUUID();
        server.ask("PUT", "/_index_template/" + index, """
                {"index_patterns": ["%s"], "template": {"settings": {"analysis": {"analyzer": {"own": {"type": "simple"}}}}}}
                """.formatted(index));
        String mapping = "{\"properties\": {\"name\": {\"type\": \"text\", \"analyzer\": \"own\"}}}";

        assertThat(Validation.problems(server.url(), index, Map.of("index.mapping", mapping)))
                .isEmpty();
    }

    @Test
    void judgesMissingIndexByTemplateWithHighestPriority() {
        String name = "stream-" + UUID.randomUUID();
        server.ask("PUT", "/_index_template/" + name, """
                {"index_patterns": ["%s-*"], "priority": 1, "data_stream": {}}""".formatted(name));
        server.ask("PUT", "/_index_template/" + name + "-plain", """
                {"index_patterns": ["%s-plain"], "priority": 2}""".formatted(name));

        assertThat(problems(name + "-events").get("index.name.format")).contains("creates data streams only");
        assertThat(problems(name + "-plain")).isEmpty();
        Map<String, String> routed = Map.of(
                "transforms", "route",
                "transforms.route.type", "org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.route.regex", "(.*)-events",
                "transforms.route.replacement", "$1-plain");
        assertThat(Validation.problems(server.url(), name + "-events", routed)).isEmpty();
    }

    /**
     * The server never responds, and the task's own limits are longer than the test's, so only the validation's limit
     * can end the wait.
     */
    @Test
    @Timeout(240)
    void aFrozenServerIsAProblemOfTheUrl() {
        ElasticsearchSinkConfig patient = new ElasticsearchSinkConfig(Map.of(
                "connection.url",
                server.url(),
                "version.from",
                "offset",
                "read.timeout.ms",
                "3600000",
                "connection.timeout.ms",
                "300000"));
        server.process().freeze();
        try {
            assertThat(new ClusterValidator(patient, Duration.ofSeconds(1)).problems(List.of("products")))
                    .containsOnlyKeys("connection.url");
        } finally {
            server.process().thaw();
        }
    }

    private static Map<String, String> problems(String topic) {
        return new ClusterValidator(config(), Waiting.LIMIT).problems(List.of(topic));
    }

    private static ElasticsearchSinkConfig config() {
        return new ElasticsearchSinkConfig(Map.of("connection.url", server.url(), "version.from", "offset"));
    }
}
