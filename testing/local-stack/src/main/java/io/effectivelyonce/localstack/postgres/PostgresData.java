package io.effectivelyonce.localstack.postgres;

import io.effectivelyonce.localstack.server.Folders;
import io.effectivelyonce.localstack.server.ServerProcess;
import io.effectivelyonce.localstack.server.SharedFolderCache;
import io.effectivelyonce.localstack.server.UnprivilegedUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates data folders for new servers. {@code initdb} takes more than a second of processor time, so it runs only
 * once. Each server gets a copy of the result, with its own password.
 */
record PostgresData(PostgresPrograms programs, UnprivilegedUser unprivileged, Path log) {
    private static final int FIRST_WITH_SCRAM_ITERATIONS = 16;
    private static final int FIRST_WITH_BUILTIN_LOCALES = 17;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** {@code $0} is the file with the password; the other arguments are the command that reads SQL. */
    private static final String CHANGE_PASSWORD =
            "read -r password <\"$0\"; echo \"ALTER ROLE CURRENT_USER PASSWORD '$password'\" | \"$@\"";

    /**
     * Creates a data folder with one user.
     *
     * @param data the folder, which appears only when it is complete
     * @param secret the file with the user's password
     */
    void create(Path data, String user, Path secret) throws IOException {
        Path draft = data.resolveSibling("draft");
        Folders.delete(draft);
        Folders.copy(SharedFolderCache.folder(programs.template(), folder -> initdb(folder, user, secret)), draft);
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwx------"));
        unprivileged.giveFolder(draft);
        changePassword(draft, secret);
        Files.move(draft, data, StandardCopyOption.ATOMIC_MOVE);
    }

    private void initdb(Path folder, String user, Path secret) throws IOException {
        unprivileged.giveFolder(folder);
        List<String> command = command("initdb");
        command.addAll(List.of("-D", folder.toString(), "-U", user, "--pwfile=" + secret, "-A", "scram-sha-256"));
        // The default is the machine's locale, and results must be the same on every machine.
        command.addAll(List.of("-E", "UTF8", "--locale=C", "--no-sync"));
        if (programs.major() >= FIRST_WITH_SCRAM_ITERATIONS) {
            // More iterations protect weak passwords, which these aren't, and would cost about 20 ms per connection.
            command.addAll(List.of("-c", "scram_iterations=1"));
        }
        if (programs.major() >= FIRST_WITH_BUILTIN_LOCALES) {
            // it supports the letters of all languages, and has the same sort order on every system
            command.addAll(List.of("--locale-provider=builtin", "--builtin-locale=C.UTF-8"));
        }
        ServerProcess.run(command, programs.environment(), folder, log, LIMIT);
    }

    /** Uses the server's single-user mode, which requires no password. */
    private void changePassword(Path data, Path secret) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", CHANGE_PASSWORD, secret.toString()));
        command.addAll(command("postgres"));
        command.addAll(List.of("--single", "-D", data.toString(), "-c", "fsync=off", "postgres"));
        ServerProcess.run(command, programs.environment(), data, log, LIMIT);
    }

    private List<String> command(String program) {
        List<String> command = new ArrayList<>(unprivileged.prefix());
        command.add(programs.program(program));
        return command;
    }
}
