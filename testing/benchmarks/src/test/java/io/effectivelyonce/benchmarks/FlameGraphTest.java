package io.effectivelyonce.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlameGraphTest {
    @TempDir
    private Path folder;

    @Test
    void aMethodIsDrawnAboveItsCaller() throws IOException, ParseException, InterruptedException {
        Path file = folder.resolve("worker.jfr");
        try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
            recording.start();
            Thread busy = new Thread(FlameGraphTest::caller, "busy");
            busy.start();
            busy.join();
            recording.dump(file);
        }
        Path picture = folder.resolve("worker.svg");

        FlameGraph.of(file, Instant.EPOCH, Set.of(FlameGraphTest.class.getName() + ".caller"))
                .write(picture);

        assertThat(Files.readString(picture))
                .startsWith("<svg")
                .containsSubsequence("FlameGraphTest.caller: 100.0 %", "FlameGraphTest.busily: ")
                .doesNotContain("Thread.run");
    }

    private static void caller() {
        busily();
    }

    /** Takes enough processor time for several samples, which are taken every ten milliseconds, even on a busy machine. */
    private static long busily() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long sum = 0;
        while (threads.getCurrentThreadCpuTime() < Duration.ofMillis(500).toNanos()) {
            for (int i = 0; i < 1_000; i++) {
                sum = sum * 31 + i;
            }
        }
        return sum;
    }
}
