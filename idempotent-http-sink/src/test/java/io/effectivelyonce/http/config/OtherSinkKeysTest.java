package io.effectivelyonce.http.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.IdempotentHttpSinkConnector;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.RequestConverter;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Configurations that were written for other HTTP sinks, with another class name. */
class OtherSinkKeysTest {
    /** The quick start in Confluent's documentation. */
    private static final Map<String, String> CONFLUENT = Map.ofEntries(
            Map.entry("topics", "http-messages"),
            Map.entry("tasks.max", "1"),
            Map.entry("http.api.url", "http://localhost:8080/api/messages/${topic}/${key}"),
            Map.entry("value.converter", "org.apache.kafka.connect.storage.StringConverter"),
            Map.entry("headers", "Content-Type:application/json|Accept:application/json"),
            Map.entry("auth.type", "BASIC"),
            Map.entry("connection.user", "admin"),
            Map.entry("connection.password", "password"),
            Map.entry("max.retries", "5"),
            Map.entry("behavior.on.null.values", "delete"),
            Map.entry("confluent.topic.bootstrap.servers", "localhost:9092"),
            Map.entry("confluent.topic.replication.factor", "1"),
            Map.entry("reporter.bootstrap.servers", "localhost:9092"),
            Map.entry("reporter.result.topic.name", "success-responses"),
            Map.entry("reporter.result.topic.replication.factor", "1"),
            Map.entry("reporter.error.topic.name", "error-responses"),
            Map.entry("reporter.error.topic.replication.factor", "1"));

    /** The example in Aiven's documentation. */
    private static final Map<String, String> AIVEN = Map.ofEntries(
            Map.entry("topics", "topic1"),
            Map.entry("http.url", "http://localhost:8080/hook"),
            Map.entry("http.authorization.type", "static"),
            Map.entry("http.headers.authorization", "Bearer abc"),
            Map.entry("http.headers.content.type", "application/vnd.shop+json"),
            Map.entry("http.headers.additional", "X-Tenant:shop,X-Time:10:30"),
            Map.entry("batching.enabled", "false"),
            Map.entry("batch.max.size", "500"),
            Map.entry("max.retries", "1"),
            Map.entry("retry.backoff.ms", "3000"),
            Map.entry("decimal.format", "BASE64"));

    private static Map<String, String> problems(Map<String, String> pasted) {
        Map<String, String> config = RequiredOptions.addedTo(pasted);
        config.put("connection.validate", "false");
        Map<String, String> problems = new TreeMap<>();
        new IdempotentHttpSinkConnector()
                .validate(ReadCommitted.addedTo(config)).configValues().stream()
                        .filter(value -> !value.errorMessages().isEmpty())
                        .forEach(value -> problems.put(value.name(), String.join("; ", value.errorMessages())));
        return problems;
    }

    private static DeliveryRequest request(Map<String, String> config) {
        SinkRecord withoutId = new SinkRecord("topic1", 0, null, "k", null, "{\"a\":1}", 7);
        return ((Converted<DeliveryRequest>)
                        new RequestConverter(new HttpSinkConfig(RequiredOptions.addedTo(config))).convert(withoutId))
                .event();
    }

    @Test
    void acceptsCleanedConfluentConfiguration() {
        Map<String, String> config = new HashMap<>(CONFLUENT);
        assertThat(problems(config)).containsOnlyKeys("reporter.result.topic.name", "reporter.error.topic.name");
        config.keySet().removeAll(problems(config).keySet());
        assertThat(problems(config)).isEmpty();
        assertThat(request(config).uri()).hasToString("http://localhost:8080/api/messages/topic1/k");
    }

    @Test
    void aConfigurationForAivensSinkWorks() {
        assertThat(problems(AIVEN)).isEmpty();
        assertThat(request(AIVEN).headers())
                .containsExactly(
                        Map.entry("X-Tenant", "shop"),
                        Map.entry("X-Time", "10:30"),
                        Map.entry("Content-Type", "application/vnd.shop+json"),
                        Map.entry("Authorization", "Bearer abc"));
    }

