package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.http.HttpInspector;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.TestTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code effectively-once test} with the HTTP sink, which needs no other server than the test's own service. */
@Tag("system")
class TestCommandTest {
    private static final String PAID = """
            {"key": "order-1", "headers": {"id": "a1"}, "value": {"amount": 42.50}, "expect": "applied"}
            """;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer service;

    @TempDir
    private Path folder;

    @BeforeEach
    void startService() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(String.join(
                    " ",
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    body));
            exchange.sendResponseHeaders(body.contains("refused") ? 422 : body.contains("busy") ? 503 : 204, -1);
            exchange.close();
        });
        service.start();
    }

    @AfterEach
    void stopService() {
        service.stop(0);
    }

    @Test
    void sendsOnlyToTargetWithoutCredentials() throws IOException {
        test(PAID).exits(0).prints("passed", "same idempotency key");

        String request = "/orders/order-1 a1 null {\"amount\":42.50}";
        assertThat(requests).containsExactly(request, request);
    }

    @Test
    void keepsOnlyHeadersAndParametersFromRecord() {
        Map<String, String> configured = Map.of(
                "http.api.url", "https://shop/${header.path?}?key=secret&order=${key}&token=${env:A&B}",
                "reconcile.url", "https://shop/${key}?key=secret",
                "headers", "X-Key:secret|X-Tenant:${value.tenant}|X-Token:${env:TOKEN}|Content-Type:text/xml",
                "sensitive.headers", "X-Other:secret",
                "http.headers.authorization", "Bearer secret");
        TestTarget target = new TestTarget("http://test", Optional.empty(), Optional.empty(), Optional.empty());

        Map<String, String> redirected = new HttpInspector.Provider().redirect(configured, target);

        assertThat(redirected)
                .containsEntry("http.api.url", "http://test/${header.path?}?order=${key}")
                .containsEntry("reconcile.url", "http://test/${key}")
                .containsEntry("headers", "X-Tenant:${value.tenant}|Content-Type:text/xml");
        assertThat(redirected.values()).noneMatch(value -> value.contains("secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Bearer secret ${m}", "${m}-secret", "${m}secret${m}", "${m}=secret", "${header.m ?? secret}"})
    void removesValueThatIsPartlyFixed(String value) {
        Map<String, String> configured = Map.of(
                "http.api.url", "https://shop/?mixed=" + value + "&order=${key}${m?}&secret${m}",
                "headers", "Authorization:" + value + "|X-Order: ${key} |Content-Type:${header.type ?? text/xml}");
        TestTarget target = new TestTarget("http://test", Optional.empty(), Optional.empty(), Optional.empty());

        assertThat(new HttpInspector.Provider().redirect(configured, target))
                .containsEntry("http.api.url", "http://test/?order=${key}${m?}")
                .containsEntry("headers", "X-Order: ${key} |Content-Type:${header.type ?? text/xml}");
    }

    @Test
    void anIdFromTheOffsetIsNamedAsTheCauseOfASecondEffect() throws IOException {
        String fromOffsets = "--set=event.id.from=topic,partition,offset";

        test(PAID, fromOffsets).exits(1).prints("failed", "the event ID comes from the offset");
        test(PAID, fromOffsets, "--no-retry").exits(0).prints("not delivered again");
    }

    @Test
    void eachRecordHasItsOutcomeAndARejectedOneItsError() throws IOException {
        JsonNode records = test(PAID + """

                        {"key": "k", "headers": {"id": "a2"}, "value": "{no json", "expect": "rejected"}
                        {"key": "k", "headers": {"id": "a3"}, "value": {"state": "refused"}, "expect": "rejected"}
                        {"key": "k", "headers": {"id": "a4", "internal": true}, "value": {}, "expect": "filtered"}
                        """, "--json").exits(0).json();

        assertThat(records.findValuesAsText("line")).containsExactly("1", "3", "4", "5");
        assertThat(records.findValuesAsText("outcome")).containsExactly("applied", "rejected", "rejected", "filtered");
        assertThat(records.at("/records/1/why").asText()).contains("value.converter");
        assertThat(records.at("/records/2/why").asText()).contains("422");
    }

    @Test
    void failsOnUnexpectedOutcome() throws IOException {
        test(PAID.replace("applied", "duplicate")).exits(1).prints("Unexpected outcomes: 1");
        test("{\"key\": \"k\", \"value\": {}}").exits(1).prints("rejected", "header.id");
    }

    @Test
    void aRecordWithoutAnOutcomeEndsTheTestAndIsNamedByItsLine() throws IOException {
        test(PAID.replace("42.50", "\"busy\""), "--timeout=1").exits(1).prints("line 1", "no outcome");
    }

    @Test
    void namesInvalidTopicPattern() throws IOException {
        String withTopic = PAID.replace("{\"key", "{\"topic\": \"orders\", \"key");

        test(withTopic, "--set=topics=", "--set=topics.regex=*ders")
                .exits(3)
                .prints("topics.regex", "not a regular expression");
        test(withTopic, "--set=topics=", "--set=topics.regex=.*ders").exits(0);
    }

    @Test
    void namesInvalidPluginPath() throws IOException {
        Path worker = Files.writeString(folder.resolve("worker.properties"), "plugin.path=a\\u0000b");

        test(PAID, "--worker-config=" + worker).exits(3).prints("plugin.path is not a valid path");
    }

    @Test
    void namesProviderThatRefusesItsOptions() throws IOException {
        Path worker = Files.writeString(folder.resolve("worker.properties"), """
                config.providers=env
                config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
                config.providers.env.param.allowlist.pattern=*_KEY
                """);

        test(PAID, "--worker-config=" + worker, "--set=header.converter=${env:CONVERTER}")
                .exits(3)
                .prints("EnvVarConfigProvider rejects its options");
    }

    @Test
    void namesFieldForBinaryKey() throws IOException {
        String longKeys = "--set=key.converter=org.apache.kafka.connect.converters.LongConverter";

        test(PAID.replace("\"order-1\"", "130"), longKeys).exits(1).prints("key-base64");
        test(PAID.replace("key\": \"order-1", "key-base64\": \"AAAAAAAAAII="), longKeys)
                .exits(0);
        assertThat(requests).isNotEmpty().allMatch(request -> request.startsWith("/orders/130 "));
    }

    @Test
    void failsIfNothingIsAppliedOrExpected() throws IOException {
        String filtered = "{\"key\": \"k\", \"headers\": {\"id\": \"a2\", \"internal\": true}, \"value\": {}}";

        test(filtered).exits(1).prints("no record of the file was applied");
        test(filtered.replace("{}}", "{}, \"expect\": \"filtered\"}")).exits(0);
        test(PAID + filtered).exits(0);
    }

    @Test
    void failsIfDifferentRequestsShareAKey() throws IOException {
        String unstated = PAID.replace(", \"expect\": \"applied\"", "");

        test(unstated + unstated.replace("42.50", "7")).exits(1).prints("the idempotency key of line 1");
        test(PAID + PAID.replace("order-1", "order-2")).exits(1).prints("the idempotency key of line 1");
        test(unstated + unstated.replace(": 42", ":42")).exits(0);
    }

    @Test
    void namesTheLineThatStopsTheTask() throws IOException {
        test(
                        PAID + "{\"key\": \"k\", \"headers\": {\"id\": \"a2\"}, \"value\": null}",
                        "--set=behavior.on.null.values=fail")
                .exits(1)
                .prints("line 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"value": secret}                        | not valid JSON at column
            ["secret"]                               | not a JSON object
            {"amount": "secret"}                     | unknown field 'amount'
            {"key": "secret"}                        | no field value
            {"value": 1, "value-base64": "AQ=="}     | specifies the value twice
            {"value": 1} {"value": 2}                | continues after the record
            {"value": 1, "expect": "secret"}         | expect must be one of
            {"value": 1, "topic": "secret"}          | reads the topics [orders]
            {"value": 1, "partition": -1}            | partition must be a whole number
            {"value": 1, "timestamp": "secret"}      | timestamp must be
            {"value": 1, "headers": ["secret"]}      | headers must be an object
            {"value-base64": "secret?"}              | not Base64
            """)
    void aBadLineIsRefusedWithItsNumberBeforeAnythingIsWritten(String line, String problem) throws IOException {
        test(PAID + line).exits(2).prints("line 2", problem).hides("secret");

        assertThat(requests).isEmpty();
    }

    @Test
    void aFileFromWindowsIsReadAndOneInAnotherEncodingIsRefused() throws IOException {
        test("\uFEFF" + PAID.replace("\n", "\r\n")).exits(0);
        test(PAID.replace("amount", "\uFFFD")).exits(0);

        test(PAID.replace("order", "köln").getBytes(ISO_8859_1)).exits(2).prints("not UTF-8");
        test(PAID.getBytes(UTF_16LE)).exits(2).prints("not UTF-8");
        test("\n").exits(2).prints("has no records");
    }

    @Test
    void anInvalidConfigurationDeliversNothing() throws IOException {
        test(PAID, "--set=request.method=FETCH").exits(1).prints("request.method", "no record was delivered");

        assertThat(requests).isEmpty();
    }

    @Test
    void theTargetAndADeliveryTablesDatabaseMustBeGiven() throws IOException {
        Run.of("test", "sink.json", "--records=records.jsonl").exits(2).prints("--target");
        test(PAID, "--set=delivery.table=deliveries").exits(2).prints("--delivery-table");
        test(PAID, "--set=http.api.url=${env:SERVICE_URL}").exits(2).prints("use --target");
    }

    /** This fails for a new option with an address or a secret, until the sink's provider redirects or removes it. */
    @Test
    void noAddressOrLoginOfAnySinkIsLeftInATest() {
        TestTarget target = new TestTarget("smtp://test:25", Optional.of("test"), Optional.empty(), Optional.empty());
        assertThat(ServiceLoader.load(InspectorProvider.class)).hasSize(4).allSatisfy(provider -> {
            Map<String, String> configured = new HashMap<>();
            provider.connector().config().names().stream()
                    .filter(name -> name.matches(".*\\.(url|host|endpoint|user|username|password|token|secrets?)"))
                    .forEach(name -> configured.put(name, "https://${file:/keys:production}.production:8443/path"));

            assertThat(provider.redirect(configured, target).values())
                    .isNotEmpty()
                    .noneMatch(value -> value.contains("production"));
        });
    }

    private Run test(String records, String... more) throws IOException {
        return test(records.getBytes(UTF_8), more);
    }

    private Run test(byte[] records, String... more) throws IOException {
        Path connector = Files.writeString(folder.resolve("connector.properties"), """
                name=hook
                connector.class=IdempotentHttpSinkConnector
                topics=orders
                key.converter=org.apache.kafka.connect.storage.StringConverter
                value.converter=io.effectivelyonce.sink.json.ExactJsonConverter
                header.converter=org.apache.kafka.connect.storage.StringConverter
                transforms=drop
                transforms.drop.type=org.apache.kafka.connect.transforms.Filter
                transforms.drop.predicate=internal
                predicates=internal
                predicates.internal.type=org.apache.kafka.connect.transforms.predicates.HasHeaderKey
                predicates.internal.name=internal
                event.id.from=header.id
                event.id.type=text
                idempotency.key.header=Idempotency-Key
                key.window.ms=86400000
                behavior.on.too.old=apply
                http.api.url=${env:SERVICE_URL}/orders/${key}?key=secret
                headers=X-Key:${env:SERVICE_KEY}
                auth.type=BEARER
                bearer.token=${env:SERVICE_KEY}
                """);
        return Run.of(Stream.concat(
                        Stream.of(
                                "test",
                                connector.toString(),
                                "--records=" + Files.write(folder.resolve("records.jsonl"), records),
                                "--target=http://127.0.0.1:"
                                        + service.getAddress().getPort()),
                        Stream.of(more))
                .toArray(String[]::new));
    }
}
