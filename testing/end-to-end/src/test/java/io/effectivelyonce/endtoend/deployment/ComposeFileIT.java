package io.effectivelyonce.endtoend.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.server.CondaPackage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Lets Docker Compose read docker-compose.yml, which needs no Docker engine. Skipped if micromamba isn't installed. */
@Execution(ExecutionMode.CONCURRENT)
class ComposeFileIT {
    private static Path program;

    @TempDir
    private Path folder;

    @BeforeAll
    static void installCompose() throws IOException {
        CondaPackage compose = CondaPackage.named("docker-compose", "5.5.1");
        Prerequisites.require(compose.isAvailable(), "micromamba is not installed");
        program = compose.folder().resolve("bin/docker-compose");
    }

    @Test
    void composeAcceptsTheFile() throws IOException, InterruptedException {
        assertThat(read(file(), "secret")).isEqualTo(new ProgramOutput(0, ""));
    }

    @Test
    void aMisspelledKeyWouldBeFound() throws IOException, InterruptedException {
        ProgramOutput output = read(file().replace("depends_on", "dependz_on"), "secret");

        assertThat(output.code()).isEqualTo(1);
        assertThat(output.text()).contains("dependz_on");
    }

    @Test
    void needsNoPassword() throws IOException, InterruptedException {
        assertThat(read(file(), "")).isEqualTo(new ProgramOutput(0, ""));
    }

    private static String file() throws IOException {
        return Files.readString(Checkout.find().root().resolve("docker-compose.yml"));
    }

    private ProgramOutput read(String compose, String password) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("docker-compose.yml"), compose);
        ProcessBuilder config = new ProcessBuilder(program.toString(), "--file", file.toString(), "config", "--quiet");
        config.environment().put("POSTGRES_PASSWORD", password);
        return ProgramOutput.of(config, Duration.ofMinutes(5));
    }
}
