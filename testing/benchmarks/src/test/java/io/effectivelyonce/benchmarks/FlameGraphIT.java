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
import java.util.regex.Pattern;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class FlameGraphIT {
    @TempDir
    private Path folder;

    @Test
    void onlyTheSamplesOfTheChosenMethodsAreDrawn() throws IOException, ParseException, InterruptedException {
        Instant began = Instant.now();
        Path file = folder.resolve("worker.jfr");
        try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
            recording.start();
            Thread busy = new Thread(FlameGraphIT::caller, "busy");
            busy.start();
            busy.join();
            recording.dump(file);
        }
        Path page = folder.resolve("worker.html");

        FlameGraph.write(file, began, Pattern.compile(".*[.]FlameGraphIT[.]caller"), page);
        assertThat(Files.readString(page)).contains("busily", "caller");

        FlameGraph.write(file, began, Pattern.compile(".*[.]FlameGraphIT[.]other"), page);
        assertThat(Files.readString(page)).doesNotContain("busily");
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
