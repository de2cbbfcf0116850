package io.effectivelyonce.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.testing.RequiredOptions;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Validation, called like the REST API of a worker calls it. */
class IdempotentHttpSinkConnectorTest {
    private static Map<String, String> problems(String... options) {
        return problemsOf(RequiredOptions.addedTo(config(options)));
    }

    private static Map<String, String> config(String... options) {
        Map<String, String> config = new HashMap<>(Map.of(
                "name", "mails",
                "connector.class", IdempotentHttpSinkConnector.class.getName(),
                "topics", "mails",
                "http.api.url", "https://api.example.com/mails",
                "connection.validate", "false"));
        for (int i = 0; i < options.length; i += 2) {
            config.put(options[i], options[i + 1]);
        }
        return config;
    }

    private static Map<String, String> problemsOf(Map<String, String> config) {
        Map<String, String> problems = new TreeMap<>();
        TestConnectors.withLongTimeout().validate(ReadCommitted.addedTo(config)).configValues().stream()
                .filter(value -> !value.errorMessages().isEmpty())
                .forEach(value -> problems.put(value.name(), String.join("; ", value.errorMessages())));
        return problems;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            request.method=POST                                          | behavior.on.too.old delivery.table
            request.method=PATCH behavior.on.too.old=fail                | delivery.table
            behavior.on.too.old=fail key.window.ms=60000                 | delivery.table
            behavior.on.too.old=fail SIGNED                              | delivery.table
            behavior.on.too.old=fail SIGNED key.window.ms=60000          | ''
            behavior.on.too.old=apply accept.risks=repeated-requests     | ''
            idempotency.key.header=Key                                   | behavior.on.too.old key.window.ms
            idempotency.key.body.field=key TABLE                         | key.window.ms
            idempotency.key.header=Key TABLE request.method=PUT          | key.window.ms
            idempotency.key.header=Key TABLE key.window.ms=60000         | ''
            idempotency.key.header=Key request.method=PUT                | ''
            request.method=PUT                                           | ''
            TABLE                                                        | behavior.on.unknown
            TABLE request.method=PUT                                     | behavior.on.unknown
            TABLE behavior.on.unknown=fail                               | ''
            TABLE SIGNED                                                 | behavior.on.unknown
            TABLE SIGNED key.window.ms=60000                             | ''
            """)
    void requiresChoicesAboutRepeatedRequests(String options, String refused) {
        Map<String, String> config = expanded(options);

        assertThat(String.join(" ", problemsOf(config).keySet())).isEqualTo(refused);
        if (!refused.isEmpty()) {
            assertThatThrownBy(() -> new HttpSinkConfig(config)).hasMessageContainingAll(refused.split(" ", -1));
        }
    }

    @Test
    void saysThatApplyOverridesTheLimitOfAge() {
        assertThat(problemsOf(expanded("max.record.age.ms=60000")).get("behavior.on.too.old"))
                .contains("overrides max.record.age.ms");
    }

    @ParameterizedTest
    @CsvSource({
        "TABLE SIGNED behavior.on.unknown=skip, false",
        "TABLE SIGNED key.window.ms=300000, true",
        "TABLE SIGNED key.window.ms=300000 behavior.on.unknown=fail, false"
    })
    void reliesOnSignatureOnlyWithinWrittenWindow(String options, boolean relies) {
        assertThat(new HttpSinkConfig(expanded(options)).reliesOnKeys()).isEqualTo(relies);
    }

    private static Map<String, String> expanded(String options) {
        return config(options.replace("SIGNED", "webhook.secrets=whsec_" + "A".repeat(32))
                .replace("TABLE", "delivery.table=a delivery.consumer=a delivery.connection.url=jdbc:postgresql:d")
                .split("[= ]", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            request.body | ["Dear {{name}}"]
            request.body | ["${id}: {{#lines}}"]
            headers      | X-Page:{{ secret }}
            request.body | ["{name}", "{value.id}"]
            headers      | X-Page:$value.secret
            batch.prefix | ${key}
            batch.suffix | {{key}}
            """)
    void refusesPlaceholderThatNothingFills(String option, String text) {
        assertThat(problems(option, text))
                .containsOnlyKeys(option)
                .asString()
                .contains("add literal-placeholders to accept.risks")
                .doesNotContain("secret");
        assertThat(LogCapture.during(() -> assertThat(
                                problems(option, text, "accept.risks", "literal-placeholders,repeated-requests"))
                        .isEmpty()))
                .doesNotContain("plain text here");
    }

