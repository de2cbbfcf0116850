package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.server.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * A running stack in a temporary folder, which is deleted when the stack is closed.
 *
 * @param databases numbers the tests' databases. No name is used twice, so a client that an earlier class has left
 *     running never reaches a later test's database.
 */
record TemporaryStack(Path folder, LocalStack servers, AtomicInteger databases) implements AutoCloseable {
    static TemporaryStack start(UnaryOperator<LocalStackBuilder> addServers) {
        try {
            Path folder = Files.createTempDirectory("database-extension");
            return new TemporaryStack(
                    folder, addServers.apply(LocalStack.in(folder)).start(), new AtomicInteger());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        servers.close();
        try {
            Folders.delete(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
