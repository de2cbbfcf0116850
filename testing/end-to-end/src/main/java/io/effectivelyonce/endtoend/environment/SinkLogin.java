package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PgBouncerServer;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;

/**
 * The database role of the sink of business tables. The workers read its password from a file, which a rotation changes
 * while they run.
 */
public final class SinkLogin {
    private static final String ROLE = "business_sink";

    private static final String KEY = "password";

    private final PostgresServer server;
    private final Database business;
    private final Path file;
    private String password;

    /** Creates the role with all privileges on the existing tables. */
    SinkLogin(PostgresServer server, Database business, Path folder) throws SQLException {
        this.server = server;
        this.business = business;
        this.file = folder.resolve("sink-login.properties");
        business.run(
                "create role " + ROLE + " login",
                "grant all on schema public to " + ROLE,
                "grant all on all tables in schema public to " + ROLE);
        rotate();
        publish();
    }

    /** The options that make a sink log in with this role. */
    Map<String, String> options() {
        return Map.of("connection.user", ROLE, "connection.password", "${file:" + file + ":" + KEY + "}");
    }

    /** Starts a pooler in front of the server that accepts the current password. */
    public PgBouncerServer startPooler() {
        PgBouncerServer pooler =
                PgBouncerServer.before(server, file.getParent(), "transaction").orElseThrow();
        admitTo(pooler);
        return pooler;
    }

    /** Restarts the pooler with the current password, which closes all connections. */
    public void admitTo(PgBouncerServer pooler) {
        pooler.restartWith(ROLE, password);
    }

    /** Gives the role a new password, which the workers can't read until {@link #publish}. */
    public void rotate() {
        password = UUID.randomUUID().toString();
        try {
            business.run("alter role " + ROLE + " password '" + password + "'");
        } catch (SQLException e) {
            throw new IllegalStateException("The password could not be rotated", e);
        }
    }

    /** Writes the current password to the file that the workers read. */
    public void publish() {
        Path draft = file.resolveSibling("sink-login.draft");
        try {
            Files.writeString(draft, KEY + "=" + password);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("The password could not be published", e);
        }
    }
}
