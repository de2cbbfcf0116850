package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The processor time of a process and all its descendants, including those that have ended. It varies less than rates,
 * because it doesn't include the time for which processes waited for a processor.
 */
public final class ProcessorTime {
    /** Linux reports the time in hundredths of a second. */
    private static final double TICKS = 100;

    /**
     * The position of the times after the program's name in {@code /proc/PID/stat}: two of the process itself, then two
     * of its ended children.
     */
    private static final int OWN = 11;

    private static final int OF_ENDED = OWN + 2;

    private ProcessorTime() {}

    /** The processor time so far, in seconds. */
    public static double of(long pid) {
        long ended;
        long all;
        do {
            ended = ticks(pid, OF_ENDED);
            all = ended + ticks(pid, OWN) + ofDescendants(pid);
            // repeated if a child ended meanwhile, because it may have been counted twice or not at all
        } while (ticks(pid, OF_ENDED) != ended);
        return all / TICKS;
    }

    private static long ofDescendants(long pid) {
        return ProcessHandle.of(pid).stream()
                .flatMap(ProcessHandle::descendants)
                .mapToLong(process -> ticks(process.pid(), OWN) + ticks(process.pid(), OF_ENDED))
                .sum();
    }

    private static long ticks(long pid, int from) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        try {
            String line = Files.readString(stat);
            return Stream.of(line.substring(line.lastIndexOf(')') + 2).split(" ", -1))
                    .skip(from)
                    .limit(2)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException e) {
            if (Files.exists(stat)) {
                throw new UncheckedIOException(e);
            }
            // the process has just ended, and its parent includes its time
            return 0;
        }
    }
}
