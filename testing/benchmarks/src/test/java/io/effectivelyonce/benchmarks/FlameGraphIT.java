package io.effectivelyonce.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlameGraphIT {
    @TempDir
    private Path folder;

    @Test
    void onlyTheSamplesOfTheChosenMethodsAreDrawn() throws IOException, InterruptedException {
        Path file = folder.resolve("worker.jfr");
        BusyThread.record(FlameGraphIT::caller, file);
        Path page = folder.resolve("worker.html");

        FlameGraph.write(file, Instant.EPOCH, Pattern.compile(".*[.]FlameGraphIT[.]caller"), page);
        assertThat(Files.readString(page)).contains("BusyThread", "caller");

        FlameGraph.write(file, Instant.EPOCH, Pattern.compile(".*[.]FlameGraphIT[.]other"), page);
        assertThat(Files.readString(page)).doesNotContain("BusyThread");

        Instant later = Instant.now().plusSeconds(3_600);
        FlameGraph.write(file, later, Pattern.compile(".*[.]FlameGraphIT[.]caller"), page);
        assertThat(Files.readString(page)).doesNotContain("BusyThread");
    }

    private static void caller() {
        BusyThread.compute();
    }
}
