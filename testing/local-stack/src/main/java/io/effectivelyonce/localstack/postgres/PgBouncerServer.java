package io.effectivelyonce.localstack.postgres;

import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.localstack.server.UnprivilegedUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A PgBouncer in front of a PostgreSQL server that doesn't track prepared statements. */
public final class PgBouncerServer extends AbstractServer implements AutoCloseable {
    private static final String NAME = "pgbouncer";
    private static final List<Path> INSTALLED = List.of(Path.of("/usr/sbin/pgbouncer"), Path.of("/usr/bin/pgbouncer"));
    private static final Pattern VERSION = Pattern.compile("PgBouncer 1\\.(\\d+)");
    /** The first 1.x that can track prepared statements, which is turned off here. */
    private static final int FIRST_TRACKING = 21;

    private final Program program;
    private final PostgresServer server;
    private final String mode;
    private final int port = Ports.free();
    private final Map<String, String> passwords = new LinkedHashMap<>();
    private UnprivilegedUser unprivileged;

    private PgBouncerServer(Program program, PostgresServer server, Path folder, String mode) {
        super(NAME, folder);
        this.program = program;
        this.server = server;
        this.mode = mode;
        passwords.put(server.user(), server.password());
    }

    private record Program(Path path, Map<String, String> environment) {}

    /**
     * Starts a PgBouncer; empty if the program is neither installed nor available through Debian's tools.
     *
     * @param folder the folder for its files and its log
     * @param mode how long a client keeps a server connection: {@code session}, {@code transaction} or
     *     {@code statement}
     */
    public static Optional<PgBouncerServer> before(PostgresServer server, Path folder, String mode) {
        Optional<PgBouncerServer> pooler =
                program().map(program -> new PgBouncerServer(program, server, folder.toAbsolutePath(), mode));
        pooler.ifPresent(PgBouncerServer::start);
        return pooler;
    }

    /** Whether {@link #before} can start a PgBouncer on this machine. */
    public static boolean isAvailable() {
        return program().isPresent();
    }

    private static Optional<Program> program() {
        Optional<Path> installed =
                INSTALLED.stream().filter(Files::isExecutable).findFirst();
        if (installed.isPresent()) {
            return installed.map(path -> new Program(path, Map.of()));
        }
        return DebianPackage.named(NAME).map(PgBouncerServer::unpacked);
    }

    private static Program unpacked(DebianPackage debian) {
        try {
            return new Program(debian.program("usr/sbin/pgbouncer"), debian.environment());
        } catch (IOException e) {
            throw new IllegalStateException("The libraries of PgBouncer can't be listed", e);
        }
    }

    /** The port for clients. */
    public int port() {
        return port;
    }

    /** Restarts the pooler, which closes all connections. After that the role can log in only with this password. */
    public void restartWith(String role, String password) {
        passwords.put(role, password);
        kill();
        start();
    }

    @Override
    protected void prepare() throws IOException {
        List<String> users = new ArrayList<>();
        passwords.forEach((role, password) -> users.add("\"" + role + "\" \"" + password + "\""));
        Files.write(folder().resolve("users"), users);
        Files.write(
                folder().resolve("pgbouncer.ini"),
                List.of(
                        "[databases]",
                        "* = host=" + server.host() + " port=" + server.port(),
                        "[pgbouncer]",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + port,
                        "unix_socket_dir =",
                        "auth_type = scram-sha-256",
                        "auth_file = " + folder().resolve("users"),
                        "pool_mode = " + mode,
                        // Older versions can't track statements, and results must be the same with every version.
                        tracksStatements() ? "max_prepared_statements = 0" : "",
                        // After a login that the server has refused, the next one would wait for 15 seconds.
                        "server_login_retry = 1",
                        // With these two, even a single client changes its server connection, as it does under load.
                        "default_pool_size = 3",
                        "server_round_robin = 1"));
        unprivileged = UnprivilegedUser.here();
        unprivileged.giveFolder(folder());
    }

    private boolean tracksStatements() throws IOException {
        ProcessBuilder versionCommand =
                new ProcessBuilder(program.path().toString(), "--version").redirectErrorStream(true);
        versionCommand.environment().putAll(program.environment());
        String output = new String(versionCommand.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher version = VERSION.matcher(output);
        return version.find() && Integer.parseInt(version.group(1)) >= FIRST_TRACKING;
    }

    @Override
    protected List<String> command() {
        // PgBouncer refuses to run as root
        List<String> command = new ArrayList<>(unprivileged.prefix());
        command.addAll(List.of(
                program.path().toString(), folder().resolve("pgbouncer.ini").toString()));
        return command;
    }

    @Override
    protected Map<String, String> environment() {
        return program.environment();
    }

    @Override
    protected void probe() throws IOException {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    /** {@link #kill()}: a graceful shutdown would wait for connected clients. */
    @Override
    public void close() {
        kill();
    }
}
