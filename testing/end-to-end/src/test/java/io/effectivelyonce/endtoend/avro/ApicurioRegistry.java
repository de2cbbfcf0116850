package io.effectivelyonce.endtoend.avro;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Apicurio Registry from the archive of its makers. It keeps its schemas in memory. */
final class ApicurioRegistry extends AbstractServer {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Path unpacked;
    private final int port = Ports.free();
    /** The registry can answer an upgrade to HTTP/2 with a header that the JDK refuses. */
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    ApicurioRegistry(Checkout checkout, Path stack) {
        super("apicurio-registry", stack);
        this.unpacked = checkout.target().resolve("apicurio-registry");
    }

    /** The value for a converter's {@code apicurio.registry.url}. */
    String url() {
        return "http://127.0.0.1:" + port + "/apis/registry/v2";
    }

    /** Sets the compatibility rule for all artifacts. */
    void require(String compatibility) throws IOException, InterruptedException {
        send("DELETE", "/admin/rules", "");
        send("POST", "/admin/rules", "{\"type\": \"COMPATIBILITY\", \"config\": \"" + compatibility + "\"}");
    }

    /** The number of schemas of a topic's values. */
    int versions(String topic) throws IOException, InterruptedException {
        return new ObjectMapper()
                .readTree(send("GET", "/groups/default/artifacts/" + topic + "-value/versions", ""))
                .path("count")
                .asInt();
    }

    private String send(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(url() + path))
                        .timeout(LIMIT)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    method + " " + path + " has status " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    @Override
    protected void prepare() throws IOException {
        if (!Files.isDirectory(unpacked)) {
            throw new IOException(unpacked + " is missing. Maven unpacks it if a test is named with -Dit.test");
        }
    }

    @Override
    protected List<String> command() {
        try (DirectoryStream<Path> runner = Files.newDirectoryStream(unpacked, "*-runner.jar")) {
            return List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx512m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Dquarkus.http.host=127.0.0.1",
                    "-Dquarkus.http.port=" + port,
                    "-jar",
                    runner.iterator().next().toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected void probe() throws IOException, InterruptedException {
        send("GET", "/admin/rules", "");
    }
}
