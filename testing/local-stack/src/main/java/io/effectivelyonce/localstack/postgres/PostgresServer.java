package io.effectivelyonce.localstack.postgres;

import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.DatabaseServer;
import io.effectivelyonce.localstack.database.Standby;
import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.ServerFailedException;
import io.effectivelyonce.localstack.server.ServerProcess;
import io.effectivelyonce.localstack.server.Signal;
import io.effectivelyonce.localstack.server.UnprivilegedUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * A PostgreSQL server with logical decoding ({@code wal_level=logical}). {@code fsync} and {@code synchronous_commit}
 * are on by default, so committed data survive {@link #kill()}. Clients need a password (SCRAM).
 */
public final class PostgresServer extends DatabaseServer {
    /** The default name. */
    public static final String NAME = "postgres";

    private static final String USER = "postgres";
    private static final String SERVICE_DATABASE = "postgres";
    private static final int FIRST_WITH_STRATEGIES = 15;
    private static final String DUPLICATE_DATABASE = "42P04";

    /** Objects that exist in a new server have lower ids. */
    private static final int FIRST_ADDED_OID = 16_384;

    /** Finds the changes to a server that {@link #reset} doesn't undo. */
    private static final String UNUSUAL_STATE = """
            SELECT 1 FROM pg_file_settings WHERE sourcefile LIKE '%.auto.conf'
            UNION SELECT 1 FROM pg_replication_slots
            UNION SELECT 1 FROM pg_tablespace WHERE spcname NOT LIKE 'pg%'""";

    private final BuildLayout layout;
    private final Path stack;
    private final Optional<String> version;
    private final Map<String, String> settings;
    private UnprivilegedUser unprivileged;
    private PostgresPrograms programs;

    public PostgresServer(String name, BuildLayout layout, Path stack, PostgresSettings requested) {
        this(name, layout, stack, requested.version(), requested.settings());
    }

    private PostgresServer(
            String name, BuildLayout layout, Path stack, Optional<String> version, Map<String, String> requested) {
        super(name, stack, USER);
        this.layout = layout;
        this.stack = stack;
        this.version = version;
        this.settings = new LinkedHashMap<>();
        settings.put("listen_addresses", "127.0.0.1");
        // only TCP, because the path of a Unix socket in a deep folder can be too long
        settings.put("unix_socket_directories", "");
        // Debezium demands it.
        settings.put("wal_level", "logical");
        // The default is the machine's zone, and results must be the same on every machine.
        settings.put("timezone", "UTC");
        settings.put("log_timezone", "UTC");
        settings.putAll(requested);
        settings.put("port", Integer.toString(port()));
    }

    /** Whether a server of exactly this version can be started on this machine, which requires {@code micromamba}. */
    public static boolean isAvailable(String version) {
        return PostgresPrograms.isAvailable(BuildLayout.find(), version);
    }

    @Override
    protected void create(String name) {
        // This database always exists, and a server that a test has made read-only would refuse the statement.
        if (name.equals(SERVICE_DATABASE)) {
            return;
        }
        try (Connection connection = connect(SERVICE_DATABASE);
                Statement statement = connection.createStatement()) {
            // copying the files is half the work, unless its checkpoints have to wait for the disk
            boolean copy = programs.major() >= FIRST_WITH_STRATEGIES && "off".equals(settings.get("fsync"));
            statement.execute(
                    "create database " + statement.enquoteIdentifier(name, true) + (copy ? " strategy file_copy" : ""));
        } catch (SQLException e) {
            if (!DUPLICATE_DATABASE.equals(e.getSQLState())) {
                throw new ServerFailedException("Database " + name + " could not be created", log(), e);
            }
        }
    }

    @Override
    protected String dropStatement(String database) {
        return "DROP DATABASE IF EXISTS \"" + database + "\" WITH (FORCE)";
    }

    /**
     * Removes the databases and roles that clients have added, and empties the log. Returns false if the server isn't
     * as new afterwards.
     */
    public boolean reset() {
        Database service = database(SERVICE_DATABASE);
        try {
            if (!service.rows(UNUSUAL_STATE).isEmpty()
                    || !service.rows("SELECT datname FROM pg_database WHERE oid >= " + FIRST_ADDED_OID).stream()
                            .allMatch(this::drop)) {
                return false;
            }
            service.run(
                    service.rows("SELECT 'DROP ROLE ' || oid::regrole FROM pg_roles WHERE oid >= " + FIRST_ADDED_OID)
                            .toArray(String[]::new));
            boolean asNew = service.rows("SELECT 1 FROM pg_db_role_setting").isEmpty();
            service.disconnect();
            clearLog();
            return asNew;
        } catch (SQLException e) {
            return false;
        }
    }

    /** Empties the log. The server goes on appending to the same file. */
    public void clearLog() {
        try {
            Files.write(log(), new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Creates another server from a copy of this one's data: a standby that gets no further changes, until it is
     * promoted ({@code pg_promote()}). It has the same password and settings, and is not part of the stack: the caller
     * starts and stops it.
     *
     * @param name the name of the new server, its folder and its log
     * @throws IllegalStateException if this server is running, because its files may be changing
     */
    public PostgresServer standby(String name) {
        if (isRunning()) {
            throw new IllegalStateException(name() + " must be stopped before its data can be copied");
        }
        PostgresServer standby = new PostgresServer(name, layout, stack, version, settings);
        try {
            Folders.copy(folder(), standby.folder());
            Files.createFile(standby.data().resolve("standby.signal"));
        } catch (IOException e) {
            throw new ServerFailedException("The data of " + name() + " could not be copied", standby.log(), e);
        }
        return standby;
    }

    @Override
    public Standby startStandby(String name) throws IOException {
        PostgresServer standby = new PostgresServer(name, layout, stack, version, settings);
        Files.createDirectories(standby.folder());
        writePrivately(standby.folder().resolve("password"), password());
        unprivileged.giveFolder(standby.folder());
        List<String> command = new ArrayList<>(unprivileged.prefix());
        command.addAll(List.of(
                programs.program("pg_basebackup"), "--pgdata", standby.data().toString()));
        command.addAll(List.of("--write-recovery-conf", "--checkpoint=fast", "--no-sync", "--no-manifest"));
        ServerProcess.run(command, clientEnvironment(), standby.folder(), standby.log(), Duration.ofMinutes(3));
        standby.start();
        return new PostgresStandby(this, standby);
    }

    @Override
    protected Connection connectToServer() throws SQLException {
        return connect(SERVICE_DATABASE);
    }

    private Map<String, String> clientEnvironment() {
        Map<String, String> environment = new HashMap<>(programs.environment());
        environment.putAll(
                Map.of("PGHOST", host(), "PGPORT", Integer.toString(port()), "PGUSER", USER, "PGPASSWORD", password()));
        return environment;
    }

    /**
     * Gives another database of this server the schema of one, with {@code pg_dump --schema-only}. The role owns what
     * is created.
     */
    public void copySchema(Database from, Database to, String role) throws IOException {
        String dump = folder().resolve(to.name() + ".dump").toString();
        runClient("pg_dump", "--schema-only", "--format=custom", "--file", dump, from.name());
        runClient("pg_restore", "--no-owner", "--role", role, "--dbname", to.name(), dump);
    }

    /** Writes a backup of the database with {@code pg_dump}, and returns its file. */
    public Path dump(Database database) throws IOException {
        Path dump = folder().resolve(database.name() + "-" + UUID.randomUUID() + ".dump");
        runClient("pg_dump", "--format=custom", "--file", dump.toString(), database.name());
        return dump;
    }

    /** Replaces the database by a backup. Its clients lose their connections, and never see a part of the backup. */
    public void restore(Database database, Path dump) throws IOException, SQLException {
        String draft = database.name() + "_restored";
        try (Connection connection = connect("postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + draft);
            runClient("pg_restore", "--single-transaction", "--dbname", draft, dump.toString());
            statement.execute("drop database if exists " + database.name() + " with (force)");
            statement.execute("alter database " + draft + " rename to " + database.name());
        }
    }

    /** Runs one of PostgreSQL's client programs, such as {@code pg_restore}, against this server. */
    public void runClient(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(programs.program(program)));
        command.addAll(List.of(arguments));
        ServerProcess.run(
                command, clientEnvironment(), folder(), folder().resolve("pg_dump.log"), Duration.ofMinutes(3));
    }

    /** Ends all sessions at once, so that the next start has to run recovery ({@code immediate} shutdown). */
    public void stopImmediately() {
        end(Signal.QUIT);
    }

    @Override
    public String jdbcUrl(int port, String database) {
        return "jdbc:postgresql://" + host() + ":" + port + "/" + database;
    }

    @Override
    protected Connection connect(String database) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", USER);
        properties.setProperty("password", password());
        // a frozen server accepts the connection but doesn't respond
        properties.setProperty("loginTimeout", "60");
        return DriverManager.getConnection(jdbcUrl(port(), database), properties);
    }

    @Override
    protected void prepare() throws IOException {
        if (programs == null) {
            programs = PostgresPrograms.of(layout, version);
            unprivileged = UnprivilegedUser.here();
            unprivileged.mustReach(programs.home());
        }
        boolean first = !Files.exists(data());
        Path secret = preparePassword();
        unprivileged.giveFolder(folder());
        if (first) {
            new PostgresData(programs, unprivileged, log()).create(data(), USER, secret);
        }
    }

    @Override
    protected List<String> command() {
        List<String> command = new ArrayList<>(unprivileged.prefix());
        command.addAll(List.of(programs.program("postgres"), "-D", data().toString()));
        settings.forEach((name, value) -> command.addAll(List.of("-c", name + "=" + value)));
        return command;
    }

    @Override
    protected Map<String, String> environment() {
        return programs.environment();
    }

    /** Requests a fast shutdown. SIGTERM would request a smart one, which waits for clients to disconnect. */
    @Override
    protected Signal shutdownSignal() {
        return Signal.INT;
    }

    @Override
    protected void probe() throws SQLException {
        connect(SERVICE_DATABASE).close();
    }
}
