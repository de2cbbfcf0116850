package io.effectivelyonce.reporting;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Keeps a file for each integration test of a module that has failed in this build. The file holds the test's name, and
 * its ending says whether the test has passed its repeat.
 */
final class FailureFiles implements TestExecutionListener {
    /** The property that names the module's folder. Only the JVMs of integration tests have it. */
    static final String PROPERTY = "failures.folder";

    private static final String FAILED = ".failed";
    private static final String FLAKY = ".flaky";

    private final Path folder;

    FailureFiles(Path folder) {
        this.folder = folder;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        UUID id = UUID.nameUUIDFromBytes(test.getUniqueId().getBytes(StandardCharsets.UTF_8));
        Path failed = folder.resolve(id + FAILED);
        try {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                Files.createDirectories(folder);
                Files.writeString(failed, TestNames.fullName(test));
            } else if (result.getStatus() == TestExecutionResult.Status.SUCCESSFUL && Files.exists(failed)) {
                Files.move(failed, folder.resolve(id + FLAKY), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names of the tests whose last run has failed. */
    List<String> failed() throws IOException {
        return names(FAILED);
    }

    /** The names of the tests that have failed once and then passed. */
    List<String> flaky() throws IOException {
        return names(FLAKY);
    }

    private List<String> names(String ending) throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    if (file.toString().endsWith(ending)) {
                        names.add(Files.readString(file));
                    }
                }
            }
        }
        Collections.sort(names);
        return names;
    }
}
