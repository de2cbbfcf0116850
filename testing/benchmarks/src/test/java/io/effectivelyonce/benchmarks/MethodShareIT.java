package io.effectivelyonce.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MethodShareIT {
    @TempDir
    private Path folder;

    @Test
    void aMethodHasItsShareOfTheProcessorTimeOfTheJvm() throws IOException, InterruptedException {
        Path file = folder.resolve("worker.jfr");
        // The halves take turns, so that other processes slow down both alike.
        BusyThread.record(
                () -> {
                    half();
                    otherHalf();
                },
                file);
        String test = MethodShareIT.class.getName();

        double half = MethodShare.of(file, Instant.EPOCH, test + ".half");
        double whole = MethodShare.of(file, Instant.EPOCH, BusyThread.class.getName() + ".compute");

        assertThat(half).isGreaterThan(0.2);
        assertThat(half / whole).isBetween(0.3, 0.7);
        assertThat(MethodShare.of(file, Instant.EPOCH, test + ".nobody")).isZero();
    }

    private static void half() {
        BusyThread.compute();
    }

    private static void otherHalf() {
        BusyThread.compute();
    }
}
