package io.effectivelyonce.compatibility.monitoring;

import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The manual's cron job, and the node exporter that serves its file. A test runs the job in place of cron. */
final class StatusJob extends AbstractServer implements AutoCloseable {
    static final String PACKAGE = "prometheus-node-exporter";

    private static final Path CLI =
            Path.of(System.getProperty("project.root"), "cli/target/unpacked/bin/effectively-once");

    private final Path program;
    private final int port = Ports.free();

    StatusJob(DebianPackage debian, Path folder) {
        super("node-exporter", folder);
        this.program = debian.program("usr/bin/" + PACKAGE);
    }

    /** The address that Prometheus scrapes. */
    String address() {
        return "127.0.0.1:" + port;
    }

    /**
     * Runs {@code status} on the worker's machine. Like the cron job, it keeps the output whatever the exit code is.
     */
    void run(ConnectWorker worker) throws IOException, InterruptedException {
        Path draft = folder().resolve("effectively-once.new");
        ProcessBuilder status = new ProcessBuilder(CLI.toString(), "status", "--prometheus")
                .redirectOutput(draft.toFile())
                .redirectError(Redirect.appendTo(log().toFile()));
        status.environment().putAll(worker.commandEnvironment());
        Process process = status.start();
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new AssertionError("status doesn't end; see " + log());
        }
        Files.move(draft, folder().resolve("effectively-once.prom"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    protected void prepare() {}

    @Override
    protected List<String> command() {
        return List.of(
                program.toString(),
                "--web.listen-address=" + address(),
                "--collector.disable-defaults",
                "--collector.textfile",
                "--collector.textfile.directory=" + folder());
    }

    @Override
    protected void probe() throws IOException {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    @Override
    public void close() {
        stop();
    }
}
