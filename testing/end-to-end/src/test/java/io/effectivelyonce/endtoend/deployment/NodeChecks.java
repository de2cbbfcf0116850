package io.effectivelyonce.endtoend.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.localstack.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The checks that run on Node. They are installed with their dependencies once for all tests. Skipped if Node isn't
 * installed.
 */
final class NodeChecks {
    private static Path installed;

    private final Path folder;

    private NodeChecks(Path folder) {
        this.folder = folder;
    }

    static synchronized NodeChecks installed() throws IOException, InterruptedException {
        if (installed == null) {
            Path folder =
                    Folder.emptied(Checkout.find().target().resolve("tests").resolve("node"));
            NodeChecks checks = new NodeChecks(folder);
            Prerequisites.require(checks.has("npm"), "npm is not installed");
            try (Stream<Path> sources =
                    Files.list(Checkout.find().root().resolve("testing/end-to-end/src/test/node"))) {
                for (Path source : sources.filter(Files::isRegularFile).toList()) {
                    Files.copy(source, folder.resolve(source.getFileName()));
                }
            }
            ProgramOutput output = checks.run("npm", "ci", "--no-audit", "--no-fund", "--prefer-offline");
            assertThat(output.code()).as(output.text()).isZero();
            installed = folder;
        }
        return new NodeChecks(installed);
    }

    private boolean has(String program) throws InterruptedException {
        try {
            return run(program, "--version").code() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Writes a file with a new name into the folder of the checks, because tests run concurrently, and returns the
     * name.
     */
    String write(String suffix, String text) throws IOException {
        Path file = Files.createTempFile(folder, "checked", suffix);
        return Files.writeString(file, text).getFileName().toString();
    }

    /** Runs a program in the folder of the checks. */
    ProgramOutput run(String... command) throws IOException, InterruptedException {
        return ProgramOutput.of(new ProcessBuilder(command).directory(folder.toFile()), Duration.ofMinutes(5));
    }
}
