package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The common part of all servers: a data folder, a log, and a process that can be started and stopped. */
public abstract class AbstractServer implements ManagedServer {
    /**
     * A long timeout, because a server may need a minute on a busy machine. A server that exits is detected at once.
     */
    private static final Duration READY = Duration.ofMinutes(5);

    /**
     * Long enough for a slow disk: a server that is killed instead leaves others waiting for the end of its sessions.
     */
    private static final Duration END = Duration.ofSeconds(60);

    private final String name;
    private final Path folder;
    private final Path log;
    private volatile ServerProcess process;

    protected AbstractServer(String name, Path stack) {
        this.name = name;
        this.folder = stack.resolve(name);
        this.log = ServerLogs.of(stack).resolve(name + ".log");
    }

    /** Prepares the data folder. Called before each start, so it must not repeat what is already done. */
    protected abstract void prepare() throws IOException;

    protected abstract List<String> command();

    protected Map<String, String> environment() {
        return Map.of();
    }

    /** The signal that stops the server gracefully. */
    protected Signal shutdownSignal() {
        return Signal.TERM;
    }

    /** Sends a request that succeeds only if the server is ready. */
    protected abstract void probe() throws Exception;

    /** Called by a start once the server is ready. */
    void started() {}

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final Path log() {
        return log;
    }

    public final Path folder() {
        return folder;
    }

    @Override
    public final void start() {
        ServerProcess started = launch();
        try {
            awaitReady(started);
            started();
        } catch (RuntimeException e) {
            started.kill();
            throw e;
        }
    }

    private synchronized ServerProcess launch() {
        if (isRunning()) {
            throw new IllegalStateException(name + " is already running as process " + pid());
        }
        try {
            Files.createDirectories(folder);
            prepare();
            ServerProcess started = ServerProcess.start(command(), environment(), folder, log, shutdownSignal());
            process = started;
            return started;
        } catch (IOException e) {
            throw new ServerFailedException(name + " could not be started: " + e.getMessage(), log, e);
        }
    }

    @Override
    public final void awaitReady() {
        awaitReady(running());
    }

    private void awaitReady(ServerProcess started) {
        long end = System.nanoTime() + READY.toNanos();
        while (true) {
            // checked before the probe, so that the response comes from this process and not from another one on the
            // same port
            boolean alive = started.isAlive();
            if (!alive) {
                throw new ServerFailedException(name + " ended with exit code " + started.exitCode(), log);
            }
            try {
                probe();
                return;
            } catch (Exception e) {
                if (System.nanoTime() - end > 0) {
                    throw new ServerFailedException(
                            name + " is not ready after " + READY.toSeconds() + " s: " + e, log, e);
                }
            }
            Wait.pause();
        }
    }

    @Override
    public final void stop() {
        end(shutdownSignal());
    }

    protected final synchronized void end(Signal signal) {
        if (process != null) {
            process.end(signal, END);
        }
    }

    @Override
    public final void kill() {
        // not synchronized, because a server may be killed while another thread waits for its graceful end
        ServerProcess current = process;
        if (current != null) {
            current.kill();
        }
    }

    @Override
    public final void freeze() {
        running().freeze();
    }

    @Override
    public final void thaw() {
        running().thaw();
    }

    @Override
    public final boolean isRunning() {
        ServerProcess current = process;
        return current != null && current.isAlive();
    }

    @Override
    public final long pid() {
        return running().pid();
    }

    private ServerProcess running() {
        ServerProcess current = process;
        if (current == null || !current.isAlive()) {
            throw new IllegalStateException(name + " is not running; its log is " + log);
        }
        return current;
    }

    @Override
    public final String toString() {
        return name;
    }
}
