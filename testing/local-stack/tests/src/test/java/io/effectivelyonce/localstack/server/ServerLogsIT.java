package io.effectivelyonce.localstack.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.LocalStack;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogsIT {
    @Test
    void keepsLogsOfDeletedStack(@TempDir Path folder) throws IOException {
        Path log;
        try (LocalStack stack = LocalStack.in(folder).postgres().start()) {
            log = stack.postgres().log();
        }

        Folders.delete(folder);

        assertThat(log).startsWith(Path.of("target", "server-logs")).content().contains("ready to accept connections");
    }
}
