package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process with its children. */
public final class ServerProcess {
    // The shell waits for a line before it becomes the server. If this JVM dies before the process is watched, the
    // shell reads the end of the pipe instead and exits.
    private static final String WAIT_FOR_LINE = "read -r word && exec setsid \"$@\" </dev/null";

    private static final Duration END = Duration.ofSeconds(60);

    private final Process process;
    private final ProcessTree tree;
    private final Signal shutdownSignal;
    private volatile boolean frozen;

    private ServerProcess(Process process, Signal shutdownSignal) {
        this.process = process;
        this.tree = new ProcessTree(process.pid());
        this.shutdownSignal = shutdownSignal;
    }

    /** Starts a command; {@code shutdownSignal} is the signal that stops it gracefully. */
    static ServerProcess start(
            List<String> command, Map<String, String> environment, Path folder, Path log, Signal shutdownSignal)
            throws IOException {
        List<String> line = new ArrayList<>(List.of("sh", "-c", WAIT_FOR_LINE, "sh"));
        line.addAll(command);
        Files.createDirectories(log.getParent());
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        ServerProcess started = new ServerProcess(builder.start(), shutdownSignal);
        try {
            ProcessReaper.get().admit(started);
            started.process.getOutputStream().write("go\n".getBytes(StandardCharsets.US_ASCII));
            started.process.getOutputStream().close();
            return started;
        } catch (IOException e) {
            started.kill();
            throw e;
        }
    }

    /** Runs a command, which must succeed. */
    public static void run(List<String> command, Path folder, Path log, Duration limit) throws IOException {
        run(command, Map.of(), folder, log, limit);
    }

    /** Runs a command with additional environment variables. */
    public static void run(List<String> command, Map<String, String> environment, Path folder, Path log, Duration limit)
            throws IOException {
        ServerProcess process = start(command, environment, folder, log, Signal.TERM);
        try {
            boolean ended = process.process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (!ended || process.process.exitValue() != 0) {
                String how = ended ? "exit code " + process.process.exitValue() : "still running after " + limit;
                throw new ServerFailedException(
                        Path.of(command.get(0)).getFileName() + " failed (" + how + "): " + command, log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerFailedException("Interrupted while " + command.get(0) + " ran", log, e);
        } finally {
            process.kill();
        }
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    int exitCode() {
        return process.exitValue();
    }

    void freeze() {
        frozen = true;
        tree.freeze();
    }

    void thaw() {
        tree.thaw();
        frozen = false;
    }

    /** Sends the signal that stops this process gracefully, and doesn't wait. */
    void requestEnd() {
        requestEnd(shutdownSignal);
    }

    private void requestEnd(Signal signal) {
        if (isAlive()) {
            signal.send(List.of(pid()));
            if (frozen) {
                thaw();
            }
        }
    }

    /** Stops the process with the signal, and kills it if that takes longer than the limit. */
    void end(Signal signal, Duration limit) {
        requestEnd(signal);
        Wait.until(limit, () -> !isAlive());
        kill();
    }

    Signal shutdownSignal() {
        return shutdownSignal;
    }

    void kill() {
        if (isAlive()) {
            tree.kill();
            // the process has ended, but this JVM may not have noticed yet
            Wait.until(END, () -> !isAlive());
        }
        ProcessReaper.get().dismiss(this);
    }
}
