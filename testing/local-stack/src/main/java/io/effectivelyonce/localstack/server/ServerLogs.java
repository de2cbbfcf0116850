package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The place of a stack's logs, which is its subfolder {@code logs}. Tests delete their stacks, so in a test that
 * subfolder is only a link to a folder that stays.
 */
public final class ServerLogs {
    /** The folder that keeps the logs of all stacks of this JVM. The module {@code reporting} sets it for tests. */
    private static final String PROPERTY = "servers.logs";

    private ServerLogs() {}

    /** The folder with one log file for each server of the stack in this folder. */
    public static synchronized Path of(Path stack) {
        Path logs = stack.resolve("logs");
        String kept = System.getProperty(PROPERTY);
        if (kept == null) {
            return logs;
        }
        try {
            if (!Files.exists(logs)) {
                Path own = Files.createTempDirectory(Files.createDirectories(Path.of(kept)), stack.getFileName() + "-");
                Files.createDirectories(stack);
                Files.createSymbolicLink(logs, own);
            }
            return logs.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
