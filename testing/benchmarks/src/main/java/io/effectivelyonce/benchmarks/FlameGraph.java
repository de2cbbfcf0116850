package io.effectivelyonce.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import one.convert.Arguments;
import one.convert.JfrToFlame;

/** Draws a flame graph from a flight recording, with async-profiler's converter. */
public final class FlameGraph {
    private FlameGraph() {}

    /**
     * Writes the graph as an HTML page.
     *
     * @param since earlier samples are left out, because they show the warm-up
     * @param methods only samples are drawn whose stack has a method that matches, as {@code package.Class.method}
     */
    public static void write(Path recording, Instant since, Pattern methods, Path page) throws IOException {
        Arguments arguments = new Arguments("--dot");
        arguments.from = since.toEpochMilli();
        arguments.include = methods;
        JfrToFlame.convert(recording.toString(), page.toString(), arguments);
    }
}
