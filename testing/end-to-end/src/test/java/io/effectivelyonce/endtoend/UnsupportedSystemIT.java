package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands in bin with a {@code uname} that names another system. */
@Execution(ExecutionMode.CONCURRENT)
class UnsupportedSystemIT {
    private static final List<String> WITHOUT_SERVERS = List.of("effectively-once", "simulate", "site");
    private static final ProgramOutput WENT_ON = new ProgramOutput(0, "went on\n");

    /** The lines that may precede the check. Bash 3.2 runs these, but not all that follow. */
    private static final int LINES_UP_TO_THE_CHECK = 4;

    private final Path bin = Checkout.find().root().resolve("bin");

    @TempDir
    private Path folder;

    private List<String> commands;

    /** Copies only the first lines of each command, so that one without the check builds and starts nothing. */
    @BeforeEach
    void copyCommands() throws IOException {
        try (Stream<Path> files = Files.list(bin)) {
            commands = files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .filter(name -> !name.contains("."))
                    .toList();
        }
        assertThat(commands).contains("demo", "stack");
        Files.createDirectories(folder.resolve("bin/lib"));
        Files.copy(bin.resolve("lib/system.sh"), folder.resolve("bin/lib/system.sh"));
        for (String command : commands) {
            List<String> first = Files.readAllLines(bin.resolve(command)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .limit(LINES_UP_TO_THE_CHECK)
                    .toList();
            Files.writeString(folder.resolve("bin").resolve(command), String.join("\n", first) + "\necho went on\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MINGW64_NT-10.0-26100", "MSYS_NT-10.0-26100", "CYGWIN_NT-10.0-26100", "FreeBSD"})
    void stopsEveryCommand(String system) throws Exception {
        replaceProgram("uname", "echo " + system);

        for (String command : commands) {
            assertStops(command, system);
        }
    }

    @Test
    void stopsCommandsWithServersOnMacOs() throws Exception {
        replaceProgram("uname", "echo Darwin");

        for (String command : commands) {
            if (WITHOUT_SERVERS.contains(command)) {
                assertThat(run(command)).as(command).isEqualTo(WENT_ON);
            } else {
                assertStops(command, "Darwin");
            }
        }
    }

    @Test
    void stopsTheDemoOnAlpine() throws Exception {
        replaceProgram("ldd", "echo 'musl libc (aarch64)' >&2; exit 1");

        assertStops("demo", "Linux with musl");
    }

    @Test
    void stopsNothingOnLinux() throws Exception {
        for (String command : commands) {
            assertThat(run(command)).as(command).isEqualTo(WENT_ON);
        }
    }

    private void assertStops(String command, String system) throws IOException, InterruptedException {
        ProgramOutput output = run(command);

        assertThat(output.text())
                .startsWith("bin/" + command + " needs Linux")
                .contains("this system is " + system, "development container", "WSL2");
        assertThat(output.code()).as(command).isEqualTo(3);
    }

    private void replaceProgram(String name, String script) throws IOException {
        Path program = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private ProgramOutput run(String command) throws IOException, InterruptedException {
        ProcessBuilder bash = new ProcessBuilder("bash", "bin/" + command).directory(folder.toFile());
        bash.environment().put("PATH", folder + File.pathSeparator + System.getenv("PATH"));
        return ProgramOutput.of(bash, Duration.ofMinutes(1));
    }
}
