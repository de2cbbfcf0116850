package io.effectivelyonce.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterValidatorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 | {}
            200 | {"version":"4.3.1","kafka_cluster_id":"x"}
            200 | {"version":{"number":"6.8.23"}}
            200 | <html>It works</html>
            """)
    void refusesOutdatedOrForeignServer(int status, String body) throws IOException {
        try (FakeElasticsearch server = greeting(status, body)) {
            assertThat(problems(server)).containsOnlyKeys("connection.url");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {"version":{"number":"9.5.3"}}
            200 | {"version":{"distribution":"opensearch","number":"2.19.6"}}
            403 | {}
            405 | {}
            """)
    void aNodeThatReturnsItsVersionOrRefusesAccessIsFine(int status, String body) throws IOException {
        try (FakeElasticsearch server = greeting(status, body)) {
            assertThat(problems(server)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | <title>400 No required SSL certificate was sent</title> | elastic.https.ssl.keystore.location
            407 | {} | proxy.username
            """)
    void namesWhatGatewayRefuses(int status, String body, String option) throws IOException {
        try (FakeElasticsearch server = greeting(status, body)) {
            assertThat(problems(server)).containsOnlyKeys(option);
        }
    }

    private static FakeElasticsearch greeting(int status, String body) throws IOException {
        return new FakeElasticsearch(
                bulk -> FakeElasticsearch.items(bulk, sent -> 201), new FakeElasticsearch.Reply(status, body));
    }

    private static Map<String, String> problems(FakeElasticsearch server) {
        ElasticsearchSinkConfig config =
                new ElasticsearchSinkConfig(Map.of("connection.url", server.url(), "version.from", "offset"));
        return new ClusterValidator(config, Waiting.LIMIT).problems(List.of("products"));
    }
}
