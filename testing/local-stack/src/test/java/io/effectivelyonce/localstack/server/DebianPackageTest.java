package io.effectivelyonce.localstack.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DebianPackageTest {
    @ParameterizedTest
    @ValueSource(strings = {"x86_64-linux-gnu", "aarch64-linux-gnu"})
    void findsBothFoldersOfLibraries(String processor, @TempDir Path root) throws IOException {
        Path usrLib = Files.createDirectories(root.resolve("usr/lib").resolve(processor));
        Path lib = Files.createDirectories(root.resolve("lib").resolve(processor));
        Files.createDirectories(root.resolve("lib/systemd"));

        assertThat(new DebianPackage(root).environment()).isEqualTo(Map.of("LD_LIBRARY_PATH", usrLib + ":" + lib));
    }
}
