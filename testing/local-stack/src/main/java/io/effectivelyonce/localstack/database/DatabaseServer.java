package io.effectivelyonce.localstack.database;

import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A server of SQL databases, with a superuser whose password is generated. */
public abstract class DatabaseServer extends AbstractServer {
    private final int port = Ports.free();
    private final String user;
    private final Map<String, Database> databases = new ConcurrentHashMap<>();
    private volatile String password;

    protected DatabaseServer(String name, Path stack, String user) {
        super(name, stack);
        this.user = user;
    }

    /** The host that clients connect to. */
    public String host() {
        return "127.0.0.1";
    }

    /** The port that clients connect to. */
    public int port() {
        return port;
    }

    /** The superuser. */
    public String user() {
        return user;
    }

    /**
     * The superuser's password, which is generated for each data folder.
     *
     * @throws IllegalStateException before the first start
     */
    public String password() {
        if (password == null) {
            throw new IllegalStateException("The password of " + name() + " is generated at the first start");
        }
        return password;
    }

    /** A database of this server, which is created if it doesn't exist. */
    public Database database(String name) {
        return databases.computeIfAbsent(name, missing -> {
            create(missing);
            return new Database(this, missing);
        });
    }

    /**
     * Drops a database, and returns whether that worked. The server refuses if a session or a replication slot holds on
     * to the database.
     */
    public boolean drop(String name) {
        try (Connection connection = connectToServer();
                Statement statement = connection.createStatement()) {
            statement.execute(dropStatement(name));
            databases.remove(name);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    /** The SQL that drops a database without a long wait for its sessions. */
    protected abstract String dropStatement(String database);

    /** The JDBC URL of a database at this port, which may be that of a proxy. It has no options, user or password. */
    public abstract String jdbcUrl(int port, String database);

    /** Starts a standby of this running server, with this name for its folder and its log. */
    public abstract Standby startStandby(String name) throws IOException, SQLException;

    /** A connection that needs none of the tests' databases. */
    protected abstract Connection connectToServer() throws SQLException;

    /** Creates a database unless it exists. */
    protected abstract void create(String database);

    protected abstract Connection connect(String database) throws SQLException;

    public final Path data() {
        return folder().resolve("data");
    }

    /** Reads the password, after generating it if there are no data yet, and returns its file. */
    protected final Path preparePassword() throws IOException {
        Path secret = folder().resolve("password");
        if (!Files.exists(data())) {
            byte[] bytes = new byte[16];
            new SecureRandom().nextBytes(bytes);
            writePrivately(secret, HexFormat.of().formatHex(bytes));
        }
        password = Files.readString(secret);
        return secret;
    }

    protected static void writePrivately(Path file, String text) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, text);
    }
}
