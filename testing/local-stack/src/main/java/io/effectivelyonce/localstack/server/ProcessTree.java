package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process and its descendants. They are found by their parents and not by process groups, because each PostgreSQL
 * backend has its own group.
 */
public record ProcessTree(long root) {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Suspends the whole tree. When it returns, none of its processes runs and no new one can start. */
    Set<Long> freeze() {
        Set<Long> frozen = new HashSet<>();
        // a stopped process can't fork, so the tree is complete when a search finds no new process
        while (true) {
            Set<Long> found = pids();
            found.removeAll(frozen);
            if (found.isEmpty()) {
                return frozen;
            }
            Signal.STOP.send(found);
            Wait.until(LIMIT, () -> found.stream().noneMatch(ProcessTree::isRunning));
            frozen.addAll(found);
        }
    }

    void thaw() {
        // children first, so that they already run when their parent checks them
        Set<Long> all = pids();
        all.remove(root);
        Signal.CONT.send(all);
        Signal.CONT.send(List.of(root));
    }

    /** Kills the whole tree and waits until it is gone. */
    void kill() {
        Set<Long> processes = freeze();
        Signal.KILL.send(processes);
        if (!Wait.until(LIMIT, () -> processes.stream().noneMatch(ProcessTree::isAlive))) {
            throw new IllegalStateException("Processes survive SIGKILL: " + processes);
        }
    }

    private Set<Long> pids() {
        Optional<ProcessHandle> top = ProcessHandle.of(root);
        return top.stream()
                .flatMap(handle -> Stream.concat(Stream.of(handle), handle.descendants()))
                .map(ProcessHandle::pid)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean isRunning(long pid) {
        return Stat.of(pid).filter(stat -> "TtZX".indexOf(stat.state()) < 0).isPresent();
    }

    /**
     * Whether the process exists and isn't a zombie. A zombie may never be removed if the first process of a container
     * doesn't reap it.
     */
    public static boolean isAlive(long pid) {
        return Stat.of(pid).filter(stat -> stat.state() != 'Z').isPresent();
    }

    /**
     * The kernel's information about a process. The start time in clock ticks distinguishes processes with the same id.
     */
    record Stat(char state, String started) {
        private static final int STARTED = 19;

        static Optional<Stat> of(long pid) {
            try {
                String line = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
                // the second field is the program's name in parentheses, which may contain any character
                List<String> fields =
                        List.of(line.substring(line.lastIndexOf(')') + 2).trim().split(" ", -1));
                return Optional.of(new Stat(fields.get(0).charAt(0), fields.get(STARTED)));
            } catch (IOException e) {
                return Optional.empty();
            }
        }
    }
}
