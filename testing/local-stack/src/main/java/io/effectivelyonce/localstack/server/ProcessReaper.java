package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Ensures that no process outlives this JVM: with a shutdown hook if the JVM exits normally, and with the watchdog
 * otherwise.
 */
final class ProcessReaper {
    private static final ProcessReaper INSTANCE = new ProcessReaper();
    private static final Duration GRACE = Duration.ofSeconds(8);

    private final Watchdog watchdog = new Watchdog();
    private final Set<ServerProcess> running = new LinkedHashSet<>();
    private boolean ending;

    private ProcessReaper() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::end, "local-stack-end"));
    }

    static ProcessReaper get() {
        return INSTANCE;
    }

    /** Registers a process before it does anything. Throws an exception if the JVM is shutting down. */
    synchronized void admit(ServerProcess process) throws IOException {
        if (ending) {
            throw new IOException("The JVM is shutting down, so no process is started");
        }
        watchdog.watch(process.pid());
        running.add(process);
    }

    synchronized void dismiss(ServerProcess process) {
        if (running.remove(process)) {
            watchdog.forget(process.pid());
        }
    }

    private synchronized List<ServerProcess> refuseNewProcesses() {
        ending = true;
        return List.copyOf(running);
    }

    private void end() {
        List<ServerProcess> remaining = refuseNewProcesses();
        remaining.forEach(ServerProcess::requestEnd);
        Wait.until(GRACE, () -> remaining.stream().noneMatch(ServerProcess::isAlive));
        remaining.forEach(ServerProcess::kill);
    }
}
