package io.effectivelyonce.benchmarks.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The deadlocks that PostgreSQL logs from now on. The log names the sessions of each, whichever of them has lost. */
final class DeadlockLog {
    private static final Pattern HOLDER =
            Pattern.compile("waits for ShareLock on transaction \\d+; blocked by process (\\d+)");

    private final Path log;
    private final long start;

    DeadlockLog(Path log) throws IOException {
        this.log = log;
        this.start = Files.size(log);
    }

    /**
     * Counts the deadlocks in which a session other than these holds a row. A session that only stands in the queue for
     * a row doesn't count, because the sessions before and behind it would deadlock without it too.
     */
    long countWithOthersThan(Set<Integer> sessions) throws IOException {
        try (InputStream lines = Files.newInputStream(log)) {
            lines.skipNBytes(start);
            List<String> reports = Arrays.asList(
                    new String(lines.readAllBytes(), StandardCharsets.UTF_8).split("deadlock detected", -1));
            return reports.stream()
                    .skip(1)
                    .filter(report -> HOLDER.matcher(report)
                            .results()
                            .anyMatch(holder -> !sessions.contains(Integer.valueOf(holder.group(1)))))
                    .count();
        }
    }
}
