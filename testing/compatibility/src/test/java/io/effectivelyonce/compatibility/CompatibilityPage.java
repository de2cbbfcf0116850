package io.effectivelyonce.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The lines of docs/compatibility.md about the versions that a run has tested. */
final class CompatibilityPage {
    private static final Path ROOT = Path.of(System.getProperty("project.root"));

    private CompatibilityPage() {}

    static List<String> committed() throws IOException {
        return Files.readAllLines(ROOT.resolve("docs/compatibility.md"));
    }

    /** One line for each tested worker and server. */
    static List<String> lines(Set<WorkerVersion> sinks, Set<WorkerVersion> sources, Set<PostgresVersion> servers) {
        List<String> lines = new ArrayList<>();
        sinks.forEach(line ->
                lines.add("| %s | yes | yes | %s |".formatted(line, sources.contains(line) ? "yes" : "not tried")));
        servers.forEach(line -> lines.add("| %s | yes |".formatted(line)));
        return lines;
    }

    /** Writes the lines to a file, from which they can be copied to the page. */
    static void write(List<String> lines) throws IOException {
        Files.write(ROOT.resolve("testing/compatibility/target/compatibility.md"), lines);
    }
}