    @ParameterizedTest
    @CsvSource({"http://h/${key}, POST", "http://h/${value.id}, DELETE", "http://h/${key}?by=${value.user?}, PUT"})
    void anAddressWithSelectorsIdentifiesWhatToDelete(String url, String method) {
        String onNull = method.equals("DELETE") ? "ignore" : "delete";
        assertThat(problems(
                        "http.api.url", url,
                        "request.method", method,
                        "behavior.on.null.values", onNull))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"headers", "sensitive.headers", "http.headers.additional"})
    void aHeaderCanAlsoIdentifyWhatToDelete(String option) {
        assertThat(problems("request.method", "DELETE", option, "X-Id:${key}")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "http.api.url=https://${host}/x | http.api.url | selector in its host",
                "http.api.url=,connection.validate=true | http.api.url | must start with http",
                "behavior.on.null.values=delete | http.api.url | the same for every record",
                "http.api.url=http://h/${offset},behavior.on.null.values=delete | http.api.url | offset in its path",
                "http.api.url=http://h/${event.id},event.id.from=offset,behavior.on.null.values=delete | http.api.url | offset in its path",
                "request.method=DELETE | http.api.url | add the record's key",
                "http.api.url=http://h/${value.id},behavior.on.null.values=delete | http.api.url | use the record's key",
                "success.status.codes=,name=mails | success.status.codes | remove it to use the default",
                "request.method=GET | request.method | must be one of",
                "request.body={\"a\": ${a}} | request.body | write selectors as strings",
                "request.body={},batch.prefix=x | batch.prefix | add the text to request.body",
                "headers=Host:x | headers | only the connector itself can set",
                "headers=A:b;a:c,header.separator=; | headers | twice",
                "headers=A | headers | without a colon",
                "headers=A:Zoë | headers | ASCII",
                "headers=Authorization:x,auth.type=BEARER,bearer.token=y | auth.type | remove one of the two",
                "headers=Idempotency-Key:x,idempotency.key.header=idempotency-key | idempotency.key.header | remove it there",
                "idempotency.key.header=a b | idempotency.key.header | valid header name",
                "idempotency.key.prefix=a | idempotency.key.prefix | no effect without a key",
                "idempotency.key.body.field=a,request.body.format=string | idempotency.key.body.field | json or form",
                "behavior.on.unknown=skip | behavior.on.unknown | delivery.table",
                "delivery.table=a,delivery.consumer=a | delivery.connection.url | required",
                "delivery.table=a,delivery.connection.url=jdbc:postgresql://h/d | delivery.consumer | consumer=mails",
                "delivery.connection.url=jdbc:postgresql://h/d | delivery.table | required",
                "reconcile.url=https://api.example.com/${id} | behavior.on.unknown | must be reconcile",
                "auth.type=BASIC,connection.user=a | connection.password | required",
                "connection.user=a,connection.password=b | connection.password | set it to BASIC",
                "auth.type=OAUTH2,oauth2.token.url=x,oauth2.client.id=a,oauth2.client.secret=b | oauth2.token.url | http",
                "webhook.secrets=ä | webhook.secrets | base64",
                "credentials.file=/not/there | credentials.file | readable",
                "retry.on.status.codes=40 | retry.on.status.codes | neither a status code",
                "response.rules=maybe:409 | response.rules | must begin with",
                "errors.tolerance=all | errors.tolerance | lose invalid records",
                "https.ssl.truststore.location=/not/there | https.ssl.truststore.location | on every worker",
                "https.ca.fingerprint=zz | https.ca.fingerprint | hexadecimal",
                "http.proxy.host=p,http.proxy.port=x | http.proxy.port | Not a number",
                "key.window.ms=long | key.window.ms | Not a number",
                "delivery.table=a b,delivery.consumer=a,delivery.connection.url=jdbc:postgresql://h/d | delivery.table | name",
                "delivery.table=a,delivery.consumer=a,delivery.connection.url=jdbc:postgresql://u:p@h/d | delivery.connection.url | credentials",
                "http.proxy.user=a,http.proxy.password=b | http.proxy.host | required",
                "idempotency.key.headr=a | idempotency.key.headr | did you mean 'idempotency.key.header'",
                "bearer.token=${env:TOKEN} | bearer.token | has not resolved",
            })
    void eachProblemIsOnItsOption(String options, String key, String message) {
        Map<String, String> problems = problems(options.replace("&#44;", ",").split("[=,]"));
        assertThat(problems).containsOnlyKeys(key);
        assertThat(problems.get(key)).contains(message);
    }

    @ParameterizedTest
    @CsvSource({
        "request.method, DELETE, would delete everything",
        "template.text, {{#format.date}}{{at}}{{/format.date}}, template.timezone is required",
        "template.text, {{# format.datetime }}{{at}}{{/ format.datetime }}, template.timezone is required",
        "template.text, {{#format.money}}1{{/format.money}}, format.money needs"
    })
    void refusesAtStartOfTaskToo(String option, String value, String problem) {
        Map<String, String> config = new HashMap<>(Map.of("name", "mails", "http.api.url", "http://h/", option, value));

        assertThatThrownBy(() -> new HttpSinkConfig(config)).hasMessageContaining(problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "windows-1252"})
    void refusesCredentialsThatAreNotUtf8(Charset encoding, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("credentials"), "bearer.token=Grüße", encoding);

        assertThat(problems("auth.type", "BEARER", "credentials.file", file.toString()))
                .containsOnlyKeys("credentials.file")
                .asString()
                .contains("not UTF-8");
    }

    @Test
    void validationConnectsToTheReceiverWithoutSendingARequest() throws IOException {
        try (ServerSocket receiver = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            receiver.setSoTimeout(Math.toIntExact(Waiting.LIMIT.toMillis()));
            assertThat(problemsAt(receiver.getLocalPort())).isEmpty();
            assertThat(receiver.accept().getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aReceiverThatIsntThereIsAProblemOfItsAddress() throws IOException {
        try (ReservedPort none = new ReservedPort()) {
            assertThat(problemsAt(none.number()))
                    .hasEntrySatisfying(
                            "http.api.url",
                            message -> assertThat(message)
                                    .contains("can't be reached")
                                    .contains("connection.validate=false")
                                    .doesNotContain("secret"));
        }
    }

    private static Map<String, String> problemsAt(int port) {
        return problems(
                "connection.validate", "true", "http.api.url", "http://127.0.0.1:" + port + "/mails?key=secret");
    }

    @Test
    void aTokenIsFetchedAndTheReceiverGetsNoRequest() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        try {
            assertThat(problems(
                            "connection.validate", "true",
                            "http.api.url", url + "/mails",
                            "auth.type", "OAUTH2",
                            "oauth2.token.url", url + "/token",
                            "oauth2.client.id", "shop",
                            "oauth2.client.secret", "secret"))
                    .hasEntrySatisfying(
                            "oauth2.token.url",
                            message -> assertThat(message)
                                    .contains("status 401")
                                    .contains("oauth2.client.secret")
                                    .doesNotContain("=secret"));
            assertThat(requests).containsOnly("/token");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTokenThatBeginsWithBearerCausesAWarningWithoutTheToken() {
        assertThat(LogCapture.during(() -> problems("auth.type", "bearer", "bearer.token", "Bearer s3cret")))
                .contains("bearer.token begins with the word Bearer")
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Connection", "content-length", "Expect", "Host", "Transfer-Encoding", "Upgrade"})
    void refusesTokenHeaderOfTheClient(String header) {
        assertThat(problems("oauth2.client.headers", "Accept:text/plain|" + header + ": 1"))
                .containsOnlyKeys("oauth2.client.headers")
                .asString()
                .contains(header, "remove it");
    }

    @Test
    void refusesEmptyWebhookSecretInFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("credentials"), "bearer.token=abc\nwebhook.secrets=\n");
        String[] options = {"auth.type", "BEARER", "credentials.file", file.toString()};
        assertThat(problems(options))
                .containsOnlyKeys("credentials.file")
                .asString()
                .contains("remove that line");

        Files.writeString(file, "bearer.token=abc\n");
        assertThat(problems(options)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/mails?reference=${header.id}, name, mails, true",
        "/shops/${key}/mails?reference=${event.id}, name, mails, true",
        "/mails, name, mails, true",
        "/mails?reference=${header.id}, reconcile.delivered.text, found, false",
        "/mails?reference=${header.id}, reconcile.delivered.status.codes, 200-299, false",
        "/mails/${header.id}?shop=${key}, name, mails, false",
        "/orders/${key}, name, mails, false"
    })
    void refusesSearchWithoutText(String address, String option, String value, boolean refuses) {
        Map<String, String> config = expanded("TABLE behavior.on.unknown=reconcile");
        config.putAll(Map.of("reconcile.url", "https://api.example.com" + address, option, value));

        assertThat(problemsOf(config).values())
                .hasSize(refuses ? 1 : 0)
                .allMatch(problem -> problem.contains("Set reconcile.delivered.text"));
    }

    @Test
    void otherSpellingsOfAddressesAndStatusesAreAccepted() {
        assertThat(problems(
                        "http.api.url", " https://api.example.com/${key} ",
                        "request.method", "delete",
                        "success.status.codes", "2xx",
                        "delivery.table", "deliveries",
                        "delivery.consumer", "mails",
                        "delivery.connection.url", " postgres://localhost/shop"))
                .isEmpty();
    }
}
