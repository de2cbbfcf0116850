package io.effectivelyonce.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Credentials from a stand-in for the Security Token Service and for a container's agent. Each test names its provider,
 * and every address is that of the stand-in: the SDK prefers these system properties to the environment.
 */
@Isolated
class AwsRolesTest {
    private static final String ROLE = "arn:aws:iam::123456789012:role/search";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final AtomicReference<String> validKey = new AtomicReference<>("FIRST");
    private volatile Duration lifetime = Duration.ofHours(1);
    private volatile boolean refusing;
    private final SinkRecords topic = SinkRecords.newTopic();
    private HttpServer standIn;
    private FakeElasticsearch domain;
    private Map<String, String> properties;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        standIn = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10);
        standIn.createContext("/", this::answer);
        standIn.start();
        domain = new FakeElasticsearch(bulk -> bulk.authorization().contains("Credential=" + validKey.get() + "/")
                ? FakeElasticsearch.allApplied(bulk)
                : FakeElasticsearch.error(403));
        properties = Map.of(
                "aws.disableEc2Metadata",
                "true",
                "aws.containerServiceEndpoint",
                url(),
                "aws.containerCredentialsPath",
                "/container",
                "aws.containerCredentialsFullUri",
                url() + "/container",
                "aws.containerAuthorizationToken",
                "of-the-agent",
                "aws.roleArn",
                ROLE,
                "aws.webIdentityTokenFile",
                Files.writeString(folder.resolve("token"), "of-the-pod").toString());
        properties.forEach(System::setProperty);
    }

    @AfterEach
    void stop() {
        properties.keySet().forEach(System::clearProperty);
        domain.close();
        standIn.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"web_identity, WebIdentityToken=of-the-pod", "container, /container of-the-agent"})
    void theCredentialsOfTheWorkersRoleAreRequestedOnce(String provider, String request) {
        try (SinkTaskHarness task = task(provider, Map.of())) {
            task.write(topic.product("p1", 1)).write(topic.product("p2", 1));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
        assertThat(requests).singleElement().asString().contains(request);
    }

    @Test
    void anAssumedRoleIsRenewedBeforeItExpires() {
        lifetime = Duration.ofSeconds(30);
        try (SinkTaskHarness task = task(
                "keys",
                Map.of(
                        "aws.access_key_id",
                        "CALLER",
                        "aws.secret_access_key",
                        "secret",
                        "aws.sts.role.arn",
                        ROLE,
                        "aws.sts.role.external.id",
                        "shop"))) {
            task.write(topic.product("p1", 1));
            validKey.set("SECOND");
            task.write(topic.product("p2", 1));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(2);
        }
        assertThat(requests.get(0))
                .contains("Credential=CALLER/", "Action=AssumeRole&", "role%2Fsearch", "ExternalId=shop");
    }

    @Test
    void recordsWaitWhileTheProviderHasNoCredentials() {
        refusing = true;
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = task("web_identity", Map.of())) {
            task.put(topic.product("p1", 1)).awaitWaiting();
            refusing = false;
            assertThat(task.awaitOutcomes().count(Outcome.APPLIED)).isEqualTo(1);
            assertThat(log.text())
                    .contains("no AWS credentials", "aws.credentials.provider")
                    .doesNotContain("of-the-pod");
        }
    }

    @Test
    void aConfiguredKeyIsReadAgainWhenItIsRefused() {
        try (SinkTaskHarness task =
                task("keys", Map.of("aws.access_key_id", "FIRST", "aws.secret_access_key", "secret"))) {
            task.write(topic.product("p1", 1));
            validKey.set("SECOND");
            Map<String, String> replaced = new HashMap<>(task.context().configs());
            replaced.put("aws.access_key_id", "SECOND");
            task.context().configure(replaced);
            assertThat(task.write(topic.product("p2", 1)).count(Outcome.APPLIED))
                    .isEqualTo(2);
        }
        assertThat(requests).isEmpty();
    }

    private SinkTaskHarness task(String provider, Map<String, String> options) {
        Map<String, String> config = new HashMap<>(options);
        config.putAll(Map.of(
                "aws.region", "eu-central-1", "aws.credentials.provider", provider, "aws.sts.config.endpoint", url()));
        return TestConfigs.start(domain.url(), config);
    }

    private String url() {
        return "http://127.0.0.1:" + standIn.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization") + " " + form);
            if (refusing) {
                exchange.sendResponseHeaders(403, -1);
                return;
            }
            byte[] body =
                    credentials(form.replaceAll(".*Action=(\\w+).*", "$1")).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String credentials(String action) {
        Instant expiry = Instant.now().plus(lifetime);
        if (action.isEmpty()) {
            return """
                    {"AccessKeyId":"%s","SecretAccessKey":"s","Token":"t","Expiration":"%s"}""".formatted(validKey.get(), expiry);
        }
        return """
                <%1$sResponse><%1$sResult><Credentials><AccessKeyId>%2$s</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
                <SessionToken>t</SessionToken><Expiration>%3$s</Expiration></Credentials></%1$sResult></%1$sResponse>""".formatted(action, validKey.get(), expiry);
    }
}
