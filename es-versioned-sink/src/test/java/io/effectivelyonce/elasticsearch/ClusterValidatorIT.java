package io.effectivelyonce.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.sink.testing.Waiting;
import java.time.Duration;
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
