package io.effectivelyonce.elasticsearch.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedCredentialsTest {
    private final SinkRecords topic = SinkRecords.newTopic();
    private volatile String valid = "first";

    @ParameterizedTest
    @CsvSource({"connection.api.key, GET", "connection.api.key, POST", "aws.access_key_id, GET"})
    void usesKeyRotatedBeforeFirstRecord(String option, String refusedMethod) throws IOException {
        Map<String, String> options = new HashMap<>(Map.of(option, "first"));
        if (option.startsWith("aws.")) {
            options.putAll(Map.of("aws.region", "eu-west-1", "aws.secret_access_key", "secret"));
        }
        try (FakeElasticsearch server = new FakeElasticsearch(FakeElasticsearch::allApplied)
                        .behind(request -> request.getRequestMethod().equals(refusedMethod)
                                        && request.getRequestHeaders()
                                                .getFirst("Authorization")
                                                .contains("first")
                                ? Optional.of(FakeElasticsearch.error(403))
                                : Optional.empty());
                SinkTaskHarness task = TestConfigs.start(server.url(), options)) {
            options.put(option, "second");
            task.context().configure(TestConfigs.products(server.url(), options));

            assertThat(task.write(topic.product("p1", 1)).count(Outcome.APPLIED))
                    .isOne();
        }
    }

    @Test
    void aReplacedKeyIsReadFromTheConfigurationWithoutARestart() throws IOException {
        try (FakeElasticsearch server =
                        new FakeElasticsearch(bulk -> bulk.authorization().equals("ApiKey " + valid)
                                ? FakeElasticsearch.allApplied(bulk)
                                : FakeElasticsearch.error(401));
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("connection.api.key", "first"))) {
            task.write(List.of(topic.product("p1", 1)));

            valid = "second";
            task.context().configure(TestConfigs.products(server.url(), Map.of("connection.api.key", "second")));
            task.write(List.of(topic.product("p2", 1)));

            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
    }
}
