package io.effectivelyonce.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Test;

class RedactedExceptionTest {
    private final IOException root = new IOException("hunter2");
    private final RuntimeException failure = new IllegalStateException("hunter2", new SQLException("hunter2", root));

    @Test
    void keepsClassesAndFramesOfAllCauses() {
        failure.addSuppressed(new ArithmeticException("hunter2"));

        RedactedException copy = RedactedException.of(failure);

        assertThat(copy.stackTraceText())
                .contains("IllegalStateException", "SQLException", "IOException", "ArithmeticException")
                .doesNotContain("hunter2");
        assertThat(copy.getStackTrace()).isEqualTo(failure.getStackTrace());
        assertThat(copy.getCause().getCause().getStackTrace()).isEqualTo(root.getStackTrace());
    }

    @Test
    void endsCircularCauses() {
        root.initCause(failure);

        assertThat(RedactedException.of(failure)).hasRootCauseMessage("java.io.IOException");
    }

    @Test
    void reportsCausesOfFailedThread() {
        CompletableFuture<ConnectException> reported = new CompletableFuture<>();

        new TaskThread(
                        "writer",
                        () -> {
                            throw failure;
                        },
                        reported::complete)
                .start();

        assertThat(reported.join())
                .hasStackTraceContaining("java.io.IOException")
                .hasNoCause()
                .hasMessageNotContaining("hunter2");
    }
}
