package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.CondaPackage;
import io.effectivelyonce.localstack.server.DebianPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers, programs and variables that the commands of the manual need. Both {@code bin/stack} and the test of the
 * guides start this stack. It has MariaDB and Mailpit only on a system that can get them, because each of these servers
 * is needed by just one guide.
 */
public record ManualStack(Pipeline pipeline, SchemaRegistry registry, Optional<Mailpit> mailpit)
        implements AutoCloseable {
    private static final String MARIADB_CLIENT = "usr/bin/mariadb";

    /** Starts the stack with its data in the folder, and writes {@link #variablesFile}. */
    public static ManualStack start(Checkout checkout, Path folder) throws IOException, SQLException {
        Optional<Mailpit> mailpit = Mailpit.startIfAvailable(folder.resolve("servers"));
        try {
            return start(checkout, folder, mailpit);
        } catch (IOException | SQLException | RuntimeException e) {
            mailpit.ifPresent(Mailpit::close);
            throw e;
        }
    }

    private static ManualStack start(Checkout checkout, Path folder, Optional<Mailpit> mailpit)
            throws IOException, SQLException {
        boolean withMariaDb = MySqlVersion.MARIADB.isAvailable();
        Path avro = AvroPlugin.in(checkout, folder);
        Pipeline pipeline = Pipeline.start(
                checkout,
                folder.resolve("servers"),
                // No other worker could take over, so this one should keep its tasks if the machine stalls.
                worker -> {
                    worker.log4j().plugin(avro).longTimeouts();
                    mailpit.ifPresent(server -> server.variables().forEach(worker::env));
                },
                plan -> {
                    if (withMariaDb) {
                        plan.mysql(MySqlVersion.MARIADB);
                    }
                });
        ManualStack stack = new ManualStack(pipeline, new SchemaRegistry(), mailpit);
        try {
            pipeline.createQueues();
            // The CLI looks for Kafka's transforms where an installation has them, beside the configuration's folder.
            Files.createSymbolicLink(
                    folder.resolve("servers/libs"),
                    pipeline.stack().connect().lib().toAbsolutePath());
            stack.writeShellFiles(checkout, folder.toAbsolutePath(), withMariaDb);
            return stack;
        } catch (IOException | RuntimeException e) {
            stack.close();
            throw e;
        }
    }

    /** The file with the shell commands that set the manual's variables and put its programs on the PATH. */
    public static Path variablesFile(Path folder) {
        return folder.resolve("env.sh");
    }

    private void writeShellFiles(Checkout checkout, Path folder, boolean withMariaDb) throws IOException {
        Path bin = folder.resolve("bin");
        KafkaScripts.write(checkout, bin);
        Path cli = checkout.cli();
        writeLauncher(bin, cli, pipeline.stack().connect().commandEnvironment());
        Path functions = cli.resolveSibling("effectively-once-functions.sh");
        Files.writeString(bin.resolve(functions.getFileName()), Files.readString(functions));

        Map<String, String> variables = StackState.Running.of(pipeline, mailpit).variables();
        variables.put("REGISTRY_URL", registry.url());
        if (withMariaDb) {
            MySqlServer server = pipeline.stack().mysql();
            variables.put("MYSQL", server.host() + ":" + server.port());
            writeClientLauncher(bin, server);
        }
        Files.writeString(
                variablesFile(folder),
                exports(variables) + "export PATH=" + KafkaScripts.quoted(bin.toString()) + ":\"$PATH\"\n");
    }

    /**
     * Writes a launcher for the server's own client, {@code mariadb} or {@code mysql}. The clients have no variable for
     * the user, so the launcher logs in as the server's administrator.
     */
    public static void writeClientLauncher(Path bin, MySqlServer server) throws IOException {
        Path options = Files.writeString(
                bin.resolve("mariadb.cnf"),
                "[client]\nprotocol=tcp\nhost=%s\nport=%s\nuser=%s\npassword=%s\n"
                        .formatted(server.host(), server.port(), server.user(), server.password()));
        Files.setPosixFilePermissions(options, PosixFilePermissions.fromString("rw-------"));
        String login = "--defaults-file=" + options;
        if (server.version() != MySqlVersion.MARIADB) {
            writeLauncher(
                    bin, CondaPackage.named("mysql-client", "8.4").folder().resolve("bin/mysql"), Map.of(), login);
            return;
        }
        Path installed = Path.of("/", MARIADB_CLIENT);
        Optional<DebianPackage> unpacked =
                Files.isExecutable(installed) ? Optional.empty() : DebianPackage.named("mariadb-client-core");
        if (unpacked.isPresent()) {
            writeLauncher(
                    bin, unpacked.get().program(MARIADB_CLIENT), unpacked.get().environment(), login);
        } else {
            writeLauncher(bin, installed, Map.of(), login);
        }
    }

    /** Writes a script with the program's name, which runs it with these variables and first arguments. */
    private static void writeLauncher(Path bin, Path program, Map<String, String> variables, String... arguments)
            throws IOException {
        String command = Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .map(KafkaScripts::quoted)
                .collect(Collectors.joining(" "));
        Path script = Files.writeString(
                bin.resolve(program.getFileName()),
                "#!/bin/sh\n" + exports(variables) + "exec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    private static String exports(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(variable -> "export " + variable.getKey() + "=" + KafkaScripts.quoted(variable.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        try (registry) {
            pipeline.close();
        } finally {
            mailpit.ifPresent(Mailpit::close);
        }
    }
}
