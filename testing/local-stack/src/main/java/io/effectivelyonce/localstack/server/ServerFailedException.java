package io.effectivelyonce.localstack.server;

import java.nio.file.Path;

/** A server or a program has failed. The message ends with the last lines of the server's log and the log's path. */
public final class ServerFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ServerFailedException(String message, Path log, Throwable cause) {
        super(
                message + System.lineSeparator() + "Log " + log + " ends with:" + System.lineSeparator()
                        + LogTail.of(log),
                cause);
    }

    public ServerFailedException(String message, Path log) {
        this(message, log, null);
    }
}
