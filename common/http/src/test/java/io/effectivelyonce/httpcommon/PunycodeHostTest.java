package io.effectivelyonce.httpcommon;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client has a JVM of its own, because only a new JVM takes its host names from a file. */
@Tag("system")
class PunycodeHostTest {
    private static final String HOST = "xn--mller-kva.test";
    private static final String PASSWORD = "changeit";

    @TempDir
    private Path folder;

    @Test
    void reachesHostInPunycode() throws Exception {
        Path store = folder.resolve("server.p12");
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 " + HOST + "\n");
        List<String> hostHeaders = new CopyOnWriteArrayList<>();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(newCertificate(store)));
        server.createContext("/", exchange -> {
            try (exchange) {
                hostHeaders.add(exchange.getRequestHeaders().getFirst("Host"));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        String authority = HOST + ":" + server.getAddress().getPort();

        try {
            String output = run(
                    "java",
                    "-Djdk.net.hosts.file=" + hosts,
                    "-cp",
                    System.getProperty("java.class.path"),
                    Client.class.getName(),
                    "https://" + authority,
                    store.toString());

            assertThat(output).contains("status 204");
            assertThat(hostHeaders).containsExactly(authority);
        } finally {
            server.stop(0);
        }
    }

    private static SSLContext newCertificate(Path store) throws Exception {
        run(
                "keytool",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=server",
                "-ext",
                "SAN=dns:" + HOST,
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /** Runs a program of the JDK, and returns its output. */
    private static String run(String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", program).toString());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Sends a request to the address in its first argument, and trusts the store in its second. */
    public static final class Client {
        private Client() {}

        public static void main(String[] arguments) throws InterruptedException {
            HttpSettings settings = new HttpSettings(
                    Map.of(HttpSetting.TRUST_STORE, "store", HttpSetting.TRUST_STORE_PASSWORD, "password"),
                    Map.of("store", arguments[1], "password", PASSWORD));
            Duration timeout = Duration.ofMinutes(1);
            try (HttpSender sender = new HttpSender(new HttpClientConfig(settings, Map.of()), timeout, timeout)) {
                System.out.println(
                        sender.send(sender.newRequest(URI.create(arguments[0])).build(), 100)
                                .summary());
            }
        }
    }
}
