package io.effectivelyonce.httpcommon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.Key;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with a server whose certificate is self-signed and has another host name. */
@Tag("system")
class TlsContextTest {
    private static final String PASSWORD = "changeit";
    private static final AtomicInteger requests = new AtomicInteger();
    private static final Map<HttpSetting, String> OPTIONS = Map.of(
            HttpSetting.PROXY_HOST, "proxy.host",
            HttpSetting.PROXY_PORT, "proxy.port",
            HttpSetting.PROXY_USERNAME, "proxy.user",
            HttpSetting.PROXY_PASSWORD, "proxy.password",
            HttpSetting.TRUSTED_CERTIFICATES, "trusted.pem",
            HttpSetting.FINGERPRINT, "fingerprint",
            HttpSetting.TRUST_STORE, "trust.store",
            HttpSetting.TRUST_STORE_PASSWORD, "trust.store.password",
            HttpSetting.HOST_CHECK, "host.check");

    @TempDir
    private static Path folder;

    private static Path store;
    private static Certificate certificate;
    private static HttpsServer server;

    @BeforeAll
    static void start() throws Exception {
        store = folder.resolve("server.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "server",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=another.invalid",
                        "-keystore",
                        store.toString(),
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        PASSWORD)
                .redirectErrorStream(true)
                .start();
        String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(keytool.waitFor()).as(output).isZero();

        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        certificate = keys.getCertificate("server");
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.incrementAndGet();
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static HttpResult result(Map<String, String> config) throws Exception {
        HttpSettings settings = new HttpSettings(OPTIONS, config);
        try (HttpSender sender = new HttpSender(
                new HttpClientConfig(settings, Map.of()), Duration.ofMinutes(1), Duration.ofMinutes(1))) {
            URI uri = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
            return sender.send(sender.newRequest(uri).build(), 100);
        }
    }

    private static String pem() throws Exception {
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    @Test
    void refusesUntrustedCertificate() throws Exception {
        assertThat(result(Map.of())).isInstanceOfSatisfying(HttpResult.NoResponse.class, none -> {
            assertThat(none.failure()).isEqualTo(Failure.UNTRUSTED);
            assertThat(none.message()).endsWith("check trust.store");
        });
    }

    @Test
    void acceptsOtherHostOnlyIfUnchecked() throws Exception {
        byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
        for (Map<String, String> trust : List.of(
                Map.of("trusted.pem", pem()),
                Map.of("fingerprint", HexFormat.ofDelimiter(":").formatHex(sha256)),
                Map.of("trust.store", trustStore().toString(), "trust.store.password", PASSWORD))) {
            assertThat(result(trust))
                    .isInstanceOfSatisfying(
                            HttpResult.NoResponse.class,
                            none -> assertThat(none.failure()).isEqualTo(Failure.UNTRUSTED));

            Map<String, String> anyHost = new HashMap<>(trust);
            anyHost.put("host.check", "");
            assertThat(result(anyHost)).isInstanceOf(HttpResult.Response.class);
        }
    }

    private static Path trustStore() throws Exception {
        return trustStore(PASSWORD);
    }

    private static Path trustStore(String password) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("server", certificate);
        Path file = folder.resolve("trusted.p12");
        try (var out = Files.newOutputStream(file)) {
            trusted.store(out, password.toCharArray());
        }
        return file;
    }

    @Test
    void opensTrustStoreWithEmptyPassword() throws Exception {
        assertThat(result(Map.of("trust.store", trustStore("").toString(), "host.check", "")))
                .isInstanceOf(HttpResult.Response.class);
    }

    @Test
    void opensJksTrustStoreWithoutItsPassword() throws Exception {
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("server", certificate);
        Path file = folder.resolve("trusted.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, PASSWORD.toCharArray());
        }

        assertThat(result(Map.of("trust.store", file.toString(), "host.check", "")))
                .isInstanceOf(HttpResult.Response.class);
    }

    @Test
    void findsCertificateOfKeyWithEmptyPassword() throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        Key key = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()).getKey("server", PASSWORD.toCharArray());
        keys.setKeyEntry("own", key, new char[0], new Certificate[] {certificate});
        Path file = folder.resolve("own.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            keys.store(out, new char[0]);
        }
        HttpSettings settings =
                new HttpSettings(Map.of(HttpSetting.KEY_STORE, "keys"), Map.of("keys", file.toString()));

