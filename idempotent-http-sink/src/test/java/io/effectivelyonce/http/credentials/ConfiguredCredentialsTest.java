package io.effectivelyonce.http.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.delivery.oauth.NoCredentialsException;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.RequestConverter;
import io.effectivelyonce.http.testing.Records;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.httpcommon.HttpSender;
import io.effectivelyonce.sink.RecordConverter.Converted;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a token server with the responses that a test sets. */
class ConfiguredCredentialsTest {
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private volatile Instant now = Instant.ofEpochSecond(1_767_225_600L);
    private volatile int status = 200;
    private volatile String answer = "{\"access_token\":\"one\"}";
    private HttpServer server;
    private HttpSender sender;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.createContext("/token", exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + exchange.getRequestHeaders().getFirst("Content-Type") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                byte[] body = answer.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        if (sender != null) {
            sender.close();
        }
    }

    private ConfiguredCredentials credentials(String... options) {
        HttpSinkConfig config = config(options);
        sender = new HttpSender(config.client(), Waiting.LIMIT, Waiting.LIMIT);
        return ConfiguredCredentials.of(config.credentials(), sender, () -> now, nanos::get);
    }

    private HttpSinkConfig config(String... options) {
        Map<String, String> props = RequiredOptions.addedTo(Map.of("http.api.url", "http://localhost/mails"));
        for (int i = 0; i < options.length; i += 2) {
            props.put(options[i], options[i + 1]);
        }
        if ("OAUTH2".equals(props.get("auth.type"))) {
            props.put(
                    "oauth2.token.url",
                    "http://127.0.0.1:" + server.getAddress().getPort() + "/token");
            props.putIfAbsent("oauth2.client.id", "me");
            props.putIfAbsent("oauth2.client.secret", "p+ss:w%rd");
        }
        return new HttpSinkConfig(props);
    }

    private DeliveryRequest request(String... options) {
        return ((Converted<DeliveryRequest>)
                        new RequestConverter(config(options)).convert(Records.of("{\"type\":\"paid\"}")))
                .event();
    }

    /** As the sink gets them: after the token, if one is needed. */
    private static List<Map.Entry<String, String>> headers(ConfiguredCredentials credentials, DeliveryRequest request)
            throws Exception {
        CompletableFuture<Optional<NoCredentialsException>> prepared = new CompletableFuture<>();
        credentials.prepare(Runnable::run, prepared::complete);
        Optional<NoCredentialsException> missing = prepared.get(Waiting.LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (missing.isPresent()) {
            throw missing.get();
        }
        return credentials.headersFor(request);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "auth.type=BASIC,connection.user=zoë,connection.password=p:w | Authorization=Basic em/DqzpwOnc=",
                "auth.type=BEARER,bearer.token=abc | Authorization=Bearer abc",
                "auth.type=api_key,api.key.value=abc | X-API-KEY=abc",
                "auth.type=API_KEY,api.key.value=abc,api.key.name=X-Auth | X-Auth=abc",
                "auth.type=NONE | ''",
            })
    void eachKindIsAHeader(String options, String header) throws Exception {
        List<Map.Entry<String, String>> headers = headers(credentials(options.split("[=,]")), request());
        assertThat(headers.stream().map(Map.Entry::toString)).isEqualTo(header.isEmpty() ? List.of() : List.of(header));
    }

    @Test
    void credentialsInAFileAreReadAgainWhenItChanges() throws Exception {
        Path file = folder.resolve("credentials.properties");
        Files.writeString(file, "bearer.token=old\n");
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        ConfiguredCredentials credentials = credentials("auth.type", "BEARER", "credentials.file", file.toString());
        var before = headers(credentials, request());
        assertThat(before).containsExactly(Map.entry("Authorization", "Bearer old"));

        Files.writeString(file, "bearer.token=new\n");
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThat(headers(credentials, request())).containsExactly(Map.entry("Authorization", "Bearer new"));
        assertThat(credentials.refused(401, before)).isTrue();
        assertThat(credentials.refused(401, headers(credentials, request()))).isFalse();

        Files.delete(file);
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThat(headers(credentials, request())).containsExactly(Map.entry("Authorization", "Bearer new"));
    }