    @Test
    void aProblemIsReportedForTheKeyInTheConfiguration() {
        Map<String, String> config = new HashMap<>(AIVEN);
        config.put("http.url", "localhost:8080");
        assertThat(problems(config)).containsOnlyKeys("http.url");
        config.put("http.api.url", "http://localhost:8080/hook");
        assertThat(problems(config))
                .hasEntrySatisfying("http.url", problem -> assertThat(problem).contains("differs from"));
    }

    @Test
    void sendsArrayOnlyIfAsked() {
        Map<String, String> config = new HashMap<>(CONFLUENT);
        config.keySet().removeIf(key -> key.startsWith("reporter."));
        config.put("request.body.format", "json");
        assertThat(problems(config)).isEmpty();
        assertThat(request(config).body()).asString().isEqualTo("{\"a\":1}");
        config.put("batch.json.as.array", "true");
        assertThat(problems(config)).isEmpty();
        assertThat(request(config).body()).asString().isEqualTo("[{\"a\":1}]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "behavior.on.error | ignore | errors.deadletterqueue.topic.name",
                "batch.max.size | 500 | one event",
                "http.timeout | 30 | http.request.timeout.ms, which is in milliseconds: 30000",
                "http.ssl.trust.all.certs | true | https.ssl.truststore.location",
                "api.key.location | QUERY | in a header",
                "regex.patterns | a | request.body",
                "connection.disallow.private.ips | true | the host is fixed",
                "csfle.enabled | true | converter",
                "apis.num | 1 | a separate connector for each endpoint",
                "api1.http.request.method | POST | request.method",
                "api1.forward.kafka.headers | true | ${header.NAME?}",
                "connect.http.endpoint | https://x/{{value.id}}/{{key}} | http.api.url ({{value.id}} is ${value.id}, {{key}} is ${key})",
                "connect.http.ssl.truststore.location | /x | https.ssl.truststore.location",
                "connect.http.batch.count | 10 | no such option",
            })
    void unsupportedValuesAreRefusedWithARemedy(String key, String value, String fix) {
        Map<String, String> config =
                new HashMap<>(Map.of("topics", "a", "http.api.url", "https://api.example.com/x", key, value));
        assertThat(problems(config))
                .containsOnlyKeys(key)
                .hasEntrySatisfying(key, problem -> assertThat(problem).contains(fix));
    }

    @Test
    void anIdempotentMethodNeedsNoWarning() {
        Map<String, String> config = Map.of("http.api.url", "https://api.example.com/${key}", "request.method", "PUT");
        assertThat(ConfigWarnings.of(HttpSinkOptions.INSTANCE.parse(config))).isEmpty();
    }

    @Test
    void aPhoneNumberThatWouldBeginWithASpaceCausesAWarning() {
        Map<String, String> config = Map.of(
                "http.api.url", "https://api.example.com/${key}",
                "request.method", "PUT",
                "request.body.format", "form",
                "request.body", "To=${value.to}&From=+15005550006");
        assertThat(ConfigWarnings.of(HttpSinkOptions.INSTANCE.parse(config)))
                .singleElement()
                .asString()
                .contains("write %2B");
    }

    @Test
    void optionsWithoutEffectCauseAWarning() {
        Map<String, String> config = Map.of("http.api.url", "https://api.example.com/x", "max.retries", "3");
        assertThat(LogCapture.during(() -> problems(config)))
                .contains("max.retries has no effect", "record.max.attempts");
    }

    @ParameterizedTest
    @CsvSource({"delivery.response.fields, id, no effect without delivery.table"})
    void anOptionThatRemembersLessThanItSeemsCausesAWarning(String option, String value, String warning) {
        Map<String, String> config = Map.of(
                "http.api.url",
                "https://api.example.com/x",
                "idempotency.key.header",
                "Idempotency-Key",
                option,
                value);
        assertThat(ConfigWarnings.of(HttpSinkOptions.INSTANCE.parse(RequiredOptions.addedTo(config))))
                .singleElement()
                .asString()
                .contains(warning);
    }
}