        assertThat(TlsContext.of(settings).context()).isNotNull();
        assertThat(new KeyStoreLoader(settings)
                        .clientKeys()
                        .orElseThrow()
                        .store()
                        .getCertificate("own"))
                .isEqualTo(certificate);
    }

    @Test
    void namesForgottenPasswordOfTrustStore() {
        assertThatThrownBy(() -> result(Map.of("trust.store", trustStore().toString())))
                .isInstanceOf(InvalidOptionException.class)
                .hasMessageContaining("trust.store.password");
    }

    /** Node.js refuses a client's certificate in this way. */
    @Test
    void reportsServerThatClosesAfterHandshake() throws Exception {
        SSLContext context = server.getHttpsConfigurator().getSSLContext();
        try (ServerSocket closing =
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> closed = serveOnce(closing, client -> ((SSLSocket) client).startHandshake());
            URI uri = URI.create("https://127.0.0.1:" + closing.getLocalPort());

            assertThat(problem(uri, Map.of("trusted.pem", pem(), "host.check", "")))
                    .hasValueSatisfying(problem -> assertThat(problem.message()).contains("client certificate"));
            closed.get();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SSH-2.0\r\n\r\n"})
    void namesProxyThatSpeaksNoHttp(String greeting) throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> closed = serveOnce(
                    other, client -> client.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII)));
            Map<String, String> config =
                    Map.of("proxy.host", "127.0.0.1", "proxy.port", Integer.toString(other.getLocalPort()));

            assertThat(problem(URI.create("https://api.invalid/mails"), config)).hasValueSatisfying(problem -> {
                assertThat(problem.option()).isEqualTo("proxy.host");
                assertThat(problem.message()).contains("doesn't respond as an HTTP proxy");
            });
            closed.get();
        }
    }

    private interface Habit {
        void serve(Socket client) throws IOException;
    }

    /** Accepts one connection, serves it and closes it. */
    private static CompletableFuture<Void> serveOnce(ServerSocket listening, Habit habit) {
        return CompletableFuture.runAsync(() -> {
            try (Socket client = listening.accept()) {
                habit.serve(client);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void aReplacedTrustStoreIsReadAgainForEverySender() throws Exception {
        Path file = folder.resolve("replaced.p12");
        Files.copy(Path.of(System.getProperty("java.home"), "lib", "security", "cacerts"), file);
        HttpSettings settings = new HttpSettings(
                OPTIONS, Map.of("trust.store", file.toString(), "trust.store.password", PASSWORD, "host.check", ""));
        URI uri = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        HttpClientConfig config = new HttpClientConfig(settings, Map.of());
        try (HttpSender one = new HttpSender(config, Duration.ofMinutes(1), Duration.ofMinutes(1));
                HttpSender other = new HttpSender(config, Duration.ofMinutes(1), Duration.ofMinutes(1))) {
            for (HttpSender sender : List.of(one, other)) {
                assertThat(sender.send(sender.newRequest(uri).build(), 100)).isInstanceOf(HttpResult.NoResponse.class);
            }
            Files.writeString(file, "half of it");
            Files.move(trustStore(), file, StandardCopyOption.REPLACE_EXISTING);
            for (HttpSender sender : List.of(one, other)) {
                assertTimeoutPreemptively(Duration.ofMinutes(2), () -> {
                    while (!(sender.send(sender.newRequest(uri).build(), 100) instanceof HttpResult.Response)) {
                        Thread.onSpinWait();
                    }
                });
            }
        }
    }

    @Test
    void aReplacedStoreWithANewPasswordIsOpenedWithTheConfiguredOne() throws Exception {
        Path file = Files.copy(trustStore(), folder.resolve("protected.p12"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        Map<String, String> before =
                Map.of("trust.store", file.toString(), "trust.store.password", PASSWORD, "host.check", "");
        Map<String, String> after = new HashMap<>(before);
        after.put("trust.store.password", "another one");
        HttpClientConfig config = new HttpClientConfig(new HttpSettings(OPTIONS, before), Map.of());
        TlsContext first = config.tls();

        Files.move(trustStore("another one"), file, StandardCopyOption.REPLACE_EXISTING);
        assertTimeoutPreemptively(Duration.ofMinutes(2), () -> {
            while (config.tls().equals(first)) {
                config.refreshIfRefused(() -> new HttpSettings(OPTIONS, after));
            }
        });
    }

    @Test
    void aProbeNamesTheOptionToCheckAndSendsNoRequest() throws Exception {
        int answered = requests.get();
        URI uri = URI.create("https://127.0.0.1:" + server.getAddress().getPort());
        assertThat(problem(uri, Map.of()))
                .hasValueSatisfying(problem -> assertThat(problem.option()).isEqualTo("trust.store"));
        assertThat(problem(uri, Map.of("trusted.pem", pem(), "host.check", ""))).isEmpty();
        assertThat(problem(URI.create("http://host.invalid/"), Map.of()))
                .hasValueSatisfying(problem -> assertThat(problem)
                        .hasToString("Problem[option=url, message=specifies a host that can't be resolved]"));
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RefusingPort absent = new RefusingPort()) {
            assertThat(problem(URI.create("http://127.0.0.1:" + listening.getLocalPort()), Map.of()))
                    .isEmpty();
            assertThat(problem(URI.create(absent.url()), Map.of()))
                    .hasValueSatisfying(problem -> assertThat(problem.message())
                            .isEqualTo("can't be reached: no server listens on this" + " port"));
        }
        assertThat(requests).hasValue(answered);
    }

    @Test
    void aProbeReportsAServerThatIsSilentInTheHandshake() throws Exception {
        // the system accepts the connection, and nobody reads from it
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ConnectionProbe probe = new ConnectionProbe(
                    new HttpClientConfig(new HttpSettings(OPTIONS, Map.of()), Map.of()), Duration.ofSeconds(1));
            assertThat(probe.problem(URI.create("https://127.0.0.1:" + silent.getLocalPort()), "url"))
                    .hasValueSatisfying(problem -> {
                        assertThat(problem.option()).isEqualTo("url");
                        assertThat(problem.message()).contains("doesn't complete the TLS handshake", "it is slow");
                    });
        }
    }

    @Test
    void requestsShareATunnelAndEachSideGetsOnlyItsOwnCredentials() throws Exception {
        server.createContext("/echo", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(
                        exchange.getRequestHeaders().containsKey("Proxy-Authorization") ? 400 : 200, 0);
                exchange.getResponseBody().write(body);
            }
        });
        byte[] body = new byte[1_000_000];
        new Random(Long.getLong("seed", 22)).nextBytes(body);
        try (TunnelProxy proxy = new TunnelProxy(200, server.getAddress().getPort());
                HttpSender sender = new HttpSender(
                        new HttpClientConfig(new HttpSettings(OPTIONS, through(proxy)), Map.of("X-Token", "secret")),
                        Duration.ofMinutes(1),
                        Duration.ofMinutes(1))) {
            // the name in the certificate, which only the proxy sees
            HttpRequest request = sender.newRequest(URI.create("https://another.invalid/echo"))
                    .POST(RequestBody.plain(List.of(body)).publisher())
                    .build();
            for (int i = 0; i < 2; i++) {
                assertThat(sender.send(request, body.length))
                        .isInstanceOfSatisfying(HttpResult.Response.class, response -> {
                            assertThat(response.status()).isEqualTo(200);
                            assertThat(Arrays.mismatch(response.body(), body)).isNegative();
                        });
            }

            assertThat(proxy.requests())
                    .singleElement()
                    .asString()
                    .contains(
                            "CONNECT another.invalid:443 ",
                            "Host: another.invalid:443",
                            "Proxy-Authorization: Basic cDpx")
                    .doesNotContain("secret");
        }
    }

    @Test
    void theHostIsCheckedInATunnelToo() throws Exception {
        try (TunnelProxy proxy = new TunnelProxy(200, server.getAddress().getPort())) {
            assertThat(((HttpResult.NoResponse) result(through(proxy))).failure())
                    .isEqualTo(Failure.UNTRUSTED);
            assertThat(problem(
                            URI.create(
                                    "https://127.0.0.1:" + server.getAddress().getPort()),
                            through(proxy)))
                    .hasValueSatisfying(problem -> assertThat(problem.option()).isEqualTo("trusted.pem"));
        }
    }

    @Test
    void aRefusedTunnelMeansThatNothingWasSent() throws Exception {
        try (TunnelProxy failing = new TunnelProxy(502, server.getAddress().getPort());
                TunnelProxy refusing = new TunnelProxy(407, server.getAddress().getPort())) {
            assertThat(((HttpResult.NoResponse) result(through(failing))).failure())
                    .isEqualTo(Failure.NOT_CONNECTED);
            assertThat(((HttpResult.Response) result(through(refusing))).status())
                    .isEqualTo(407);
        }
    }

    private static Map<String, String> through(TunnelProxy proxy) throws Exception {
        return Map.of(
                "proxy.host",
                "127.0.0.1",
                "proxy.port",
                Integer.toString(proxy.port()),
                "proxy.user",
                "p",
                "proxy.password",
                "q",
                "trusted.pem",
                pem());
    }

    @Test
    void aProbeGoesThroughTheProxy() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<String, String> config = Map.of(
                    "proxy.host", "127.0.0.1",
                    "proxy.port", Integer.toString(proxy.getLocalPort()),
                    "proxy.user", "p",
                    "proxy.password", "q");
            CompletableFuture<String> received = CompletableFuture.supplyAsync(() -> {
                try (Socket connection = proxy.accept()) {
                    String request = new Scanner(connection.getInputStream(), StandardCharsets.US_ASCII)
                            .useDelimiter("\r\n\r\n")
                            .next();
                    connection.getOutputStream().write("HTTP/1.1 407 no\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    return request;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            assertThat(problem(URI.create("https://api.invalid/mails"), config)).hasValueSatisfying(problem -> {
                assertThat(problem.option()).isEqualTo("proxy.host");
                assertThat(problem.message()).endsWith("status 407; check the proxy's user and password");
            });
            assertThat(received.get())
                    .isEqualTo("CONNECT api.invalid:443 HTTP/1.1\r\nHost: api.invalid:443\r\n"
                            + "Proxy-Authorization: Basic cDpx");
        }
    }

    private static Optional<ConnectionProbe.Problem> problem(URI uri, Map<String, String> config) throws Exception {
        return new ConnectionProbe(
                        new HttpClientConfig(new HttpSettings(OPTIONS, config), Map.of()), Duration.ofMinutes(1))
                .problem(uri, "url");
    }

    @Test
    void aMissingFileIsReportedForItsOption() {
        assertThatThrownBy(() -> result(Map.of("trust.store", "/not/there")))
                .isInstanceOfSatisfying(
                        InvalidOptionException.class,
                        invalid -> assertThat(invalid.byOption()).containsOnlyKeys("trust.store"));
    }
}
