package io.effectivelyonce.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MethodShareIT {
    private static final Duration OFTEN = Duration.ofMillis(50);

    @TempDir
    private Path folder;

    @Test
    void aMethodHasItsShareOfTheProcessorTimeOfTheJvm() throws IOException, ParseException, InterruptedException {
        Path file = folder.resolve("worker.jfr");
        try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
            recording.enable("jdk.CPULoad").withPeriod(OFTEN);
            recording.enable("jdk.ThreadCPULoad").withPeriod(OFTEN);
            recording.start();
            Thread busy = new Thread(
                    () -> {
                        // They take turns, so that other processes slow down both alike.
                        for (int turn = 0; turn < 20; turn++) {
                            half(2);
                            otherHalf(2);
                        }
                    },
                    "busy");
            busy.start();
            busy.join();
            recording.dump(file);
        }
        String test = MethodShareIT.class.getName();

        double half = MethodShare.of(file, Instant.EPOCH, test + ".half");

        assertThat(half).isBetween(0.2, 0.7);
        assertThat(MethodShare.of(file, Instant.EPOCH, test + ".busily")).isGreaterThan(1.3 * half);
        assertThat(MethodShare.of(file, Instant.EPOCH, test + ".nobody")).isZero();
    }

    private static long half(long seed) {
        return busily(seed);
    }

    private static long otherHalf(long seed) {
        return busily(seed);
    }

    /** Calls many methods, because the recorder rarely samples a loop without calls. */
    private static long busily(long seed) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long end = threads.getCurrentThreadCpuTime() + Duration.ofMillis(50).toNanos();
        long sum = seed;
        while (threads.getCurrentThreadCpuTime() < end) {
            for (int i = 0; i < 1_000; i++) {
                sum += new BigDecimal(Long.toString(sum))
                        .add(BigDecimal.valueOf(i))
                        .toString()
                        .hashCode();
            }
        }
        return sum;
    }
}