    /** The second test case of RFC 4231 and RFC 2202. */
    @ParameterizedTest
    @CsvSource({
        "sha256, hex, sha256=, sha256=5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843",
        "sha1, base64, '', 7/zfauXrL6LSdBbV8YTfnCWafHk="
    })
    void theBodyIsSignedWithAnHmac(String algorithm, String encoding, String prefix, String signature)
            throws Exception {
        ConfiguredCredentials credentials = credentials(
                "hmac.header",
                "X-Signature",
                "hmac.secret",
                "Jefe",
                "hmac.algorithm",
                algorithm,
                "hmac.encoding",
                encoding,
                "hmac.prefix",
                prefix);
        DeliveryRequest request =
                request("request.body.format", "string", "request.body", "what do ya want for nothing?");

        assertThat(headers(credentials, request)).containsExactly(Map.entry("X-Signature", signature));
    }

    @ParameterizedTest
    @CsvSource({"400, true", "401, true", "403, true", "500, false"})
    void theSecretOfASignatureIsReadAgainAfterARefusal(int status, boolean readAgain) throws Exception {
        ConfiguredCredentials credentials = credentials("hmac.header", "X-Signature", "hmac.secret", "old");
        List<Map.Entry<String, String>> old = headers(credentials, request());

        credentials.refused(status, old);
        credentials.refreshIfRefused(
                () -> config("hmac.header", "X-Signature", "hmac.secret", "new").credentials());

        assertThat(headers(credentials, request()).equals(old)).isNotEqualTo(readAgain);
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void refusedCredentialsAreReadFromTheConfigProviderAgain(int status) throws Exception {
        ConfiguredCredentials credentials = credentials("auth.type", "BEARER", "bearer.token", "old");
        var current = config("auth.type", "BEARER", "bearer.token", "new").credentials();
        credentials.refreshIfRefused(() -> current);
        var old = headers(credentials, request());
        assertThat(old).containsExactly(Map.entry("Authorization", "Bearer old"));
        assertThat(credentials.refused(status, old)).isFalse();
        credentials.refreshIfRefused(() -> current);
        assertThat(headers(credentials, request())).containsExactly(Map.entry("Authorization", "Bearer new"));
    }

    @Test
    void usesReplacedRefreshToken() throws Exception {
        String grant = "grant_type=refresh_token&refresh_token=";
        ConfiguredCredentials credentials =
                credentials("auth.type", "OAUTH2", "oauth2.client.fields", grant + "Private1");
        status = 400;
        answer = "{\"error\":\"invalid_grant\",\"error_description\":\"Private1\"}";
        assertThatThrownBy(() -> headers(credentials, request()))
                .hasMessageContaining("rotates refresh tokens, first turn that off")
                .hasMessageNotContaining("Private");

        status = 200;
        answer = "{\"access_token\":\"one\"}";
        credentials.refreshIfRefused(() -> config("auth.type", "OAUTH2", "oauth2.client.fields", grant + "Private2")
                .credentials());
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(headers(credentials, request())).containsExactly(Map.entry("Authorization", "Bearer one"));
        assertThat(asked).last().asString().endsWith("urlencoded " + grant + "Private2");
    }

    @Test
    void aTokenIsFetchedWithClientCredentials() throws Exception {
        ConfiguredCredentials credentials = credentials(
                "auth.type",
                "OAUTH2",
                "oauth2.client.scope",
                "mails write",
                "oauth2.client.fields",
                "audience=https%3A%2F%2Fapi",
                "oauth2.client.headers",
                "X-Tenant:shop");
        assertThat(headers(credentials, request())).containsExactly(Map.entry("Authorization", "Bearer one"));
        // me and p+ss:w%rd, encoded as in a form
        assertThat(asked)
                .containsExactly("Basic bWU6cCUyQnNzJTNBdyUyNXJk application/x-www-form-urlencoded"
                        + " grant_type=client_credentials&scope=mails+write&audience=https%3A%2F%2Fapi");
    }

    @ParameterizedTest
    @CsvSource({
        "oauth2.client.auth.mode, url, null, &client_id=me&client_secret=p%2Bss%3Aw%25rd",
        "oauth2.client.auth.raw, true, Basic bWU6cCtzczp3JXJk, ''"
    })
    void idAndSecretAreSentAsConfigured(String option, String value, String header, String fields) throws Exception {
        headers(credentials("auth.type", "OAUTH2", option, value), request());
        assertThat(asked)
                .containsExactly(header + " application/x-www-form-urlencoded grant_type=client_credentials" + fields);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"access_token\":\"one\"}",
                "{\"access_token\":\"one\",\"expires_in\":0}",
                "{\"access_token\":\"one\",\"expires_in\":99999999999999999999}",
                "{\"access_token\":\"one\",\"expires_in\":\"3600\",\"scope\":[\"x\"],\"ext\":{\"n\":1}}",
            })
    void tokenResponsesOfAllFormsAreAccepted(String answer) throws Exception {
        this.answer = answer;
        ConfiguredCredentials credentials = credentials("auth.type", "OAUTH2");
        headers(credentials, request());
        headers(credentials, request());
        assertThat(asked).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | {\"error\":\"secret\"} | oauth2.token.property",
                "200 | <html>secret | a JSON object",
                "401 | {\"error\":\"secret\"} | status 401",
                "302 | secret | status 302; check the address",
                "404 | secret | status 404; check the address",
                "400 | <title>400 No required SSL certificate was sent | ssl.keystore.location",
                "400 | {\"error\":\"invalid_scope\",\"error_description\":\"p+ss\"} | invalid_scope; check oauth2.client.scope",
                "503 | secret | it is busy or failing",
            })
    void requestsWaitAfterAResponseWithoutATokenAndItsBodyIsNotShown(int status, String answer, String message) {
        this.status = status;
        this.answer = answer;
        ConfiguredCredentials credentials = credentials("auth.type", "OAUTH2");
        assertThatThrownBy(() -> headers(credentials, request()))
                .isInstanceOf(NoCredentialsException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret\"")
                .hasMessageNotContaining("p+ss");
    }

