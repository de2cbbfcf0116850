package io.effectivelyonce.elasticsearch.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.Validation;
import io.effectivelyonce.localstack.proxy.TlsProxy;
import io.effectivelyonce.localstack.server.TestCertificates;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** TLS and credentials, with a real server behind a proxy that terminates TLS and checks credentials. */
class SecurityIT {
    @TempDir
    private static Path folder;

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private static TestCertificates certificates;
    private static TlsProxy front;

    private final SinkRecords topic = SinkRecords.newTopic();

    @BeforeAll
    static void start() throws Exception {
        certificates = new TestCertificates(folder);
        front = new TlsProxy(server.url(), certificates.signed("server", "ip:127.0.0.1"), null);
    }

    @AfterAll
    static void stop() {
        front.close();
    }

    @Test
    void anUntrustedCertificateIsRefusedByDefaultAndNothingIsSent() {
        assertThat(problems(front, Map.of()).get("elastic.https.ssl.truststore.location"))
                .singleElement()
                .asString()
                .contains("not trusted", front.url());
        try (SinkTaskHarness task = TestConfigs.start(front.url(), Map.of())) {
            ConnectException why = task.awaitFailureAt(topic.product("p1", 1));
            assertThat(why).hasMessageContaining("not trusted").hasMessageContaining("elastic.https.ssl.truststore");
        }
        assertThat(server.ask("GET", "/" + topic.name(), "").path("status").asInt())
                .isEqualTo(404);
    }

    @Test
    void theAuthorityIsTrustedAsPemTextAsFilesAndByItsFingerprint() throws Exception {
        String pem = Files.readString(certificates.authorityPem());
        List<Map<String, String>> ways = List.of(
                Map.of("elastic.https.ssl.truststore.certificates", pem),
                Map.of(
                        "elastic.https.ssl.truststore.location",
                        certificates.authorityPem().toString(),
                        "elastic.https.ssl.truststore.type",
                        "PEM"),
                Map.of(
                        "elastic.security.protocol",
                        "SSL",
                        "elastic.https.ssl.truststore.location",
                        certificates.trustStore().toString(),
                        "elastic.https.ssl.truststore.password",
                        TestCertificates.PASSWORD),
                Map.of("elastic.https.ca.fingerprint", certificates.fingerprint()));
        long version = 0;
        for (Map<String, String> trust : ways) {
            assertThat(problems(front, trust)).isEmpty();
            writes(front, trust, ++version);
        }
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(ways.size());
    }

    @Test
    void anotherFingerprintIsRefused() {
        assertThat(problems(front, Map.of("elastic.https.ca.fingerprint", "ab".repeat(32))))
                .containsOnlyKeys("elastic.https.ca.fingerprint");
    }

    @Test
    void refusesCertificateOfAnotherHost() throws Exception {
        Path elsewhere = certificates.signed("elsewhere", "dns:search.example");
        try (TlsProxy other = new TlsProxy(server.url(), elsewhere, null)) {
            for (Map<String, String> trust : List.of(
                    Map.of("elastic.https.ca.fingerprint", certificates.fingerprint()),
                    Map.of(
                            "elastic.https.ssl.truststore.certificates",
                            Files.readString(certificates.authorityPem())))) {
                assertThat(problems(other, trust)).hasSize(1);
                Map<String, String> unchecked = new HashMap<>(trust);
                unchecked.put("elastic.https.ssl.endpoint.identification.algorithm", "");
                assertThat(problems(other, unchecked)).isEmpty();
            }
        }
    }

    @Test
    void theClientSendsItsOwnCertificateIfTheServerRequiresOne() throws Exception {
        Path client = certificates.signed("client", "dns:worker.example");
        Path both = folder.resolve("client-both.pem");
        Files.writeString(
                both, TestCertificates.keyPem(client, "client") + TestCertificates.chainPem(client, "client"));
        String trust = Files.readString(certificates.authorityPem());
        Path key = folder.resolve("server.p12");
        try (TlsProxy closed = new TlsProxy(server.url(), key, certificates.trustStore())) {
            assertThat(problems(closed, Map.of("elastic.https.ssl.truststore.certificates", trust)))
                    .containsOnlyKeys("connection.url");
            long version = 0;
            for (Map<String, String> own : List.of(
                    Map.of(
                            "elastic.https.ssl.keystore.location",
                            client.toString(),
                            "elastic.https.ssl.keystore.password",
                            TestCertificates.PASSWORD),
                    Map.of(
                            "elastic.https.ssl.keystore.location",
                            both.toString(),
                            "elastic.https.ssl.keystore.type",
                            "PEM"),
                    Map.of(
                            "elastic.https.ssl.keystore.key", TestCertificates.keyPem(client, "client"),
                            "elastic.https.ssl.keystore.certificate.chain",
                                    TestCertificates.chainPem(client, "client")))) {
                Map<String, String> known = new HashMap<>(own);
                known.put("elastic.https.ssl.truststore.certificates", trust);
                assertThat(problems(closed, known)).isEmpty();
                writes(closed, known, ++version);
            }
        }
    }

    @Test
    void reportsRefusedCredentialsWithoutValues() throws Exception {
        String trust = Files.readString(certificates.authorityPem());
        try (TlsProxy guarded = new TlsProxy(server.url(), folder.resolve("server.p12"), null)
                .requireAuthorization("ApiKey cmlnaHQ=")) {
            Map<String, String> wrong =
                    Map.of("elastic.https.ssl.truststore.certificates", trust, "connection.api.key", "d3Jvbmc=");
            assertThat(problems(guarded, wrong)).containsOnlyKeys("connection.api.key");
            assertThat(problems(guarded, wrong).toString()).doesNotContain("d3Jvbmc=");
            Map<String, String> impatient = new HashMap<>(wrong);
            impatient.put("retry.timeout.ms", "300");
            try (SinkTaskHarness task = TestConfigs.start(guarded.url(), impatient)) {
                assertThat(task.awaitFailureAt(topic.product("p1", 1)))
                        .hasMessageContaining("credentials are rejected")
                        .hasMessageNotContaining("d3Jvbmc=");
            }
            Map<String, String> right = Map.of(
                    "elastic.https.ssl.truststore.certificates", trust,
                    "connection.api.key", "cmlnaHQ=",
                    "connection.header.X-Tenant", "shop");
            assertThat(problems(guarded, right)).isEmpty();
            writes(guarded, right, 1);
            assertThat(guarded.header("X-tenant")).isEqualTo("shop");
        }
    }

    private void writes(TlsProxy to, Map<String, String> how, long version) {
        try (SinkTaskHarness task = TestConfigs.start(to.url(), how)) {
            task.write(topic.product("p1", version));
        }
        assertThat(server.versionOf(topic.name(), "p1")).isEqualTo(version);
    }

    private Map<String, List<String>> problems(TlsProxy of, Map<String, String> changes) {
        return Validation.problems(of.url(), topic.name(), changes);
    }
}
