package io.effectivelyonce.localstack.server;

import java.nio.file.Path;

/**
 * A server that runs as a separate process. It keeps its data and its address when it is stopped, killed and started,
 * so that clients reconnect to it as after an outage.
 *
 * <p>Each method returns when the server has reached the state that the method names. All methods are thread-safe.
 */
public interface ManagedServer {
    /**
     * The name of the server in logs and errors: {@code kafka}, {@code postgres}, {@code elasticsearch},
     * {@code connect-1}.
     */
    String name();

    /**
     * Starts the process and waits until it accepts requests.
     *
     * @throws IllegalStateException if it is already running
     * @throws ServerFailedException if it exits or isn't ready in time; none of its processes is left running
     */
    void start();

    /**
     * Stops the server gracefully, after resuming it if it is frozen. A process that doesn't exit in time is killed.
     * Does nothing if the server isn't running.
     */
    void stop();

    /** Kills the server and all its child processes with SIGKILL. Does nothing if the server isn't running. */
    void kill();

    /** {@link #stop()}, then {@link #start()}. */
    default void restart() {
        stop();
        start();
    }

    /**
     * Suspends the server and all its child processes with SIGSTOP: connections stay open, but the server doesn't
     * respond.
     */
    void freeze();

    /** Resumes a frozen server. */
    void thaw();

    /**
     * Waits until the server accepts requests.
     *
     * @throws ServerFailedException if it isn't running, exits, or isn't ready in time
     */
    void awaitReady();

    /** Whether the process exists, frozen or not. */
    boolean isRunning();

    /**
     * The id of the server's process; if it has children, that of the parent.
     *
     * @throws IllegalStateException if the server isn't running
     */
    long pid();

    /** The file to which the output of the process is appended. */
    Path log();
}