    @Test
    void aTokenThatTheReceiverRefusesIsReplacedOnce() throws Exception {
        answer = "{\"access_token\":\"one\",\"expires_in\":3600}";
        ConfiguredCredentials credentials = credentials("auth.type", "OAUTH2");
        var first = headers(credentials, request());
        answer = "{\"access_token\":\"two\"}";
        assertThat(credentials.refused(403, first)).isFalse();
        assertThat(credentials.refused(401, first)).isTrue();
        var second = headers(credentials, request());
        assertThat(second).containsExactly(Map.entry("Authorization", "Bearer two"));
        assertThat(credentials.refused(401, second)).isFalse();
        assertThat(asked).hasSize(2);
    }

    @Test
    void eachAttemptHasANewSignature() throws Exception {
        String[] signed = {"webhook.secrets", "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="};
        ConfiguredCredentials credentials = credentials(signed);
        DeliveryRequest request = request(signed);
        assertThat(request.headers()).contains(Map.entry("webhook-id", Records.ID));
        var first = headers(credentials, request);
        now = now.plusSeconds(60);
        var second = headers(credentials, request);
        assertThat(first)
                .extracting(Map.Entry::getKey)
                .containsExactly("webhook-timestamp", "webhook-signature", "webhook-id");
        assertThat(first.get(0).getValue()).isEqualTo("1767225600");
        assertThat(second.get(0).getValue()).isEqualTo("1767225660");
        assertThat(second.get(1)).isNotEqualTo(first.get(1));
    }
}
