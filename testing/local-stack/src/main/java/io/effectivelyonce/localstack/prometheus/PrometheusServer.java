package io.effectivelyonce.localstack.prometheus;

import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.localstack.server.ServerFailedException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A Prometheus server from Debian's package, with a given configuration file. */
public final class PrometheusServer extends AbstractServer implements AutoCloseable {
    private static final Duration PROBE = Duration.ofSeconds(5);

    private final Path program;
    private final Path configuration;
    private final int port = Ports.free();
    private final HttpClient http = HttpClient.newHttpClient();

    private PrometheusServer(Path program, Path folder, Path configuration) {
        super("prometheus", folder);
        this.program = program;
        this.configuration = configuration;
    }

    /**
     * Starts a server.
     *
     * @param debian the package {@code prometheus}
     * @param folder the folder for its data and its log
     * @param configuration the configuration file
     * @throws ServerFailedException if it can't be started
     */
    public static PrometheusServer start(DebianPackage debian, Path folder, Path configuration) {
        PrometheusServer server = new PrometheusServer(
                debian.program("usr/bin/prometheus"), folder.toAbsolutePath(), configuration.toAbsolutePath());
        server.start();
        return server;
    }

    /** The URL of its HTTP interface, without a trailing slash. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    protected void prepare() {}

    @Override
    protected List<String> command() {
        return List.of(
                program.toString(),
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + folder().resolve("data"),
                "--web.listen-address=127.0.0.1:" + port,
                "--log.level=warn");
    }

    @Override
    protected void probe() throws IOException, InterruptedException {
        HttpRequest ready = HttpRequest.newBuilder(URI.create(url() + "/-/ready"))
                .timeout(PROBE)
                .build();
        int status = http.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != 200) {
            throw new IOException("/-/ready has status " + status);
        }
    }

    /** {@link #stop()}. */
    @Override
    public void close() {
        stop();
    }
}
