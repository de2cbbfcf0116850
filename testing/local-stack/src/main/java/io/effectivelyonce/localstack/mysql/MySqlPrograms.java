package io.effectivelyonce.localstack.mysql;

import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.CondaPackage;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.ServerProcess;
import io.effectivelyonce.localstack.server.SharedFolderCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The server program of MySQL from conda-forge, or of MariaDB from Debian.
 *
 * @param loader the beginning of the command, if the program can't be started by itself
 * @param server the program, in a subfolder of the installation
 * @param environment the environment variables that it needs
 * @param template the data folder that all servers copy, because creating one takes seconds
 */
record MySqlPrograms(
        MySqlVersion version, List<String> loader, Path server, Map<String, String> environment, Path template) {
    private static final String MARIADB_PACKAGE = "mariadb-server-core";
    private static final String MARIADB = "usr/sbin/mariadbd";
    private static final Path INSTALLED_MARIADB = Path.of("/", MARIADB);
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /**
     * Creates MariaDB's system tables; {@code mariadb-install-db} would need two more packages. {@code $0} is the
     * installation, where the names begin with mysql or mariadb, depending on the version. The other arguments are the
     * server's command.
     */
    private static final String BOOTSTRAP = """
            {
              echo 'CREATE DATABASE mysql;'
              echo 'USE mysql;'
              for part in system_tables performance_tables system_tables_data; do cat "$0"/share/m*/m*_$part.sql; done
            } | "$@" --bootstrap
            """;

    /** Installs the program if necessary. */
    static synchronized MySqlPrograms of(BuildLayout layout, MySqlVersion version) throws IOException {
        if (!version.isAvailable()) {
            throw new IOException(version.missing());
        }
        Optional<CondaPackage> conda = version.conda();
        if (conda.isPresent()) {
            Path home = conda.get().folder();
            return new MySqlPrograms(version, List.of(), home.resolve("bin/mysqld"), Map.of(), Path.of(home + "-data"));
        }
        Path debian = Files.createDirectories(layout.programs("debian"));
        if (version == MySqlVersion.MARIADB_11_8) {
            DebianPackage unpacked = mariaDb11().orElseThrow();
            return new MySqlPrograms(
                    version,
                    unpacked.loader(),
                    unpacked.program(MARIADB),
                    Map.of(),
                    debian.resolve("mariadb-11.8-data"));
        }
        Path template = debian.resolve("mariadb-data");
        if (Files.isExecutable(INSTALLED_MARIADB)) {
            return new MySqlPrograms(version, List.of(), INSTALLED_MARIADB, Map.of(), template);
        }
        DebianPackage unpacked = DebianPackage.named(MARIADB_PACKAGE).orElseThrow();
        return new MySqlPrograms(version, List.of(), unpacked.program(MARIADB), unpacked.environment(), template);
    }

    static boolean hasMariaDb(MySqlVersion version) {
        if (version == MySqlVersion.MARIADB_11_8) {
            return mariaDb11().isPresent();
        }
        return Files.isExecutable(INSTALLED_MARIADB)
                || DebianPackage.named(MARIADB_PACKAGE).isPresent();
    }

    private static Optional<DebianPackage> mariaDb11() {
        return DebianPackage.ofRelease(MARIADB_PACKAGE, "trixie", "resolute");
    }

    /** The beginning of every command on this data folder. Later options override earlier ones. */
    List<String> command(Path data) {
        List<String> command = new ArrayList<>(loader);
        command.addAll(List.of(server.toString(), "--no-defaults"));
        command.addAll(List.of("--basedir=" + home(), "--datadir=" + data));
        // a starting server deletes the temporary files of all others in the same folder
        command.add("--tmpdir=" + data);
        // the server runs as root only if it is told to, and ignores this for other users
        command.add("--user=root");
        // A small redo log makes the copy cheap. The X protocol would listen on a fixed port.
        command.addAll(
                version.isMariaDb()
                        ? List.of("--innodb_log_file_size=16M")
                        : List.of("--innodb_redo_log_capacity=32M", "--mysqlx=OFF"));
        return command;
    }

    /** Creates a data folder, which appears only when it is complete. Its user root has no password yet. */
    void createData(Path data, Path log) throws IOException {
        Path draft = data.resolveSibling("draft");
        Folders.delete(draft);
        Folders.copy(SharedFolderCache.folder(template, folder -> initialize(folder, log)), draft);
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwx------"));
        removeServerUuid(draft);
        Files.move(draft, data, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Lets a copy of MySQL's data get a UUID of its own, which replication requires. */
    static void removeServerUuid(Path data) throws IOException {
        Files.deleteIfExists(data.resolve("auto.cnf"));
    }

    private void initialize(Path data, Path log) throws IOException {
        List<String> command = command(data);
        if (version.isMariaDb()) {
            command.addAll(0, List.of("sh", "-c", BOOTSTRAP, home().toString()));
        } else {
            command.add("--initialize-insecure");
        }
        ServerProcess.run(command, environment, data, log, LIMIT);
    }

    private Path home() {
        return server.getParent().getParent();
    }
}
