package io.effectivelyonce.elasticsearch.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.Validation;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchSecurity;
import io.effectivelyonce.localstack.proxy.HttpConnectProxy;
import io.effectivelyonce.localstack.server.TestCertificates;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Elasticsearch with its built-in security: TLS, users, API keys and privileges. */
class SecuredServerIT {
    private static final String PASSWORD = "a-good-password";
    private static final String BASIC =
            "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));

    /** The privileges that the documentation requires. */
    private static final String ENOUGH = "\"write\",\"view_index_metadata\",\"create_index\"";

    @TempDir
    private static Path folder;

    private static TestCertificates certificates;
    private static ElasticsearchExtension server;

    private final SinkRecords topic = SinkRecords.newTopic();

    @BeforeAll
    static void start() throws Exception {
        certificates = new TestCertificates(folder);
        Path key = certificates.signed("http", "ip:127.0.0.1");
        Path configuration = Files.createDirectories(folder.resolve("configuration"));
        Files.writeString(configuration.resolve("http.key"), TestCertificates.keyPem(key, "http"));
        Files.writeString(configuration.resolve("http.crt"), TestCertificates.chainPem(key, "http"));
        Files.writeString(configuration.resolve("users"), "admin:" + hash(PASSWORD) + "\n");
        Files.writeString(configuration.resolve("users_roles"), "superuser:admin\n");
        server = ElasticsearchExtension.secured(
                        new ElasticsearchSecurity(configuration, trust(certificates.trustStore())),
                        Map.of(
                                "xpack.security.http.ssl.key",
                                "http.key",
                                "xpack.security.http.ssl.certificate",
                                "http.crt",
                                "xpack.security.authc.password_hashing.algorithm",
                                "bcrypt4",
                                "xpack.license.self_generated.type",
                                "trial"),
                        BASIC)
                .start();
        // it answers before it has read its state, and takes no users and tokens until it has its license
        Waiting.await()
                .until(() -> server.ask("GET", "/_license", "")
                        .at("/license/status")
                        .asText()
                        .equals("active"));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void trustsCertificateByAuthorityOrFingerprint() throws Exception {
        user("writer", ENOUGH);
        Map<String, String> withoutTrust = credentials("writer");
        assertThat(problems(withoutTrust)).containsOnlyKeys("elastic.https.ssl.truststore.location");
        Map<String, String> pinned = new HashMap<>(withoutTrust);
        pinned.put("elastic.https.ca.fingerprint", certificates.fingerprint());
        assertThat(problems(pinned)).isEmpty();
        writes(pinned);
    }

    @Test
    void worksWithDocumentedPrivileges() throws Exception {
        user("writer", ENOUGH);
        assertThat(problems(trusting(credentials("writer")))).isEmpty();
        writes(trusting(credentials("writer")));
        assertThat(mark()).isEqualTo("header.version");

        SinkRecords foreign = SinkRecords.newTopic();
        server.ask("PUT", "/" + foreign.name(), "");
        try (SinkTaskHarness task = start(trusting(credentials("writer")))) {
            task.write(foreign.product("p1", 1));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
        }
        user("manager", ENOUGH + ",\"manage\"");
        try (SinkTaskHarness task = start(trusting(credentials("manager")))) {
            task.write(foreign.product("p1", 2));
        }
        assertThat(mark(foreign)).isEqualTo("header.version");
    }

    @Test
    void keepsDocumentDeletedOnceEntriesAreGranted() throws Exception {
        user("upgraded", ENOUGH);
        server.ask(
                "PUT",
                "/_security/role/upgraded",
                "{\"indices\":[{\"names\":[\"products-*\"],\"privileges\":[" + ENOUGH + "]}]}");
        Map<String, String> login = trusting(credentials("upgraded"));
        login.put("behavior.on.null.values", "delete");
        String[] fixes = {
            "read, write, create_index", "effectively-once-deletes", "delete.mode=soft", "restored-documents"
        };
        assertThat(problems(login).get("connection.validate"))
                .singleElement()
                .asString()
                .contains(fixes);
        try (SinkTaskHarness task = start(login)) {
            assertThat(task.awaitFailureAt(topic.product("p1", 1))).hasMessageContainingAll(fixes);
        }
        Map<String, String> accepting = new HashMap<>(login);
        accepting.put("accept.risks", "restored-documents");
        assertThat(problems(accepting)).isEmpty();
        writes(accepting);

        role("upgraded", ENOUGH);
        try (SinkTaskHarness task = start(login)) {
            task.write(topic.tombstone("p1", 9L));
            server.forgetDeletes(topic.name());
            task.write(topic.product("p1", 8), topic.product("p2", 1L, Map.of("price", 10)));
            task.write(topic.product("p3", 1L, Map.of("price", 10.75)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.count(topic.name())).isEqualTo(2);
    }

    @Test
    void theCheckpointsOfReplicasAreShownToUsersWhoMayMonitorTheIndex() throws Exception {
        server.ask("PUT", "/" + topic.name(), "");
        user("writer", ENOUGH);
        assertThat(statisticsFor("writer")).isEqualTo(403);
        user("monitor", ENOUGH + ",\"monitor\"");
        assertThat(statisticsFor("monitor")).isEqualTo(200);
    }

    private int statisticsFor(String user) throws Exception {
        ElasticsearchSinkConfig config =
                new ElasticsearchSinkConfig(TestConfigs.products(server.url(), trusting(credentials(user))));
        HttpTransport transport =
                new HttpTransport(config.nodes(), config.connection(), config.connectTimeout(), config.readTimeout());
        NodeResponse answer = transport.get("/" + topic.name() + "/_stats/get?level=shards");
        transport.close();
        return ((NodeResponse.Response) answer).status();
    }

    @Test
    void reportsWrongPassword() throws Exception {
        Map<String, String> wrong = trusting(Map.of(
                "connection.username", "admin", "connection.password", "wrong-password", "retry.timeout.ms", "300"));
        assertThat(problems(wrong)).containsOnlyKeys("connection.username");
        try (SinkTaskHarness task = start(wrong)) {
            assertThat(task.awaitFailureAt(topic.product("p1", 1)))
                    .hasMessageContaining("connection.username")
                    .hasMessageNotContaining("wrong-password");
            assertThat(task.deadLetters()).isEmpty();
        }
    }

    @Test
    void namesMissingPrivilege() throws Exception {
        user("reader", "\"read\",\"view_index_metadata\"");
        server.ask("PUT", "/" + topic.name(), "");
        Map<String, String> reader = trusting(credentials("reader"));
        assertThat(problems(reader).get("connection.validate"))
                .singleElement()
                .asString()
                .contains("lacks privileges", "write on '" + topic.name() + "'", "create_index");
        try (SinkTaskHarness task = start(reader)) {
            assertThat(task.awaitFailureAt(topic.product("p1", 1)))
                    .hasMessageContaining("privilege")
                    .hasMessageContaining("403");
            assertThat(task.deadLetters()).isEmpty();
        }
        user("blind", "\"write\",\"create_index\"");
        assertThat(problems(trusting(credentials("blind"))).get("connection.validate"))
                .singleElement()
                .asString()
                .contains("view_index_metadata");
    }

    @Test
    void reportsAllMissingPrivilegesAsEntriesOfRole() throws Exception {
        user("newcomer", "\"read\"");
        Map<String, String> login = trusting(credentials("newcomer"));
        login.put("behavior.on.null.values", "delete");
        Map<String, String> mistaken = new HashMap<>(login);
        mistaken.put("batch.size", "many");

        Map<String, List<String>> problems = problems(mistaken);

        assertThat(problems).containsOnlyKeys("batch.size", "connection.validate");
        server.ask(
                "PUT",
                "/_security/role/newcomer",
                problems.get("connection.validate").get(0).split("\n", 2)[1]);
        assertThat(problems(login)).isEmpty();
        writes(login);
    }

    @Test
    void aPrivilegeRevokedLaterIsAnOutageAndNoRecordIsRejected() throws Exception {
        user("changing", ENOUGH);
        try (SinkTaskHarness task = start(trusting(credentials("changing")))) {
            task.write(topic.product("p1", 1));
            role("changing", "\"read\",\"view_index_metadata\"");
            task.put(topic.product("p1", 2)).awaitWaiting();
            role("changing", ENOUGH);
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(2);
    }

    @Test
    void anApiKeyIsAcceptedAndARevokedOneIsAnOutage() throws Exception {
        JsonNode key = server.ask(
                "POST",
                "/_security/api_key",
                "{\"name\":\"sink\",\"role_descriptors\":{\"sink\":" + privileges(ENOUGH) + "}}");
        Map<String, String> with =
                trusting(Map.of("connection.api.key", key.path("encoded").asText()));
        assertThat(problems(with)).isEmpty();
        try (SinkTaskHarness task = start(with)) {
            task.write(topic.product("p1", 1));
            server.ask(
                    "DELETE",
                    "/_security/api_key",
                    "{\"ids\":[\"" + key.path("id").asText() + "\"]}");
            task.put(topic.product("p1", 2)).awaitWaiting();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(problems(with)).containsOnlyKeys("connection.api.key");
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(1);
    }

    @Test
    void aBearerTokenIsAccepted() throws Exception {
        user("bearer", ENOUGH);
        String token = server.ask(
                        "POST",
                        "/_security/oauth2/token",
                        "{\"grant_type\":\"password\",\"username\":\"bearer\",\"password\":\"" + PASSWORD + "\"}")
                .path("access_token")
                .asText();
        Map<String, String> with = trusting(Map.of("connection.bearer.token", token));
        assertThat(problems(with)).isEmpty();
        writes(with);
    }

    @Test
    void compressedRequestsGoThroughAProxyToAServerWithTls() throws Exception {
        user("far", ENOUGH);
        try (HttpConnectProxy proxy = new HttpConnectProxy()) {
            Map<String, String> far = trusting(credentials("far"));
            far.put("connection.compression", "true");
            far.put("proxy.host", "127.0.0.1");
            far.put("proxy.port", Integer.toString(proxy.port()));
            assertThat(problems(far)).isEmpty();
            long before = proxy.sent();
            SinkRecord large = topic.product("p1", 1L, Map.of("name", "x".repeat(500_000)));
            try (SinkTaskHarness task = start(far)) {
                task.write(large);
                assertThat(task.deadLetters()).isEmpty();
            }
            assertThat(proxy.asked())
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(line).startsWith("CONNECT 127.0.0.1:"));
            assertThat(proxy.sent() - before).isLessThan(50_000);
        }
        assertThat(server.nameOf(topic.name(), "p1")).hasSize(500_000);
    }

    private void writes(Map<String, String> how) {
        try (SinkTaskHarness task = start(how)) {
            task.write(topic.product("p1", 1));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(1);
    }

    private static SinkTaskHarness start(Map<String, String> changes) {
        return TestConfigs.start(server.url(), changes);
    }

    private static void user(String name, String privileges) {
        role(name, privileges);
        server.ask(
                "PUT", "/_security/user/" + name, "{\"password\":\"" + PASSWORD + "\",\"roles\":[\"" + name + "\"]}");
    }

    private static void role(String name, String privileges) {
        server.ask("PUT", "/_security/role/" + name, privileges(privileges));
    }

    private static String privileges(String onIndices) {
        return """
                {"indices":[{"names":["products-*"],"privileges":[%s]},
                            {"names":["effectively-once-deletes"],"privileges":["read","write","create_index"]}]}""".formatted(onIndices);
    }

    private static Map<String, String> credentials(String user) {
        return Map.of("connection.username", user, "connection.password", PASSWORD);
    }

    private static Map<String, String> trusting(Map<String, String> credentials) throws IOException {
        Map<String, String> trusting = new HashMap<>(credentials);
        trusting.put("elastic.https.ssl.truststore.certificates", Files.readString(certificates.authorityPem()));
        return trusting;
    }

    private String mark() {
        return mark(topic);
    }

    private static String mark(SinkRecords of) {
        return server.ask("GET", "/" + of.name(), "")
                .path(of.name())
                .at("/mappings/_meta/effectively-once/version.from")
                .asText();
    }

    private Map<String, List<String>> problems(Map<String, String> changes) {
        return Validation.problems(server.url(), topic.name(), changes);
    }

    /** A password hash in the format of the file of users. */
    private static String hash(String password) throws GeneralSecurityException {
        int iterations = 1_000;
        byte[] salt = new byte[32];
        new SecureRandom().nextBytes(salt);
        byte[] hash = SecretKeyFactory.getInstance("PBKDF2withHMACSHA512")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, 256))
                .getEncoded();
        Base64.Encoder base64 = Base64.getEncoder();
        return "{PBKDF2}" + iterations + "$" + base64.encodeToString(salt) + "$" + base64.encodeToString(hash);
    }

    private static SSLContext trust(Path store) throws IOException, GeneralSecurityException {
        KeyStore authorities = TestCertificates.load(store);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
