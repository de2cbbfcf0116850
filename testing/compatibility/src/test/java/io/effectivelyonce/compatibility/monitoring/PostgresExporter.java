package io.effectivelyonce.compatibility.monitoring;

import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Prometheus' exporter for PostgreSQL, from Debian's package. */
final class PostgresExporter extends AbstractServer implements AutoCloseable {
    static final String PACKAGE = "prometheus-postgres-exporter";

    private final Path program;
    private final String database;
    private final int port = Ports.free();

    /** @param database the URI with which it connects */
    PostgresExporter(DebianPackage debian, Path folder, String database) {
        super("postgres-exporter", folder);
        this.program = debian.program("usr/bin/" + PACKAGE);
        this.database = database;
    }

    /** The address that Prometheus scrapes. */
    String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    protected void prepare() {}

    @Override
    protected List<String> command() {
        return List.of(program.toString(), "--web.listen-address=" + address());
    }

    @Override
    protected Map<String, String> environment() {
        return Map.of("DATA_SOURCE_NAME", database);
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
