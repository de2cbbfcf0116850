package io.effectivelyonce.jdbc.integration.connections;

import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.postgres.PgBouncerServer;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** A real PgBouncer in front of a server. If it isn't installed, the test is skipped with a message. */
public final class PgBouncer implements AutoCloseable {
    private final Path folder;
    private final PgBouncerServer server;

    private PgBouncer(Path folder, PgBouncerServer server) {
        this.folder = folder;
        this.server = server;
    }

    /** Starts one that assigns server connections per transaction, in turn, and doesn't track prepared statements. */
    public static PgBouncer before(PostgresServer server) {
        return before(server, "transaction");
    }

    /** Starts one with another {@code pool_mode}. */
    static PgBouncer before(PostgresServer server, String mode) {
        try {
            Path folder = Files.createTempDirectory("pgbouncer");
            Optional<PgBouncerServer> pooler = PgBouncerServer.before(server, folder, mode);
            Prerequisites.require(pooler.isPresent(), "PgBouncer could not be installed with Debian's tools");
            return new PgBouncer(folder, pooler.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restarts it, which ends all connections. The role can then connect with this password. */
    void restartWith(String role, String password) {
        server.restartWith(role, password);
    }

    public String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + server.port() + "/" + database;
    }

    @Override
    public void close() {
        server.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
