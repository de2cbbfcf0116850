package io.effectivelyonce.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares docs/compatibility.md with the versions that {@link CompatibilityIT} runs. */
class CompatibilityPageTest {
    @Test
    void listsTestedVersions() throws IOException {
        List<String> workers =
                Stream.of(WorkerVersion.values()).map(WorkerVersion::version).toList();
        List<String> servers = Stream.of(PostgresVersion.values())
                .map(PostgresVersion::version)
                .toList();

        assertThat(Files.readAllLines(Path.of(System.getProperty("project.root"), "docs", "compatibility.md")))
                .contains("* Kafka Connect " + listed(workers), "* PostgreSQL " + listed(servers));
    }

    private static String listed(List<String> versions) {
        int last = versions.size() - 1;
        return String.join(", ", versions.subList(0, last)) + " and " + versions.get(last);
    }
}
